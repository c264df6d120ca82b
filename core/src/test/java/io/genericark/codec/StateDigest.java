package io.genericark.codec;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.command.CommandResult;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.state.ClusterState;
import java.util.HexFormat;
import java.util.List;
import java.util.zip.CRC32C;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.ObjectWriter;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;

/** A checksum of all that a command has decided, in the stored format. It leaves out the wording of messages, which any version may change. */
public final class StateDigest {
    private static final ObjectWriter WRITER = Codec.mapper()
            .rebuild()
            .addModule(new SimpleModule("without-wording")
                    .addSerializer(Message.class, new CodeOnly())
                    .setMixInAnnotation(ClusterEvent.class, WithoutWording.class)
                    .setMixInAnnotation(Diagnostic.class, WithoutWording.class)
                    .setMixInAnnotation(ResourceStatus.class, WithoutWording.class))
            .build()
            .writer();

    @JsonIgnoreProperties({"message", "title", "reason", "advice", "remark"})
    private interface WithoutWording {}

    private StateDigest() {}

    /** Covers all events that the state has. */
    public static String of(ClusterState state) {
        return of(new CommandResult(state, state.events(), null));
    }

    static String of(CommandResult result) {
        var state = result.state();
        var refusal = result.refusal();
        var checksum = new CRC32C();
        checksum.update(WRITER.writeValueAsBytes(List.of(
                state.withEvents(List.of()),
                state.events().stream().mapToLong(ClusterEvent::index).sum(),
                result.events(),
                refusal == null ? "" : refusal.kind())));
        return HexFormat.of().toHexDigits((int) checksum.getValue());
    }

    private static final class CodeOnly extends StdSerializer<Message> {
        CodeOnly() {
            super(Message.class);
        }

        @Override
        public void serialize(Message message, JsonGenerator to, SerializationContext context) {
            to.writeString(EarlierMessages.hasCode(message) ? message.name() : "");
        }
    }
}
