package io.genericark.keys;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Set;

/** Writes random cluster keys. Files are replaced atomically, and only their owner can ever read them. */
public final class NewKeyFile {
    private static final int BYTES = 32;
    private static final FileAttribute<Set<PosixFilePermission>> OWNER_ONLY =
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));

    private NewKeyFile() {}

    /**
     * Writes a file that does not exist yet.
     *
     * @throws FileAlreadyExistsException when it does; it stays as it is
     */
    public static void create(Path file) throws IOException {
        Files.createFile(file, OWNER_ONLY); // reserves the name, so that no file created meanwhile is overwritten
        try {
            overwrite(file);
        } catch (IOException e) {
            Files.deleteIfExists(file);
            throw e;
        }
    }

    /** Writes the file, and replaces an existing one. */
    public static void overwrite(Path file) throws IOException {
        Path whole = Files.createTempFile(file.toAbsolutePath().resolveSibling(""), ".cluster-key", "", OWNER_ONLY);
        try {
            try (FileChannel out = FileChannel.open(whole, StandardOpenOption.WRITE)) {
                out.write(ByteBuffer.wrap((randomKey() + "\n").getBytes(StandardCharsets.US_ASCII)));
                out.force(true);
            }
            Files.move(whole, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(whole);
        }
    }

    static String randomKey() {
        byte[] key = new byte[BYTES];
        new SecureRandom().nextBytes(key);
        return Base64.getEncoder().encodeToString(key);
    }
}
