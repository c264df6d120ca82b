package io.genericark.codec;

import io.genericark.core.Message;
import tools.jackson.databind.module.SimpleModule;

/**
 * Writes messages with their ids at every format level. It is for the files of a node whose readers ignore what they do not know, so
 * that the version before still opens them.
 */
public final class MessageModule extends SimpleModule {
    private static final long serialVersionUID = 1;

    public MessageModule() {
        super("genericark-messages");
        addSerializer(Message.class, new MessageJson.IdSerializer());
        addDeserializer(Message.class, new MessageJson.SentenceDeserializer());
    }
}
