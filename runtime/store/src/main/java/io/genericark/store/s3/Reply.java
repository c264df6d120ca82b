package io.genericark.store.s3;

import io.genericark.core.Diagnostic;
import io.genericark.http.Http;

/** What one attempt of a request has shown. All but {@link Open} are decisions. */
sealed interface Reply {
    /** Done; or not modified, if a read asked for something newer. */
    record Done(Http.Answer answer) implements Reply {}

    /** Not done: the condition does not hold. */
    record OtherVersion() implements Reply {}

    /** Not done: there is no such object. */
    record Missing() implements Reply {}

    /** Not done, and not before somebody has solved the problem. */
    record Refused(Diagnostic problem) implements Reply {}

    /** Not known, or not yet decided: the same request may be sent again. */
    record Open(Diagnostic problem) implements Reply {}
}
