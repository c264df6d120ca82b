/**
 * What the tests of all modules share: {@link io.genericark.testing.Prerequisites} for what a test needs of the machine, and {@link
 * io.genericark.testing.UntaggedProcessCheck}, which keeps the first level of tests free of processes. Depends only on JUnit.
 */
@NullMarked
package io.genericark.testing;

import org.jspecify.annotations.NullMarked;
