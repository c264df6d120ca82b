package io.genericark.kithost.host;

import io.genericark.api.RecoveryKit;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Recognises kits that may move a route or a record, or share a server between resources, but do not declare it: those written for earlier
 * versions, or for LifeKeeper. Their check can stay healthy after a remove, so it must not fail that remove. Reads files.
 */
final class UndeclaredKits {
    private static final int LONGEST_READ = 1024 * 1024;
    private static final Pattern SIGNS = Pattern.compile("(?i)(replace|create)[-_]?(transit[-_]?gateway[-_]?)?route\\b"
            + "|change[-_]?resource[-_]?record[-_]?sets|associate[-_]?address|assign[-_]?private[-_]?ip|nsupdate"
            + "|software/amazon/awssdk/services/(ec2|route53)|io/genericark/aws/"
            + "|[(,{]\\s*shared\\s*[=:]\\s*(?!false)\\w");

    private UndeclaredKits() {}

    /** For a kit in Java. */
    static boolean mayStayHealthy(RecoveryKit kit) {
        Class<?> type = kit.getClass();
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return !Catalogue.IamPolicy.of(kit).isEmpty() || (in != null && hasSigns(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** For the file or directory of a script. */
    static boolean mayStayHealthy(Path script) {
        try (Stream<Path> files = Files.walk(script.toRealPath(), 2)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                try (InputStream in = Files.newInputStream(file)) {
                    if (hasSigns(in)) {
                        return true;
                    }
                }
            }
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean hasSigns(InputStream in) throws IOException {
        return SIGNS.matcher(new String(in.readNBytes(LONGEST_READ), StandardCharsets.ISO_8859_1))
                .find();
    }
}
