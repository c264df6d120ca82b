/**
 * The numbers and the languages of messages. Both belong to a message's {@link io.genericark.core.MessageId}.
 * {@link io.genericark.messages.MessageParser} translates a text that has no template.
 *
 * <p>Start with {@link io.genericark.messages.MessageCatalogue} and {@link io.genericark.messages.Language}. The core does not use this
 * package.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.messages;
