/**
 * The numbers and the languages of messages. Both are found where a message is shown, by its code or else by its English text: the log,
 * the history and the outbox store nothing for them, and what an earlier version has stored gets them too.
 *
 * <p>Start with {@link io.genericark.messages.MessageCatalogue} and {@link io.genericark.messages.Language}. The core does not use this
 * package.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.messages;
