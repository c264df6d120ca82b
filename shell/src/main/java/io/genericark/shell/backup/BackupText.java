package io.genericark.shell.backup;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * A backup as a JSON document: its format, the SHA-256 of the content, and the content. The checksum is that of the compact JSON with
 * sorted properties, and all characters are ASCII, so that a file that was saved again by an editor or a formatter is still good.
 */
public final class BackupText {
    private static final String FAMILY = "ark.backup/";
    private static final int VERSION = 1;
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,9}");
    private static final int BEGINNING = 200;

    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(JsonWriteFeature.ESCAPE_NON_ASCII)
            .enable(
                    DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** Writes JSON with sorted properties, so that the checksum does not depend on their order. */
    private static final JsonMapper CANONICAL =
            JSON.rebuild().enable(JsonNodeFeature.WRITE_PROPERTIES_SORTED).build();

    private BackupText() {}

    public static String of(Backup backup) {
        ObjectNode content = JSON.valueToTree(backup);
        var document = JSON.createObjectNode().put("format", FAMILY + VERSION).put("sha256", checksum(content));
        document.set("backup", content);
        return JSON.writerWithDefaultPrettyPrinter().writeValueAsString(document) + "\n";
    }

    /** @param file what the message calls it */
    public static Backup parse(String text, String file) throws UnreadableBackupException {
        var document = tree(text, file);
        var format = document.path("format").asString("");
        if (!format.startsWith(FAMILY)) {
            throw foreign(file, format.isEmpty() ? "" : ", but " + format);
        }
        var version = format.substring(FAMILY.length());
        if (!version.equals(Integer.toString(VERSION))) {
            throw new UnreadableBackupException(
                    NUMBER.matcher(version).matches() && Integer.parseInt(version) > VERSION
                            ? file + " was written by a later version of ark: it has the format " + format
                                    + ", and this version reads " + FAMILY + VERSION
                                    + ". Next: use the version of ark that wrote it, "
                                    + document.path("backup").path("ark").asString("or a later one")
                            : file + " is damaged: it has no format " + format);
        }
        var content = document.path("backup");
        if (!checksum(content).equals(document.path("sha256").asString(""))) {
            throw new UnreadableBackupException(
                    file + " is damaged: its content does not match its checksum. Next: use another copy");
        }
        try {
            return JSON.treeToValue(content, Backup.class);
        } catch (JacksonException e) {
            throw new UnreadableBackupException(file + " is damaged: " + e.getOriginalMessage());
        }
    }

    /** True when the text begins like a backup; it may still be damaged. */
    public static boolean isBackup(String text) {
        return text.stripLeading().startsWith("{") && namesFormat(text);
    }

    private static boolean namesFormat(String text) {
        return text.substring(0, Math.min(BEGINNING, text.length())).contains(FAMILY);
    }

    private static JsonNode tree(String text, String file) throws UnreadableBackupException {
        try {
            return JSON.readTree(text);
        } catch (JacksonException e) {
            if (!namesFormat(text)) {
                throw foreign(file, "");
            }
            var at = e.getLocation();
            throw new UnreadableBackupException(file + " is damaged"
                    + (at == null ? "" : " at line " + at.getLineNr())
                    + ": it is incomplete, or was changed. Next: use another copy");
        }
    }

    private static UnreadableBackupException foreign(String file, String instead) {
        return new UnreadableBackupException(file + " is not a backup of a cluster" + instead
                + ". Next: name a file that ark cluster backup has written; for a file of commands: ark cluster apply "
                + file);
    }

    private static String checksum(JsonNode content) {
        try {
            var json = CANONICAL.writeValueAsString(content).getBytes(StandardCharsets.UTF_8);
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(json));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
