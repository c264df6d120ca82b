package io.genericark.shell.command.common;

import io.genericark.core.Message;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.text.TextFile;
import io.genericark.text.UnknownEncodingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads a text file that a command names. */
public final class UserFile {
    private UserFile() {}

    /** Its text, whatever its encoding; a file that cannot be read is a {@link CommandFailure}. */
    public static String read(Path file) throws UnknownEncodingException {
        if (!Files.isReadable(file) || Files.isDirectory(file)) {
            throw new CommandFailure(
                    Exit.NOT_FOUND, Message.of("cannot read {}. Check that it is a file that you may read", file));
        }
        try {
            return TextFile.read(file);
        } catch (UnknownEncodingException e) {
            throw e;
        } catch (IOException e) {
            throw new CommandFailure(Exit.FAILED, Message.of("cannot read {}: {}", file, e));
        }
    }
}
