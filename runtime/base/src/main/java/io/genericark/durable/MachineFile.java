package io.genericark.durable;

import io.genericark.durable.DamagedRecordException.Damage;
import java.io.IOException;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * The file {@code machine} of a state directory: the machine that it belongs to. It is a separate file, so that an operator who moves a
 * disk to another machine can delete it.
 */
public final class MachineFile {
    private static final int CONTENT_VERSION = 1;
    private static final JsonMapper JSON = JsonMapper.shared();

    private MachineFile() {}

    /** Rejects the directory of another machine; a directory without this file belongs to this machine from now on. */
    public static void check(StateDirectory directory, MachineIdentity here) throws IOException {
        var file = directory.file("machine", CONTENT_VERSION);
        if (file.read() instanceof ReadResult.Present<byte[]>(byte[] content)) {
            var stored = parse(file, content);
            if (!stored.mayBe(here)) {
                throw new ForeignStateException(directory.path(), file.path(), stored, here);
            }
            if (!stored.with(here).equals(stored)) {
                file.replace(JSON.writeValueAsBytes(stored.with(here)));
            }
        } else {
            file.replace(JSON.writeValueAsBytes(here));
        }
    }

    private static MachineIdentity parse(DurableFile file, byte[] content) throws DamagedRecordException {
        try {
            return JSON.readValue(content, MachineIdentity.class);
        } catch (JacksonException e) {
            throw new DamagedRecordException(file.path(), Damage.UNREADABLE_CONTENT, e.getOriginalMessage());
        }
    }
}
