package io.genericark.codec;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.Nulls;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.Rejection;
import io.genericark.core.drill.DrillPlan;
import io.genericark.core.drill.DrillRun;
import io.genericark.core.drill.DrillStep;
import io.genericark.core.drill.Drills;
import io.genericark.core.history.OperationId;
import io.genericark.core.history.Route;
import io.genericark.core.placement.Placement;
import io.genericark.core.placement.PlannedMove;
import io.genericark.core.replication.CopyRestart;
import io.genericark.core.replication.Election;
import io.genericark.core.replication.Position;
import io.genericark.core.replication.Replication;
import io.genericark.core.resource.DataMark;
import io.genericark.core.resource.ResourceStatus;
import io.genericark.core.state.ClusterStore;
import io.genericark.core.state.Fence;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.NodeChange;
import io.genericark.core.state.Reconfiguration;
import io.genericark.core.state.TimingChange;
import io.genericark.core.state.UnreleasedResource;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.annotation.JsonDeserialize;
import tools.jackson.databind.annotation.JsonSerialize;
import tools.jackson.databind.deser.std.StdDeserializer;
import tools.jackson.databind.jsontype.NamedType;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.ser.std.StdSerializer;

/** Tells Jackson how to write the core's values: ids are strings, sealed types carry their short name, some properties may be null. */
final class CoreModule extends SimpleModule {
    private static final long serialVersionUID = 1;

    CoreModule() {
        super("genericark-core");
        id(NodeId.class, NodeId::new, NodeId::value);
        id(Tag.class, Tag::new, Tag::value);
        id(OperationId.class, OperationId::parse, OperationId::toString);
        addSerializer(Message.class, new MessageJson.Serializer());
        addDeserializer(Message.class, new MessageJson.Deserializer());
        setMixInAnnotation(ClusterEvent.class, HasText.class);
        setMixInAnnotation(Rejection.class, HasText.class);
        setMixInAnnotation(Diagnostic.class, IsDiagnostic.class);
        setMixInAnnotation(ResourceStatus.class, HasNote.class);
        setMixInAnnotation(Command.Report.class, IsReport.class);
        setMixInAnnotation(Command.class, Named.class);
        CommandTable.ROWS.forEach(row -> registerSubtypes(new NamedType(row.type(), row.storedName())));
        setMixInAnnotation(SubmitResult.class, Named.class);
        registerSubtypes(
                new NamedType(SubmitResult.Accepted.class, "Accepted"),
                new NamedType(SubmitResult.Refused.class, "Refused"));
        setMixInAnnotation(Command.Restore.class, MayBeNull.class);
        setMixInAnnotation(Command.UnsetParameters.class, MayBeNull.class);
        setMixInAnnotation(Placement.class, MayBeNull.class);
        setMixInAnnotation(Command.GiveUp.class, IsGiveUp.class);
        setMixInAnnotation(ClusterStore.class, MayBeNull.class);
        setMixInAnnotation(Command.AddNode.class, MayBeNull.class);
        setMixInAnnotation(NodeChange.class, MayBeNull.class);
        setMixInAnnotation(Reconfiguration.class, MayBeFinished.class);
        setMixInAnnotation(Route.class, MayBeNull.class);
        setMixInAnnotation(DrillPlan.class, MayBeNull.class);
        setMixInAnnotation(DrillStep.class, MayBeNull.class);
        setMixInAnnotation(Drills.class, MayBeFinished.class);
        setMixInAnnotation(Command.SetFencing.class, MayBeNull.class);
        setMixInAnnotation(Fence.class, MayBeNull.class);
        setMixInAnnotation(DataMark.class, MayBeNull.class);
        setMixInAnnotation(UnreleasedResource.class, MayBeNull.class);
        setMixInAnnotation(Replication.class, MayBeUnknown.class);
        setMixInAnnotation(Election.class, MayBeUnknown.class);
        setMixInAnnotation(Command.ReportReplication.class, MayBeUnknown.class);
        setSerializerModifier(new NewProperties.Omission());
    }

