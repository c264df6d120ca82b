package io.genericark.kithost.script;

import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import org.graalvm.polyglot.Context;
import org.graalvm.polyglot.Engine;
import org.jspecify.annotations.Nullable;

/**
 * The GraalVM engine of one language. It starts on demand, also after it was stopped, and never stops during a {@link Use}.
 *
 * <p>It refers to each context until that is closed. GraalVM closes a collected context inside the next {@code Context.build()} of any
 * language, without cancelling it, and a Python context that has imported {@code threading} then blocks for ever. Thread-safe.
 */
final class SharedEngine {
    private final String language;

    @SuppressWarnings("UndefinedEquals") // a pool equals only itself
    private final Set<Queue<?>> pools = Collections.newSetFromMap(new WeakHashMap<>());

    private final Set<Context> open = ConcurrentHashMap.newKeySet();
    private final Object starting = new Object(); // a start takes seconds, and a new use must not wait for it
    private volatile @Nullable Engine engine;
    private int uses;
    private boolean wasUsed;

    /** Keeps the engine and its contexts open until it is closed. */
    interface Use extends AutoCloseable {
        @Override
        void close();
    }

    SharedEngine(String language) {
        this.language = language;
    }

    synchronized Use use() {
        uses++;
        return this::endUse;
    }

    private synchronized void endUse() {
        uses--;
        wasUsed = true;
    }

    /** Opens a context on the shared engine. Call it only while the engine is in use. */
    Context open(Context.Builder builder) {
        Context context = builder.engine(started()).build();
        open.add(context);
        return context;
    }

    /** Cancels the code that runs in a context, and waits for its end. Repeatable. */
    void close(Context context) {
        context.close(true);
        open.remove(context);
    }

    int openContexts() {
        return open.size();
    }

    private Engine started() {
        synchronized (starting) {
            Engine running = engine;
            if (running == null) {
                running = Engine.newBuilder(language)
                        .option("engine.WarnInterpreterOnly", "false")
                        .build();
                engine = running;
            }
            return running;
        }
    }

    /** @param pool keeps contexts between uses; compared by identity */
    synchronized void clearAtStop(Queue<?> pool) {
        pools.add(pool);
    }

    /** Closes the engine with its contexts if nothing has used it since the last call, and returns whether it did. Blocks. */
    boolean stopIfIdle() {
        Idle idle = takeIfIdle();
        if (idle != null) {
            idle.engine().close(true);
            idle.contexts().forEach(open::remove);
        }
        return idle != null;
    }

    private record Idle(Engine engine, List<Context> contexts) {}

    private synchronized @Nullable Idle takeIfIdle() {
        if (uses > 0 || wasUsed) {
            wasUsed = false;
            return null;
        }
        pools.forEach(Queue::clear);
        Engine idle = engine;
        engine = null;
        return idle == null ? null : new Idle(idle, List.copyOf(open));
    }
}
