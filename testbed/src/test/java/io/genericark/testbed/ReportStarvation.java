package io.genericark.testbed;

import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.ReflectiveInvocationContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Marks the failure of an end-to-end test as "starved" if {@link Starvation} has evidence. The test still fails: it has not shown what it
 * should, and two owners are a fault under any load. The build registers this for all end-to-end tests.
 */
public final class ReportStarvation
        implements BeforeEachCallback,
                TestExecutionExceptionHandler,
                LifecycleMethodExecutionExceptionHandler,
                InvocationInterceptor {

    /** The last line of the build counts the failures of this type. */
    static final class StarvedError extends AssertionError {
        private static final long serialVersionUID = 1;

        StarvedError(String message, Throwable failure) {
            super(message, failure);
        }
    }

    private final Starvation starvation;

    public ReportStarvation() {
        this(Starvation.OF_THIS_JVM);
    }

    ReportStarvation(Starvation starvation) {
        this.starvation = starvation;
    }

    @Override
    public void beforeEach(ExtensionContext context) {
        starvation.testBegins();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw judged(failure, starvation);
    }

    @Override
    public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw judged(failure, starvation);
    }

    @Override
    public void handleAfterEachMethodExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        throw judged(failure, starvation);
    }

    /** JUnit calls no exception handler for a test factory, or for its tests. */
    @Override
    public <T> T interceptTestFactoryMethod(
            Invocation<T> invocation, ReflectiveInvocationContext<Method> method, ExtensionContext context)
            throws Throwable {
        return proceed(invocation);
    }

    @Override
    public void interceptDynamicTest(
            Invocation<Void> invocation, DynamicTestInvocationContext test, ExtensionContext context) throws Throwable {
        proceed(invocation);
    }

    private <T> T proceed(Invocation<T> invocation) throws Throwable {
        try {
            return invocation.proceed();
        } catch (Exception | AssertionError failure) {
            throw judged(failure, starvation);
        }
    }

    static Throwable judged(Throwable failure, Starvation starvation) throws IOException {
        var evidence = starvation.evidence();
        if (evidence.isEmpty() || failure instanceof TestAbortedException) {
            return failure;
        }
        return new StarvedError(
                "starved: a lease ran out before the test had injected a fault. Next: run it on an idle machine\n"
                        + String.join("\n", evidence) + "\nload: "
                        + Files.readString(Path.of("/proc/loadavg")).strip() + "\n" + failure,
                failure);
    }
}
