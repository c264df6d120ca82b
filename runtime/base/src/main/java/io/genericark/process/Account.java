package io.genericark.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * A user of this machine, for running programs as that user.
 *
 * @param name the user name
 * @param uid the user id
 * @param gid the id of the user's primary group
 * @param home the home directory
 */
public record Account(String name, long uid, long gid, String home) {

    private static final Path PASSWD = Path.of("/etc/passwd");
    private static final long PATIENCE_SECONDS = 5;

    /** What Java reports for a user who has no entry in the user database. */
    private static final String UNKNOWN = "?";

    /**
     * Finds a user in {@code /etc/passwd}, then in the machine's other user databases (getent). Blocks for a few seconds at
     * most.
     *
     * @param name such as {@code postgres}
     * @return empty when this machine has no such user
     * @throws InterruptedException when the action was stopped
     */
    public static Optional<Account> find(String name) throws InterruptedException {
        if (!name.matches("[A-Za-z0-9_][A-Za-z0-9_.@-]*")) {
            return Optional.empty();
        }
        try (var lines = Files.lines(PASSWD)) {
            Optional<Account> local = lines.filter(line -> line.startsWith(name + ":"))
                    .findFirst()
                    .flatMap(Account::ofLine);
            return local.isPresent() ? local : byGetent(name);
        } catch (IOException e) {
            return byGetent(name);
        }
    }

    /** The user id of this process. */
    public static long ownUid() {
        try {
            return ((Number) Files.getAttribute(Path.of("/proc/self"), "unix:uid")).longValue();
        } catch (IOException e) {
            throw new IllegalStateException("cannot read /proc/self to find the user of this process: " + e, e);
        }
    }

    private static Optional<Account> byGetent(String name) throws InterruptedException {
        try {
            return CommandRun.of(List.of("getent", "passwd", name), Duration.ofSeconds(PATIENCE_SECONDS))
                    .answer()
                    .map(String::strip)
                    .flatMap(Account::ofLine);
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Source: passwd(5). */
    private static Optional<Account> ofLine(String line) {
        String[] fields = line.split(":", -1);
        return fields.length < 6
                ? Optional.empty()
                : Optional.of(new Account(fields[0], Long.parseLong(fields[2]), Long.parseLong(fields[3]), fields[5]));
    }

    /** Whether this process already runs as this user. */
    boolean isOurs() {
        return uid == ownUid();
    }

    /** The command prefix that runs a program as this user, with the user's groups. */
    public List<String> prefix() {
        return isOurs()
                ? List.of()
                : List.of(
                        "setpriv", "--reuid", Long.toString(uid), "--regid", Long.toString(gid), "--init-groups", "--");
    }

    /** Adds the variables of a login of this process's user, where they are missing. systemd sets none of them for a system service. */
    public static void addOwnLoginVariables(Map<String, String> environment) {
        String name = Objects.requireNonNullElse(System.getProperty("user.name"), UNKNOWN);
        String home = Objects.requireNonNullElse(System.getProperty("user.home"), UNKNOWN);
        if (!Platform.isWindows() && !name.equals(UNKNOWN) && !home.equals(UNKNOWN)) {
            loginVariables(name, home).forEach(environment::putIfAbsent);
        }
    }

    /** The variables that a login sets. */
    public Map<String, String> environment() {
        return loginVariables(name, home);
    }

    private static Map<String, String> loginVariables(String name, String home) {
        return Map.of("HOME", home, "USER", name, "LOGNAME", name);
    }
}
