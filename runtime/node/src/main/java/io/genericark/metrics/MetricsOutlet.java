package io.genericark.metrics;

import io.genericark.core.Diagnostic;
import java.io.IOException;

/** A place where the metrics of this node can be read. Thread-safe. */
public interface MetricsOutlet extends AutoCloseable {
    /** Opens it, or brings it up to date. Called again and again, also after a failure. Blocks on the network and the disk. */
    void renew() throws IOException;

    /** What an operator should know while that fails. */
    Diagnostic problem(IOException why);

    /** Repeatable. */
    @Override
    void close();
}
