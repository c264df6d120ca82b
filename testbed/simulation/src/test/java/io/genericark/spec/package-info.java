/** Checks the TLA+ specification of the protocol, {@code docs/internals/spec}. Depends on no production code. */
@NullMarked
package io.genericark.spec;

import org.jspecify.annotations.NullMarked;
