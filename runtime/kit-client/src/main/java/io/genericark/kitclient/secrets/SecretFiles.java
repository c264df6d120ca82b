package io.genericark.kitclient.secrets;

import io.genericark.api.KitException;
import io.genericark.process.FileAccess;
import io.genericark.text.TextFile;
import io.genericark.text.UnknownEncodingException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The secrets of a node: one file each, named like the secret and readable only by the user of the node. Stateless; each call
 * reads the file again.
 */
public record SecretFiles(Path directory) {
    static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");
    private static final int MAX_BYTES = 64 * 1024;

    /**
     * Reads a secret, without the line break and the blank lines at its end. Spaces in its last line stay: a password may end with one.
     *
     * @throws KitException of kind DENIED: what is wrong with the file and how to fix it, never its content
     */
    public String read(String name) throws KitException {
        if (!NAME.matcher(name).matches()) {
            throw refused(name, "a name has 1-63 letters, digits, '.', '_' or '-'", "correct the name");
        }
        Path file = directory.resolve(name);
        try {
            requireOurs(name, file);
            String text = TextFile.decode(file, Files.readAllBytes(file)).replaceFirst("\\R\\s*\\z", "");
            if (text.isEmpty()) {
                throw refused(name, file + " is empty", "write the secret into it");
            }
            return text;
        } catch (UnknownEncodingException e) {
            throw refused(name, e.place() + ": " + e.what(), e.next());
        } catch (NoSuchFileException e) {
            throw refused(
                    name, file + " does not exist", "create it on this node with mode 0600, owned by the node's user");
        } catch (IOException e) {
            throw refused(
                    name,
                    file + " cannot be read: " + e.getClass().getSimpleName(),
                    "make it readable for the node's user");
        }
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
