/**
 * The mark by which a node knows the data that the last owner of a resource wrote. {@link Mark} has the rule, {@link MarkFile} reads and
 * writes it, and {@link DataMarks} says when.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.data;
