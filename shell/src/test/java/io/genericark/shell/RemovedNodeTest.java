package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.util.List;
import org.junit.jupiter.api.Test;

class RemovedNodeTest extends WithWebService {
    @Test
    void aRemovedNodeSaysSoAndOffersNoRecovery() {
        cluster.loseQuorum();
        cluster.findProblem(Diagnostic.error(
                Message.of(MessageId.NO_LONGER_A_MEMBER), Message.of("it was removed"), Message.of("stop ark here")));

        for (var command : List.of("status", "cluster quorum")) {
            assertThat(ark(command).out().replaceAll("\\s+", " "))
                    .contains("not part of the cluster any more", "stop ark here")
                    .doesNotContain("cluster recover", "start the other nodes");
        }
    }
}
