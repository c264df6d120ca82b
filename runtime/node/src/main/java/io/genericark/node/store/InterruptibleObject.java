package io.genericark.node.store;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.store.ReadAnswer;
import io.genericark.store.SharedObject;
import io.genericark.store.WriteAnswer;
import java.nio.ByteBuffer;
import java.util.function.BooleanSupplier;

/** The shared object, which gets no request while a drill has cut the way to it. */
public record InterruptibleObject(SharedObject object, BooleanSupplier isCut) implements SharedObject {
    private static final Diagnostic CUT = Diagnostic.error(
            Message.of("the store does not answer"),
            Message.of("a drill has cut the connection"),
            Message.literal("ark drill"));

    @Override
    public String location() {
        return object.location();
    }

    @Override
    public boolean isInFileSystem() {
        return object.isInFileSystem();
    }

    @Override
    public ReadAnswer read() {
        return isCut.getAsBoolean() ? new ReadAnswer.Unreachable(CUT) : object.read();
    }

    @Override
    public WriteAnswer create(ByteBuffer content) {
        return isCut.getAsBoolean() ? new WriteAnswer.Unknown(CUT) : object.create(content);
    }

    @Override
    public WriteAnswer replace(String version, ByteBuffer content) {
        return isCut.getAsBoolean() ? new WriteAnswer.Unknown(CUT) : object.replace(version, content);
    }

    @Override
    public void close() {
        object.close();
    }
}
