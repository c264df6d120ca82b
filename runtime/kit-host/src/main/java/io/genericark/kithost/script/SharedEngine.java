package io.genericark.kithost.script;

import java.util.Collections;
import java.util.Queue;
import java.util.Set;
import java.util.WeakHashMap;
import org.graalvm.polyglot.Engine;
import org.jspecify.annotations.Nullable;

/** The GraalVM engine of one language. It starts on demand, also after it was stopped, and never stops during a {@link Use}. Thread-safe. */
final class SharedEngine {
    private final String language;
    private final Set<Queue<?>> pools = Collections.newSetFromMap(new WeakHashMap<>());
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

    /** Only during a use. */
    Engine started() {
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
        Engine idle = takeIfIdle();
        if (idle != null) {
            idle.close(true);
        }
        return idle != null;
    }

    private synchronized @Nullable Engine takeIfIdle() {
        if (uses > 0 || wasUsed) {
            wasUsed = false;
            return null;
        }
        pools.forEach(Queue::clear);
        Engine idle = engine;
        engine = null;
        return idle;
    }
}
