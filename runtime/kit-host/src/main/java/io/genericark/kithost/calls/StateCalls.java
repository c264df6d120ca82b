package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.durable.DamagedRecordException;
import io.genericark.durable.DurableFile;
import io.genericark.durable.ReadResult;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * The state that a resource keeps on this node: named JSON values in one durable file per resource. There is only one writer,
 * because the actions of a resource run one after another.
 */
record StateCalls(KitContext ctx) {
    private static final JsonMapper JSON = JsonMapper.shared();
    private static final int FORMAT = 1;
    private static final int MAX_BYTES = 64 * 1024;

    @Nullable
    Object get(JsonNode arguments) throws KitException, IOException {
        return read(file()).get(Arguments.text(arguments, "name"));
    }

    @Nullable
    Object set(JsonNode arguments) throws KitException, IOException {
        DurableFile file = file();
        ObjectNode values = read(file);
        JsonNode value = arguments.path("value");
        values.set(Arguments.text(arguments, "name"), value.isMissingNode() ? JSON.nullNode() : value);
        write(file, values);
        return null;
    }

    @Nullable
    Object remove(JsonNode arguments) throws KitException, IOException {
        DurableFile file = file();
        ObjectNode values = read(file);
        if (values.remove(Arguments.text(arguments, "name")) != null) {
            write(file, values);
        }
        return null;
    }

    private DurableFile file() throws KitException {
        if (!(ctx instanceof HostContext host)) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "ctx.state is not available",
                    "the kit does not run in a kit-host",
                    "run it on a node");
        }
        Path directory = host.state();
        return new DurableFile(directory, FileAccess.CURRENT.nameFor(ctx.tag()) + ".state", FORMAT);
    }

    private ObjectNode read(DurableFile file) throws KitException, IOException {
        try {
            return switch (file.read()) {
                case ReadResult.Absent<byte[]>() -> JSON.createObjectNode();
                case ReadResult.Present<byte[]>(byte[] content) -> (ObjectNode) JSON.readTree(content);
            };
        } catch (DamagedRecordException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "cannot read the saved state of " + ctx.tag() + " on this node",
                    file.path() + " is corrupt (" + e.damage() + ")",
                    "restore the file from a backup, or move it away to start with an empty state",
                    e);
        }
    }

    private static void write(DurableFile file, ObjectNode values) throws IOException {
        byte[] content = JSON.writeValueAsBytes(values);
        if (content.length > MAX_BYTES) {
            throw new IllegalArgumentException(
                    "the state of a resource is limited to " + MAX_BYTES + " bytes; keep larger data in own files");
        }
        Path directory = file.path().getParent();
        if (directory != null) {
            Files.createDirectories(directory);
        }
        file.replace(content);
    }
}
