package io.genericark.kithost.undeclared;

import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.FileWarning;
import io.genericark.kitclient.protocol.Guess;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kithost.jar.IamPolicy;
import io.genericark.text.SourceCode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Guesses that {@code checkAfterRemove} is false for a kit whose code moves a route or a record, or shares a server between resources: its
 * check can stay healthy after a remove. That is only the default, for kits that were written for earlier versions or for LifeKeeper.
 * Reads files.
 */
public final class UndeclaredKits {
    private static final Logger LOG = LoggerFactory.getLogger(UndeclaredKits.class);
    private static final Pattern SIGNS = Pattern.compile("(?i)(replace|create)[-_]?(transit[-_]?gateway[-_]?)?route\\b"
            + "|change[-_]?resource[-_]?record[-_]?sets|associate[-_]?address|assign[-_]?private[-_]?ip|nsupdate"
            + "|software/amazon/awssdk/services/(ec2|route53)|io/genericark/aws/"
            + "|(?<=[(,{])\\s*shared\\s*[=:]\\s*(?!false)\\w+");

    /** Matches a name that web applications also use for functions, so it counts only next to {@link #AWS}. */
    private static final Pattern AMBIGUOUS = Pattern.compile("(?i)create_?route");

    private static final Pattern AWS = Pattern.compile("(?i)aws|ec2|boto");
    private static final Pattern PROGRAM =
            Pattern.compile("(?i)letgo|.*\\.(sh|bash|py|pl|pm|rb|m?js|cmd|bat|ps1|exe|com)");
    private static final Pattern DOCUMENT = Pattern.compile("(?i)readme.*|kit\\.conf|.*\\.(md|txt|rst|html?|log)");

    private static final Pattern CHANGES_USER = Pattern.compile("setpriv\\b.*--re?uid|chpst\\b.*-u|\\bsetuidgid\\b");
    private static final Pattern SETS_HOME = Pattern.compile("\\bHOME\\b|--reset-env");

    private UndeclaredKits() {}

    /** Guesses for a Java kit from this jar whether its check works after a remove. */
    public static Optional<Guess> guess(RecoveryKit kit, String jar) {
        Class<?> type = kit.getClass();
        String next =
                "add Ability.NO_CHECK_AFTER_REMOVE to abilities(), or Ability.CHECK_AFTER_REMOVE if the check fails after a remove";
        if (!IamPolicy.of(kit).isEmpty()) {
            return Optional.of(new Guess(jar, 0, assumption("the kit has an IAM policy"), next));
        }
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            return sign(in == null ? "" : new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                    .map(sign -> new Guess(jar, 0, assumption(type.getName() + " has " + words(sign)), next));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Guesses from the file or directory of a script whether its check works after a remove. */
    public static Optional<Guess> guess(Path script) {
        String next =
                "set checkAfterRemove to false in the kit's description, or to true if the check fails after a remove";
        return code(script).entrySet().stream()
                .flatMap(file -> sign(file.getValue().statements())
                        .map(sign -> new Guess(
                                file.getKey().toString(),
                                file.getValue().line(sign.end()),
                                assumption("the code has " + words(sign)),
                                next))
                        .stream())
                .findFirst();
    }

    /** Lets {@code ark doctor} name the cause on the first node that is upgraded, before any start fails. */
    public static Optional<FileWarning> warningAboutHome(KitInfo script) {
        return ServiceType.declaredBy(script.abilities()) == ServiceType.UNDECLARED
                        && leavesHomeAlone(Path.of(script.source()))
                ? Optional.of(new FileWarning(
                        script.source(),
                        "runs a program as another user, but with the HOME of ark's user, where it may not find its files."
                                + " Next: set HOME on that line, or declare type = daemon and user"))
                : Optional.empty();
    }

    /** Whether a script runs a program as another user in a way that keeps {@code HOME}, and does not mention that variable. */
    static boolean leavesHomeAlone(Path script) {
        var statements =
                code(script).values().stream().map(SourceCode::statements).toList();
        return statements.stream().anyMatch(CHANGES_USER.asPredicate())
                && statements.stream().noneMatch(SETS_HOME.asPredicate());
    }

    private static String assumption(String why) {
        return "checkAfterRemove = false is assumed, because " + why;
    }

    private static String words(MatchResult sign) {
        return sign.group().strip().replaceAll("\\s+", " ");
    }

    private static Optional<MatchResult> sign(String code) {
        return SIGNS.matcher(code)
                .results()
                .filter(sign -> !AMBIGUOUS.matcher(sign.group()).matches()
                        || AWS.matcher(code).find())
                .findFirst();
    }

    /** The programs of a kit, and the files that those name, which they may source. */
    private static Map<Path, SourceCode> code(Path script) {
        Map<Path, SourceCode> code = new TreeMap<>();
        try {
            List<Path> files = files(script);
            for (Path file : files) {
                if (file.equals(script) || isProgram(file)) {
                    code.put(file, SourceCode.read(file));
                }
            }
            List<SourceCode> programs = List.copyOf(code.values());
            for (Path file : files) {
                if (!code.containsKey(file)
                        && programs.stream()
                                .anyMatch(program -> program.statements().contains(name(file)))) {
                    code.put(file, SourceCode.read(file));
                }
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.warn(
                    "{} cannot be read completely, so only a part decides the default of checkAfterRemove: {}",
                    script,
                    e.toString());
        }
        return code;
    }

    private static List<Path> files(Path script) throws IOException {
        if (!Files.isDirectory(script)) {
            return List.of(script);
        }
        Path real = script.toRealPath();
        try (Stream<Path> files = Files.walk(real, 2)) {
            return files.filter(file -> Files.isRegularFile(file)
                            && !DOCUMENT.matcher(name(file)).matches())
                    .map(file -> script.resolve(real.relativize(file)))
                    .toList();
        }
    }

    private static boolean isProgram(Path file) throws IOException {
        if (PROGRAM.matcher(name(file)).matches()
                || KitAction.FUNCTIONS.stream().anyMatch(action -> action.word().equals(name(file)))) {
            return true;
        }
        if (!Files.isExecutable(file)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(file)) { // a copy from a Windows share makes every file executable
            String head = new String(in.readNBytes(4), StandardCharsets.ISO_8859_1);
            return head.startsWith("#!") || head.endsWith("ELF");
        }
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName());
    }
}
