package io.genericark.store.aws;

import io.genericark.core.Message;
import io.genericark.process.FileAccess;
import io.genericark.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The secret with the store's keys. It has the settings of one profile, in either case. No message quotes its content. */
final class KeysFile {
    static final String NAME = "store-keys";
    private static final int MAX_BYTES = 64 * 1024;

    private KeysFile() {}

    /** Reads the file's settings, by their names in lower case; empty if there is no such file. */
    static Optional<Map<String, String>> read(Path file) throws AwsAccessException {
        if (!Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            return Optional.empty();
        }
        try {
            Optional<FileAccess.Exposure> exposure = FileAccess.CURRENT.exposure(file);
            if (exposure.isPresent()) {
                throw AwsAccessException.noCredentials(
                        Message.unstructured(exposure.get().why()),
                        Message.unstructured(exposure.get().next()));
            }
            if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
                throw AwsAccessException.noCredentials(
                        Message.of("{} is not a file of at most {} bytes", file, MAX_BYTES),
                        Message.of("write the secret into a file"));
            }
            return Optional.of(settings(file, TextFile.read(file)));
        } catch (IOException e) {
            throw AwsAccessException.noCredentials(
                    Message.of("{} cannot be read ({})", file, e),
                    Message.of("let the user of the node's service read it"));
        }
    }

    private static Map<String, String> settings(Path file, String text) throws AwsAccessException {
        Map<String, String> settings = new HashMap<>();
        for (var setting : text.lines()
                .map(String::strip)
                .flatMap(line -> Profiles.setting(line).stream())
                .toList()) {
            if (settings.put(setting.getKey().toLowerCase(Locale.ROOT), setting.getValue()) != null) {
                throw AwsAccessException.noCredentials(
                        Message.of("{} has a setting twice", file), Message.of("write it once"));
            }
        }
        return settings;
    }
}
