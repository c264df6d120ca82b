package io.genericark.kitclient.secrets;

import io.genericark.api.KitException;
import io.genericark.process.FileAccess;
import io.genericark.text.Passwords;
import io.genericark.text.TextFile;
import io.genericark.text.UnknownEncodingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The secrets of a node: one file each, named like the secret and readable only by the user of the node. Stateless; each call
 * reads the file again.
 */
public record SecretFiles(Path directory) {
    public static final int MAX_BYTES = 64 * 1024;

    /**
     * Reads a secret, without the line break and the blank lines at its end. Spaces in its last line stay: a password may end with one.
     *
     * @throws KitException of kind DENIED: what is wrong with the file and how to fix it, never its content
     */
    public String read(String name) throws KitException {
        Path file = file(name);
        try {
            requireOurs(name, file);
            String text = trimmed(TextFile.decode(file, Files.readAllBytes(file)));
            if (text.isEmpty()) {
                throw refused(name, file + " is empty", "ark secret set " + name);
            }
            return text;
        } catch (UnknownEncodingException e) {
            throw refused(name, e.place() + ": " + e.what(), e.next());
        } catch (NoSuchFileException e) {
            throw refused(name, file + " does not exist", "ark secret set " + name);
        } catch (IOException e) {
            throw refused(
                    name,
                    file + " cannot be read: " + e.getClass().getSimpleName(),
                    "make it readable for the node's user");
        }
    }

    /** The secret that a file with this text holds. */
    public static String trimmed(String text) {
        return text.replaceFirst("\\R\\s*\\z", "");
    }

    /** The names of all secrets, usable or not. */
    public SortedSet<String> names() throws IOException {
        try (var files = Files.list(directory)) {
            return files.map(file -> String.valueOf(file.getFileName()))
                    .filter(Passwords.SECRET_NAME.asMatchPredicate())
                    .collect(Collectors.toCollection(TreeSet::new));
        } catch (NoSuchFileException none) {
            return new TreeSet<>();
        }
    }

    /** Replaces a secret in one step, durably. No other user can read it at any time. */
    public void write(String name, String text) throws IOException, KitException {
        Path file = file(name);
        FileAccess.CURRENT.createDirectories(directory, "rwx------");
        Path fresh = FileAccess.CURRENT.createTempFile(directory, ".new-");
        try {
            Files.writeString(fresh, text, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            FileAccess.CURRENT.move(fresh, file);
            FileAccess.CURRENT.force(directory);
        } finally {
            Files.deleteIfExists(fresh);
        }
    }

    public void delete(String name) throws IOException, KitException {
        if (Files.deleteIfExists(file(name))) {
            FileAccess.CURRENT.force(directory);
        }
    }

    public static void requireName(String name) throws KitException {
        if (!Passwords.SECRET_NAME.matcher(name).matches()) {
            throw refused(name, "a name has 1-63 letters, digits, '.', '_' or '-'", "correct the name");
        }
    }

    private Path file(String name) throws KitException {
        requireName(name);
        return directory.resolve(name);
    }

    private static void requireOurs(String name, Path file) throws IOException, KitException {
        Optional<FileAccess.Exposure> exposure = FileAccess.CURRENT.exposure(file);
        if (exposure.isPresent()) {
            throw refused(name, exposure.get().why(), exposure.get().next());
        }
        if (!Files.isRegularFile(file) || Files.size(file) > MAX_BYTES) {
            throw refused(
                    name, file + " is not a file of at most " + MAX_BYTES + " bytes", "write the secret into a file");
        }
    }

    private static KitException refused(String name, String why, String next) {
        return new KitException(KitException.Kind.DENIED, "secret '" + name + "' cannot be used", why, next);
    }
}
