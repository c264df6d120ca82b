/** The functions that scripts call. */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.calls;
