/**
 * What an operator can do about a problem, as values: the page offers their commands for copying, and the simulation carries them out.
 * Read {@link io.genericark.core.advice.Advice} first. Used by the rules and by {@code health}.
 */
@NullMarked
package io.genericark.core.advice;

import org.jspecify.annotations.NullMarked;