    @Override
    public void setupModule(SetupContext context) {
        super.setupModule(context);
        context.insertAnnotationIntrospector(new NewProperties.Optionality());
    }

    private <T> void id(Class<T> type, Function<String, T> read, Function<T, String> write) {
        addSerializer(type, new IdSerializer<>(type, write, JsonGenerator::writeString));
        addKeySerializer(type, new IdSerializer<>(type, write, JsonGenerator::writeName));
        addDeserializer(type, new IdDeserializer<>(type, read));
        addKeyDeserializer(type, new IdKeyDeserializer(read));
    }

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    private interface Named {}

    /** Stores a message under the name {@code text}. */
    private interface HasText {
        @JsonProperty("text")
        @JsonDeserialize(using = MessageJson.SentenceDeserializer.class)
        Message message();
    }

    private interface IsDiagnostic {
        @JsonProperty("what")
        @JsonDeserialize(using = MessageJson.SentenceDeserializer.class)
        Message title();

        @JsonProperty("why")
        Message reason();

        @JsonProperty("next")
        Message advice();
    }

    private interface HasNote {
        @JsonProperty("note")
        @JsonDeserialize(using = MessageJson.SentenceDeserializer.class)
        Message remark();
    }

    @SuppressWarnings("UnusedMethod") // Jackson reads its annotations
    private interface IsReport {
        @JsonDeserialize(using = MessageJson.SentenceDeserializer.class)
        Message note();
    }

    @SuppressWarnings("UnusedMethod") // Jackson reads its annotations
    private interface IsGiveUp extends MayBeNull {
        @JsonSerialize(using = MessageJson.FormerStringSerializer.class)
        @JsonDeserialize(using = MessageJson.SentenceDeserializer.class)
        Message reason();
    }

    /** The nullable properties of the core, by name. Every other property must be present. */
    private interface MayBeNull {
        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId on();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId owner();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId next();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        SortedSet<Tag> unchanged();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        PlannedMove move();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId from();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId to();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId asked();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId holder();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId replaces();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId adding();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId removing();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId acceptedOn();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        FencingSettings settings();

        @JsonSetter(nulls = Nulls.SET)
        Fence.@Nullable Attempt attempt();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        SortedMap<String, String> startedWith();
    }

    /** The nullable properties of replication. */
    private interface MayBeUnknown {
        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId primary();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeId accepted();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        Position floor();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        Election election();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        CopyRestart restart();
    }

    /** Changes that are null when none is unfinished. */
    private interface MayBeFinished {
        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        TimingChange timing();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        NodeChange nodes();

        @JsonSetter(nulls = Nulls.SET)
        @Nullable
        DrillRun running();
    }

    /** Writes an id as a value or as a key. */
    private interface Place {
        void write(JsonGenerator to, String id);
    }

    private static final class IdSerializer<T> extends StdSerializer<T> {
        private final Function<T, String> write;
        private final Place place;

        IdSerializer(Class<T> type, Function<T, String> write, Place place) {
            super(type);
            this.write = write;
            this.place = place;
        }

        @Override
        public void serialize(T id, JsonGenerator to, SerializationContext context) {
            place.write(to, write.apply(id));
        }
    }

    private static final class IdDeserializer<T> extends StdDeserializer<T> {
        private final Function<String, T> read;

        IdDeserializer(Class<T> type, Function<String, T> read) {
            super(type);
            this.read = read;
        }

        @Override
        public T deserialize(JsonParser from, DeserializationContext context) {
            if (!from.hasToken(JsonToken.VALUE_STRING)) {
                context.reportWrongTokenException(this, JsonToken.VALUE_STRING, "an id is a string");
            }
            return read.apply(from.getString());
        }
    }

    private static final class IdKeyDeserializer extends KeyDeserializer {
        private final Function<String, ?> read;

        IdKeyDeserializer(Function<String, ?> read) {
            this.read = read;
        }

        @Override
        public Object deserializeKey(String key, DeserializationContext context) {
            return read.apply(key);
        }
    }
}
