package io.genericark.kithost.script;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.Python;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Source;
import org.graalvm.polyglot.Value;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * GraalPy contexts in which the language has started and no file is loaded yet. While the engine runs, a spare one is always
 * prepared on a separate thread. Thread-safe.
 */
final class PythonContexts {

    static final SharedEngine SHARED = ScriptEngines.of(PolyglotEngine.Language.PYTHON);

    /** The spare contexts, which all kits share so that none outlives a kit. */
    static final PythonContexts SPARES = new PythonContexts();

    private static final Logger LOG = LoggerFactory.getLogger(PythonContexts.class);
    private static final Source PRELUDE = Source.newBuilder("python", GuestCode.text("prelude.py"), "prelude.py")
            .buildLiteral();

    private static final Source SANDBOX = Source.newBuilder("python", GuestCode.text("sandbox.py"), "sandbox.py")
            .buildLiteral();

    private final PolyglotEngine engine = new PolyglotEngine(PolyglotEngine.Language.PYTHON);
    private final ExecutorService maker = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("python-contexts").daemon().factory());
    private final BlockingQueue<Warm> ready = new LinkedBlockingQueue<>();
    private int making; // both guarded by this
    private int waiting;

    private PythonContexts() {
        SHARED.clearAtStop(ready);
    }

    /**
     * Returns a context that is ready, and prepares another. Only during a {@link SharedEngine.Use}.
     *
     * @param timeout how long to wait if none is ready
     * @throws KitException TRANSIENT after the timeout, or when the calling thread was interrupted
     */
    Warm take(Duration timeout) throws KitException {
        expect(1);
        try {
            Warm warm = ready.poll(timeout.toMillis(), TimeUnit.MILLISECONDS);
            if (warm != null) {
                return warm;
            }
            throw notYet("timed out before the script began", null);
        } catch (InterruptedException e) {
            throw notYet("interrupted before the script began", e);
        } finally {
            expect(-1);
        }
    }

    /** Prepares one context for each waiting call and a spare one; unused ones are left for later calls. */
    private synchronized void expect(int more) {
        waiting += more;
        while (making + ready.size() < waiting + 1) {
            making++;
            var _ = maker.submit(this::makeOne);
        }
    }

    private void makeOne() {
        try (var _ = SHARED.use()) {
            ready.add(make());
        } catch (RuntimeException e) {
            LOG.warn("Python could not be started: {}", e.toString());
        } finally {
            synchronized (this) {
                making--;
            }
        }
    }

    private Warm make() {
        Console console = new Console();
        Jail jail = new Jail();
        return new Warm(engine.newContext(console, jail, PRELUDE, SANDBOX), console, jail);
    }

    private static KitException notYet(String why, @Nullable Throwable cause) {
        return new KitException(
                KitException.Kind.TRANSIENT,
                "Python did not start",
                why,
                "",
                new LoadTimeoutException.PythonStartingException(cause));
    }

    /** A context with at most one file loaded. Used by one call at a time. */
    final class Warm {

        private final Context context;
        private final Console console;
        private final Jail jail;
        private @Nullable Value kit;

        private Warm(Context context, Console console, Jail jail) {
            this.context = context;
            this.console = console;
            this.jail = jail;
        }

        /**
         * Uses the {@code SandboxedKit} of sandbox.py.
         *
         * @param path must be the same for each call
         * @param root the directory from which it may import
         */
        String use(OutputStream printed, Path path, Path root, PolyglotEngine.Limits limits, Function<Value, Value> use)
                throws KitException {
            console.to = printed;
            jail.allow(root);
            return engine.run(
                    context,
                    inside -> {
                        if (kit == null) {
                            kit = inside.getBindings("python")
                                    .getMember("SandboxedKit")
                                    .newInstance(path.toString(), root.toString(), Python.DECLARE_SYSTEM);
                        }
                        return use.apply(kit).asString();
                    },
                    limits);
        }

        /** Closes it on a separate thread, without waiting for code that still runs. */
        void discard() {
            PolyglotEngine.closeLater(PolyglotEngine.Language.PYTHON, context);
        }
    }

    /** Receives what the current call prints. */
    private static final class Console extends OutputStream {

        private volatile OutputStream to = nullOutputStream();

        @Override
        public void write(int oneByte) throws IOException {
            to.write(oneByte);
        }

        @Override
        public void write(byte[] bytes, int from, int length) throws IOException {
            to.write(bytes, from, length);
        }
    }
}
