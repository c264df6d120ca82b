package io.genericark.store;

import io.genericark.core.Diagnostic;
import java.nio.ByteBuffer;

/** The answer to a read of a {@link SharedObject}. */
public sealed interface ReadAnswer {
    /**
     * The object as it is.
     *
     * @param version changes with every write
     */
    record Found(String version, ByteBuffer content) implements ReadAnswer {}

    /** There is no such object. */
    record Missing() implements ReadAnswer {}

    /** No answer in time, or a refusal: nothing is known about the object. */
    record Unreachable(Diagnostic problem) implements ReadAnswer {}
}
