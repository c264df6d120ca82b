/**
 * What operators define about resources, and what nodes report about them. May use every subject but {@code
 * membership}. Read first: {@link OwnerCommands}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.rules.services;
