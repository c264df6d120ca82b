/**
 * What ark does around a kit's start, stop and check: it supervises a daemon, ends what a remove has left, and names a declaration that the
 * facts contradict. It reads no source text, and learns one fact: whether the check of a kit without a type fails for the stopped service.
 * Read {@link io.genericark.kithost.supervision.Supervision} first, and then its two subclasses. Uses the package {@code calls}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.supervision;
