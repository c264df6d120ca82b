package io.genericark.kithost.script;

import io.genericark.api.KitException;
import io.genericark.process.Uninterruptibly;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.HostAccess;
import org.graalvm.polyglot.PolyglotException;
import org.graalvm.polyglot.Source;

/**
 * Creates contexts of one language and runs guest code in them. Guest code cannot access Java, start threads or processes, or
 * read files outside of its {@link Jail}. Thread-safe.
 */
final class PolyglotEngine {

    private static final long STACK_BYTES = 16 * 1024 * 1024; // address space for recursion in guest code

    private final Language language;

    /** The languages; each has one {@link SharedEngine} per process. */
    enum Language {
        JAVASCRIPT("js"),
        PYTHON("python");

        final String id;

        Language(String id) {
            this.id = id;
        }

        private Map<String, String> options() {
            return switch (this) {
                case JAVASCRIPT ->
                    Map.of(
                            "js.esm-eval-returns-exports",
                            "true",
                            "js.unhandled-rejections",
                            "handler",
                            "js.text-encoding",
                            "true",
                            "js.performance",
                            "true");
                case PYTHON -> Map.of("python.PosixModuleBackend", "java", "python.DontWriteBytecodeFlag", "true");
            };
        }
    }

    /** Costs nothing until the first context is created. */
    PolyglotEngine(Language language) {
        this.language = language;
    }

    /**
     * Timeouts for guest code.
     *
     * @param start how long the language may take to start
     * @param timeout how long the code may run after that
     * @param endWithin how long to wait for stopped code to end; for an action, the kit-host exits earlier
     */
    record Limits(Duration start, Duration timeout, Duration endWithin) {

        /** The limits for loading a file. */
        static final Limits LOADING = new Limits(Duration.ofMinutes(1), Duration.ofSeconds(10), Duration.ofSeconds(2));

        /** The limits for a call of this action. */
        static Limits of(ScriptFile.Action action) {
            return new Limits(action.timeout(), action.timeout(), Duration.ofDays(1));
        }
    }

    /** Code that runs inside a context. */
    interface Guest<T> {
        T run(Context context) throws KitException;
    }

    /**
     * Runs guest code on a separate thread with a timeout. If it has to be stopped, its context is closed.
     *
     * @throws KitException thrown by the guest; INDETERMINATE after a timeout or when the calling thread was interrupted
     */
    <T> T run(Context context, Guest<T> guest, Limits limits) throws KitException {
        return start(context, guest).await(limits);
    }

    /** Like {@link #run}, in a new context. */
    <T> T runOnce(OutputStream console, Jail jail, Guest<T> guest, Limits limits) throws KitException {
        try (var _ = ScriptEngines.of(language).use()) {
            Context context = newContext(console, jail);
            Running<T> running = start(context, guest);
            try {
                return running.await(limits);
            } finally {
                if (running.task.isDone()) { // otherwise it was stopped, which closes the context
                    ScriptEngines.of(language).close(context);
                }
            }
        }
    }

    private <T> Running<T> start(Context context, Guest<T> guest) {
        AtomicReference<Stop> place = new AtomicReference<>(new Stop("", List.of()));
        FutureTask<T> task = new FutureTask<>(() -> call(context, guest, place));
        Thread thread = Thread.ofPlatform()
                .name(Thread.currentThread().getName() + "." + language.id)
                .stackSize(STACK_BYTES)
                .daemon()
                .start(task);
        return new Running<>(language, context, task, thread, place);
    }

    private <T> T call(Context context, Guest<T> guest, AtomicReference<Stop> place) throws KitException {
        try {
            return guest.run(context);
        } catch (PolyglotException e) {
            place.set(new Stop(GuestErrors.place(e), GuestErrors.callStack(e)));
            // inside the timeout, because reading the exception may run guest code
            throw GuestErrors.kitException(e, language);
        }
    }

    /** Closes a context on a separate thread, without waiting for code that still runs. */
    static Thread closeLater(Language language, Context context) {
        return Thread.ofPlatform()
                .name("guest-close")
                .daemon()
                .start(() -> ScriptEngines.of(language).close(context));
    }

    private record Stop(String line, List<String> callStack) {}

    /** Running guest code, and the line where it stopped. */
    private record Running<T>(
            Language language, Context context, FutureTask<T> task, Thread thread, AtomicReference<Stop> place) {

        T await(Limits limits) throws KitException {
            try {
                return task.get(limits.timeout().toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                throw e.getCause() instanceof KitException known
                        ? known
                        : GuestErrors.kitException(e.getCause(), language);
            } catch (TimeoutException e) {
                end(limits.endWithin());
                throw stopped("timed out");
            } catch (InterruptedException e) {
                end(limits.endWithin());
                throw stopped("interrupted");
            }
        }

        private KitException stopped(String why) {
            Stop stop = Objects.requireNonNull(place.get());
            String where = (why + " " + stop.line()).strip();
            return new KitException(
                    KitException.Kind.INDETERMINATE,
                    "the script was stopped",
                    where,
                    "",
                    ScriptError.stoppedIn(stop.callStack()));
        }

        /** Stops the guest code, and waits until it has ended or the time is over. */
        private void end(Duration endWithin) {
            thread.interrupt(); // stops a call into the host
            Thread closer = closeLater(language, context);
            long deadline = System.nanoTime() + endWithin.toNanos();
            Uninterruptibly.await(thread::join, endWithin);
            Uninterruptibly.await(closer::join, Duration.ofNanos(deadline - System.nanoTime()));
        }
    }

    /**
     * Creates a context and starts its language, which is slow: the first time takes seconds on a busy machine. Only during
     * a {@link SharedEngine.Use}.
     *
     * @param console receives what the guest prints
     * @param jail the files that it can read
     * @param preludes run in it first
     */
    Context newContext(OutputStream console, Jail jail, Source... preludes) {
        SharedEngine shared = ScriptEngines.of(language);
        Context context = shared.open(Context.newBuilder(language.id)
                .allowHostAccess(HostAccess.NONE)
                .allowIO(jail.access())
                .allowExperimentalOptions(true)
                .options(language.options())
                .out(console)
                .err(console));
        boolean isReady = false;
        try {
            context.initialize(language.id);
            for (Source prelude : preludes) {
                context.eval(prelude);
            }
            isReady = true;
            return context;
        } finally {
            if (!isReady) {
                shared.close(context);
            }
        }
    }
}
