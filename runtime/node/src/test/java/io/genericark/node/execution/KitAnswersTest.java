package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Test;

class KitAnswersTest {
    @Test
    void aFailureIsExplainedWithoutTheNameOfItsClass() {
        var failure = new ExecutionException(new IOException("the kit-host was stopped"));

        assertThat(KitAnswers.whyMissing(failure)).isEqualTo("the kit-host was stopped");
    }

    @Test
    void aPreflightThatGaveWayToACheckAndItsRepairIsAskedAgain() {
        var outcomes = new ArrayDeque<>(List.of(Outcome.CANCELLED, Outcome.CANCELLED, Outcome.OK));

        var answer = KitAnswers.askingAgain(
                KitAction.PREFLIGHT,
                () -> CompletableFuture.completedFuture(new FromHost.Finished(
                        0,
                        outcomes.remove(),
                        "",
                        "",
                        0,
                        Optional.empty(),
                        List.of(),
                        List.of(),
                        List.of(),
                        "",
                        List.of())));

        assertThat(answer.join().outcome()).isEqualTo(Outcome.OK);
    }

    @Test
    void aTimeoutIsExplainedAlthoughItHasNoMessage() {
        assertThat(KitAnswers.whyMissing(new TimeoutException())).isEqualTo("the kit did not answer in time");
    }
}
