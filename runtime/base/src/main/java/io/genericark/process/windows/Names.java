package io.genericark.process.windows;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Names that Windows accepts, for any text. */
final class Names {
    private static final int BYTES = 16;

    /** What is encoded already, or one character that has to be. */
    private static final Pattern SPECIAL =
            Pattern.compile("%..|[A-Z*]|\\.\\z|^(?=(con|prn|aux|nul|com\\d|lpt\\d)(\\.|\\z)).");

    private Names() {}

    /** NTFS ignores case, drops a dot at the end, and takes names such as {@code aux.json} for devices. Such characters are encoded, too. */
    static String ofFile(String text) {
        return SPECIAL.matcher(URLEncoder.encode(text, StandardCharsets.UTF_8))
                .replaceAll(found -> found.group().length() > 1
                        ? found.group()
                        : "%"
                                + HexFormat.of().withUpperCase().toHexDigits((byte)
                                        found.group().charAt(0)));
    }

    /** A digest of a text for the name of a kernel object, which must be short and have no backslash. */
    static String digest(String text) {
        try {
            byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
