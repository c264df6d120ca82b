/**
 * Finds mistakes in a kit, with file and line. Start with {@link io.genericark.authoring.lint.Lint};
 * it asks {@code DescriptorChecks} about a kit's description, {@code LoadErrors} about why it cannot be loaded, and {@code Files} about
 * its files. Only certain mistakes are reported.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.authoring.lint;
