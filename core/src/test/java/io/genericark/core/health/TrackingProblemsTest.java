package io.genericark.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.resource.Tracking.Answer;
import io.genericark.core.resource.Tracking.Check;
import io.genericark.core.resource.Tracking.Processes;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrackingProblemsTest {

    /** A notification that is sent in the background leaves a process for a few seconds. */
    @ParameterizedTest
    @CsvSource({"OUTLIVED, false, 1", "ESCAPED, false, 1", "OUTLIVED, true, 0", "ESCAPED, true, 0"})
    void aResourceMayOutliveItsProcessesIfItHasNothingToRelease(
            Processes processes, boolean hasNothingToRelease, int problems) {
        var hook = Resource.of(new Tag("mail"), "notify", "mail", new TreeMap<>());
        var tracking = new Tracking(processes, false, Check.DECLARED_OFF, Answer.NOT_ASKED)
                .withHasNothingToRelease(hasNothingToRelease);

        assertThat(TrackingProblems.onOwner(hook, new NodeId("node-a"), tracking))
                .hasSize(problems);
    }
}
