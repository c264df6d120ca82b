package io.genericark.rehearsal;

import io.genericark.codec.Codec;
import io.genericark.durable.DurableFile;
import io.genericark.durable.ReadResult;
import io.genericark.durable.StateDirectory;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;

/** The {@link RehearsalLog} as JSON in the state directory. Blocks on the disk. No decision depends on it, so a damaged file costs only the baseline. */
public final class RehearsalFile {
    private static final Logger LOG = LoggerFactory.getLogger(RehearsalFile.class);

    private final DurableFile file;

    public RehearsalFile(StateDirectory directory) {
        file = directory.file("rehearsals", 1);
    }

    public RehearsalLog read() {
        try {
            return file.read() instanceof ReadResult.Present<byte[]>(byte[] content)
                    ? Codec.mapper().readValue(content, RehearsalLog.class)
                    : RehearsalLog.EMPTY;
        } catch (IOException | JacksonException e) {
            LOG.warn(
                    "cannot read {}, so the next rehearsal has nothing to compare with: {}",
                    file.path(),
                    e.getMessage());
            return RehearsalLog.EMPTY;
        }
    }

    public void write(RehearsalLog log, int formatLevel) {
        try {
            file.replace(Codec.writer(formatLevel).writeValueAsBytes(log));
        } catch (IOException e) {
            LOG.warn("cannot save the results of rehearsals; a restart would forget them: {}", e.getMessage());
        }
    }
}
