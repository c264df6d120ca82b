package io.genericark.node.execution;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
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
    void aTimeoutIsExplainedAlthoughItHasNoMessage() {
        assertThat(KitAnswers.whyMissing(new TimeoutException())).isEqualTo("the kit did not answer in time");
    }
}
