/**
 * What ark infers about a kit that declares no type. <b>This package is frozen:</b> it keeps the kits of version 0.6.0 and earlier working,
 * and each change to it has harmed some of them. Answer a new case with a declaration. The kit-host's package {@code undeclared} gathers
 * the facts that it reads.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.stop.undeclared;
