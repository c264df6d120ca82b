package io.genericark.kithost.script;

import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.Python;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.function.Function;
import org.graalvm.polyglot.Value;
import org.graalvm.polyglot.proxy.ProxyExecutable;

/**
 * A Python file on GraalPy. A context with the loaded file is reused, so that calls need not wait for the language to start;
 * parallel calls have separate contexts. A context is discarded when its guest code exited or had to be stopped.
 */
final class GraalPythonFile implements ScriptFile {

    private static final int IDLE_CONTEXTS = 2;

    private final Path path;
    private final Path root;
    private final Deque<PythonContexts.Warm> idle = new ConcurrentLinkedDeque<>();
    private volatile boolean isClosed;

    /**
     * Does not read the file yet.
     *
     * @param root the directory from which it may import
     */
    GraalPythonFile(Path path, Path root) {
        this.path = path;
        this.root = root;
        PythonContexts.SHARED.clearAtStop(idle);
    }

    @Override
    public String describe() throws KitException {
        return inContext(
                OutputStream.nullOutputStream(),
                PolyglotEngine.Limits.LOADING,
                kit -> kit.invokeMember("describe", Python.FUNCTION_NAMES));
    }

    /** The context that described the file is still ready, unless the engine was stopped since. */
    @Override
    public void warmUp() throws KitException {
        if (idle.isEmpty()) {
            var _ = describe();
        }
    }

    @Override
    public String call(String function, Action action) throws KitException {
        ProxyExecutable border = arguments -> action.host().call(arguments[0].asString(), arguments[1].asString());
        return inContext(
                new LogStream(action.log()),
                PolyglotEngine.Limits.of(action),
                kit -> kit.invokeMember("call", function, action.facts(), border));
    }

    private String inContext(OutputStream console, PolyglotEngine.Limits limits, Function<Value, Value> use)
            throws KitException {
        try (var _ = PythonContexts.SHARED.use()) {
            PythonContexts.Warm waiting = idle.poll();
            PythonContexts.Warm warm = waiting == null ? PythonContexts.SPARES.take(limits.start()) : waiting;
            boolean usable = false;
            try {
                String answer = warm.use(console, path, root, limits, use);
                usable = true;
                return GuestErrors.withoutError(answer);
            } finally {
                if (usable && idle.size() < IDLE_CONTEXTS) {
                    idle.push(warm);
                } else {
                    warm.discard();
                }
                if (isClosed) {
                    close();
                }
            }
        }
    }

    /** Closes its contexts, and each one that is in use when its call ends. An action that still has the kit can go on calling it. */
    void close() {
        isClosed = true;
        for (PythonContexts.Warm warm = idle.poll(); warm != null; warm = idle.poll()) {
            warm.discard();
        }
    }
}
