/**
 * The version of this build.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.build;
