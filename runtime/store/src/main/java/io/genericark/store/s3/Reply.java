package io.genericark.store.s3;

import io.genericark.core.Diagnostic;
import io.genericark.http.Http;

/** What one attempt of a request has shown. All but {@link Open} are decisions. */
sealed interface Reply {
    /** The request was carried out, or a read that asked for a newer version was answered with "not modified". */
    record Done(Http.Answer answer) implements Reply {}

    /** The request was not carried out, because its condition does not hold. */
    record OtherVersion() implements Reply {}

    /** The request was not carried out, because there is no such object. */
    record Missing() implements Reply {}

    /** The request was refused, and will be until an operator has solved the problem. */
    record Refused(Diagnostic problem) implements Reply {}

    /** The result is unknown, or not yet decided: the same request may be sent again. */
    record Open(Diagnostic problem) implements Reply {}
}
