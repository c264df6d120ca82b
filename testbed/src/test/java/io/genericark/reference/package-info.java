/**
 * Generates the pages in {@code docs/reference} from the code, and tests that they are current. Read first: {@link ReferencePage}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.reference;
