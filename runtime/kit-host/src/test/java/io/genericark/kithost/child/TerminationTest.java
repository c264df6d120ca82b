package io.genericark.kithost.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ci")
class TerminationTest {

    /** Takes a moment to exit after SIGTERM; its exit code is the number of those signals. */
    private static final String COUNTS_SIGNALS = """
            import signal, sys
            term = {signal.SIGTERM}
            signal.pthread_sigmask(signal.SIG_BLOCK, term)
            print('ready', flush=True)
            signal.sigwait(term)
            sys.exit(2 if signal.sigtimedwait(term, 0.05) else 1)
            """;

    private static final Duration AMPLE = Duration.ofMinutes(1);

    private final Termination termination = new Termination(AMPLE, AMPLE);

    @Test
    void anInterruptDoesNotShortenTheGracePeriod() throws IOException, InterruptedException {
        Process child = ready("setsid", "python3", "-c", COUNTS_SIGNALS);

        Thread.currentThread().interrupt();
        termination.end(child);

        assertThat(Thread.interrupted()).isTrue();
        assertThat(child.waitFor()).isEqualTo(1);
    }

    @RepeatedTest(5) // the kernel merges two signals if the child does not run in between
    void aChildGetsOneSigterm() throws IOException {
        Process child = ready("setsid", "python3", "-c", COUNTS_SIGNALS);

        termination.end(child);

        assertThat(child.exitValue()).isEqualTo(1);
    }

    @Test
    void aChildThatLeadsNoGroupYetGetsSigtermToo() throws IOException {
        Process child = ready("python3", "-c", COUNTS_SIGNALS);

        termination.end(child);

        assertThat(child.exitValue()).isEqualTo(1);
    }

    private static Process ready(String... command) throws IOException {
        Process child = new ProcessBuilder(command).start();
        assertThat(child.inputReader().readLine()).isEqualTo("ready");
        return child;
    }
}
