package io.genericark.shell.setup;

import io.genericark.keys.KeyFile;
import io.genericark.keys.KeyFileText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The key file that this machine has already. */
public final class ExistingKey {
    private ExistingKey() {}

    /**
     * Reads the key file; empty if it does not exist. Blocks on the disk.
     *
     * @throws IOException when the file cannot be used; the message is for the operator
     */
    public static Optional<KeyFileText> read(Path file) throws IOException {
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(KeyFileText.read(file));
        } catch (IOException e) {
            throw new IOException(
                    "the key file " + file + " cannot be used: " + KeyFile.reason(e)
                            + ". Next: correct it, or remove it",
                    e);
        }
    }
}
