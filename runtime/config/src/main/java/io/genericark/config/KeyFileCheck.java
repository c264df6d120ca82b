package io.genericark.config;

import io.genericark.core.Message;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.KeyFile;
import io.genericark.process.FileAccess;
import io.genericark.text.UnknownEncodingException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Whether the cluster's key file can be used. Reads the file. */
final class KeyFileCheck {
    private static final Message WHY = Message.of(
            "nodes authenticate each other with it, so that nothing else on the network can join or change the cluster");

    private KeyFileCheck() {}

    static void check(Path file, String where, Findings findings) {
        if (!Files.isRegularFile(file)) {
            findings.error(where, Message.of("the key file {} does not exist", file), WHY, make(file));
            return;
        }
        try {
            KeyFile.requirePrivate(file);
        } catch (IOException e) {
            findings.error(
                    where,
                    Message.of("the key file {}: {}", file, Message.unstructured(KeyFile.reason(e))),
                    WHY,
                    Message.unstructured(FileAccess.CURRENT.howToMakePrivate(file)));
        }
        try {
            warnOfWeakKeys(KeyFile.read(file), file, where, findings);
        } catch (UnknownEncodingException e) {
            findings.error(
                    where,
                    Message.of("the key file {}: {}", e.place(), Message.unstructured(e.what())),
                    WHY,
                    Message.unstructured(e.next()));
        } catch (IOException e) {
            findings.error(
                    where,
                    Message.of("the key file {} cannot be used: {}", file, Message.unstructured(KeyFile.reason(e))),
                    WHY,
                    advice(file, e));
        }
    }

    private static void warnOfWeakKeys(List<ClusterKey> keys, Path file, String where, Findings findings) {
        if (keys.stream().anyMatch(ClusterKey::hasSpaces)) {
            findings.warning(
                    where,
                    Message.of("a key in {} has spaces", file),
                    Message.of("only a line that begins with # is a comment, and every other line is a key"),
                    Message.of("replace it; the cluster can keep running, see docs/operate/security.md"));
        }
        if (keys.stream().anyMatch(ClusterKey::isGuessable)) {
            findings.warning(
                    where,
                    Message.of("a key in {} has only a few different characters", file),
                    Message.of("an attacker who records one heartbeat can guess such a key"),
                    Message.of("replace it; the cluster can keep running, see docs/operate/security.md"));
        }
    }

    /** The next step for a key file that cannot be read. A user who only lacks the permission must not be told to replace the key. */
    static Message advice(Path file, IOException unreadable) {
        return unreadable instanceof AccessDeniedException
                ? Message.of("run the command as root, or as the owner of the file")
                : make(file);
    }

    private static Message make(Path file) {
        return Message.of("on one node: ark cluster key {}; then copy the file to all other nodes", file);
    }
}
