package io.genericark.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/** {@link RecoveryKitContract} removes the resource after every test that has begun, and after no other. */
class ContractCleanupTest {

    @Test
    void aSkippedSetUpSkipsTheTests() {
        TestExecutionSummary summary = run(SkippedSetUp.class);

        assertThat(summary.getFailures()).isEmpty();
        assertThat(summary.getTestsAbortedCount()).isPositive().isEqualTo(summary.getTestsFoundCount());
    }

    @Test
    void aFailedSetUpIsTheOnlyFailure() {
        assertThat(run(FailedSetUp.class).getFailures())
                .isNotEmpty()
                .allSatisfy(failure ->
                        assertThat(failure.getException()).hasMessage("no disk").hasNoSuppressedExceptions());
    }

    @Test
    void aTestThatFailsIsStillCleanedUp() {
        assertThat(run(WithoutKit.class).getFailures())
                .isNotEmpty()
                .allSatisfy(failure ->
                        assertThat(failure.getException().getSuppressed()).hasSize(1));
    }

    private static TestExecutionSummary run(Class<?> tests) {
        var listener = new SummaryGeneratingListener();
        var request = LauncherDiscoveryRequestBuilder.request().selectors(selectClass(tests));
        LauncherFactory.create().execute(request.build(), listener);
        return listener.getSummary();
    }

    static class WithoutKit extends RecoveryKitContract {

        @Override
        protected RecoveryKit kit() {
            throw new IllegalStateException("no kit");
        }

        @Override
        protected ContractContext resource() {
            throw new IllegalStateException("no resource");
        }

        @Override
        protected Optional<ContractContext> secondResource() {
            throw new IllegalStateException("no second resource");
        }

        @Override
        protected void breakResource() {}
    }

    static class SkippedSetUp extends WithoutKit {

        @BeforeEach
        void setUp() {
            abort("the program is not installed");
        }
    }

    static class FailedSetUp extends WithoutKit {

        @BeforeEach
        void setUp() {
            throw new IllegalStateException("no disk");
        }
    }
}
