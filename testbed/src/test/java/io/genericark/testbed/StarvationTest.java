package io.genericark.testbed;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.genericark.testbed.ReportStarvation.StarvedError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
class StarvationTest {
    private static final String LAPSE = "release: the lease ran out and the node did not extend it; nothing is left";
    private static final String PAUSE = "WARN this node was paused for 5200 ms";

    private final Starvation starvation = new Starvation();
    private final Throwable failure = new AssertionError("expected node-a");

    @TempDir
    private Path home;

    @BeforeEach
    void watchOneNode() {
        starvation.watch(home.resolve("guard.log"));
        starvation.watch(home.resolve("node.log"));
    }

    private void write(String log, String line) throws IOException {
        Files.writeString(home.resolve(log), line + "\n", CREATE, APPEND);
    }

    private void lapseInAPause() throws IOException {
        write("guard.log", LAPSE);
        write("node.log", PAUSE);
    }

    private Throwable judged() throws IOException {
        return ReportStarvation.judged(failure, starvation);
    }

    @Test
    void aLapseBeforeTheFirstFaultIsStarvation() throws IOException {
        lapseInAPause();
        starvation.faultFollows();

        assertThat(judged())
                .isInstanceOf(StarvedError.class)
                .hasMessageStartingWith("starved: ")
                .hasMessageContainingAll(LAPSE, PAUSE, "load: ", "expected node-a")
                .hasCause(failure);
    }

    @Test
    void aLapseAfterAFaultIsAnOrdinaryFailure() throws IOException {
        starvation.faultFollows();
        lapseInAPause();
        starvation.faultFollows();

        assertThat(judged()).isSameAs(failure);
    }

    @Test
    void aLapseWithoutAPauseIsAnOrdinaryFailure() throws IOException {
        write("guard.log", LAPSE);

        assertThat(judged()).isSameAs(failure);
    }

    @Test
    void eachTestHasItsOwnEvidence() throws IOException {
        lapseInAPause();
        starvation.faultFollows();
        starvation.testBegins();
        assertThat(judged()).isSameAs(failure);

        lapseInAPause();
        assertThat(judged()).isInstanceOf(StarvedError.class);
    }

    @Nested
    class InATestFactory {
        @Order(1)
        @RegisterExtension
        final InvocationInterceptor expectStarved = new InvocationInterceptor() {
            @Override
            public void interceptDynamicTest(
                    Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) {
                assertThatThrownBy(invocation::proceed)
                        .isInstanceOf(StarvedError.class)
                        .hasCause(failure);
            }
        };

        @Order(2)
        @RegisterExtension
        final ReportStarvation report = new ReportStarvation(starvation);

        @TestFactory
        DynamicTest aLapseIsStarvationToo() {
            return dynamicTest("fails after a lapse", () -> {
                lapseInAPause();
                throw failure;
            });
        }
    }
}
