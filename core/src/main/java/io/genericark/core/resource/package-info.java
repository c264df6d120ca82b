/**
 * Resources as operators define them and as nodes report them: policies, dependencies, hierarchies, copies of data.
 * Values only. Read first: {@link Resource}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.resource;
