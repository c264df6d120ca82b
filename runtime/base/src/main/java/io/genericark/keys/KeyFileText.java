package io.genericark.keys;

import io.genericark.text.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;

/** What a key file holds, on its way to the key file of another node. It is secret: only private files may get it. */
public final class KeyFileText {
    private final String text;
    private final List<ClusterKey> keys;

    private KeyFileText(String text, List<ClusterKey> keys) {
        this.text = text;
        this.keys = keys;
    }

    /** A new random key. */
    public static KeyFileText random() {
        String key = NewKeyFile.randomKey();
        return new KeyFileText(key + "\n", List.of(ClusterKey.of(key)));
    }

    /**
     * The content of a key file. Blocks on the disk.
     *
     * @throws IOException when others can read the file, or when it holds no usable key
     */
    public static KeyFileText read(Path file) throws IOException {
        List<ClusterKey> keys = KeyFile.read(file);
        KeyFile.requirePrivate(file);
        return new KeyFileText(TextFile.read(file), keys);
    }

    /**
     * Parses the text of a key file.
     *
     * @throws IOException when it holds no usable key
     */
    public static KeyFileText parse(String text) throws IOException {
        return new KeyFileText(text, KeyFile.parse(text));
    }

    /** The text itself, for a private file. */
    public String secret() {
        return text;
    }

    /** 16 characters that tell the same keys from others, and reveal nothing about them. */
    public String fingerprint() {
        return HexFormat.of().toHexDigits(ClusterKeys.fingerprint(keys));
    }

    /** The keys, the signing one first. */
    public List<ClusterKey> keys() {
        return keys;
    }

    @Override
    public String toString() {
        return "KeyFileText(secret)";
    }
}
