package io.genericark.store;

import io.genericark.core.Diagnostic;

/** The answer to a conditional write to a {@link SharedObject}. */
public sealed interface WriteAnswer {
    /** The object has this content now, under this version. */
    record Written(String version) implements WriteAnswer {}

    /** Nothing was written: the object has another version, which may also come from an earlier attempt of the same write. */
    record Conflict() implements WriteAnswer {}

    /** Nothing was written: there is no such object any more. */
    record Missing() implements WriteAnswer {}

    /** Not known: the write may have been done, or may still arrive. The same write may be repeated at any time. */
    record Unknown(Diagnostic problem) implements WriteAnswer {}

    /** Nothing was written, and repeating it will not help until somebody has solved the problem. */
    record Denied(Diagnostic problem) implements WriteAnswer {}
}
