package io.genericark.kithost.child;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.Surroundings;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.process.Account;
import io.genericark.process.Platform;
import io.genericark.text.Passwords;
import java.io.File;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The {@link Surroundings} of one resource, with its parameters filled in. A start {@linkplain #requireFiles requires} the directory and the
 * file of variables. Any other action does without them, so that a service can be checked and stopped when its disk is gone.
 *
 * <p>Immutable; reads those files.
 */
public final class ProgramSetup {
    public static final ProgramSetup NONE = new ProgramSetup(Surroundings.NONE, Map.of(), new Masking());

    private static final Pattern RUN_DIRECTORY = Pattern.compile("(?!ark$)\\w[\\w.@-]*");
    private static final Pattern LIMIT = Pattern.compile("(\\d{1,10}|infinity)(:(\\d{1,10}|infinity))?");

    /** Like systemd, it takes the nearest limit that it may set. In a container, even root may not raise the hard one. */
    private static final String SET_LIMIT = """
            set -- "$(/bin/cat /proc/sys/fs/nr_open)" "$@"
            { ulimit -n $(($3 < $1 ? $3 : $1)) || ulimit -n "$(ulimit -Hn)"; ulimit -Sn "$2"; } 2>/dev/null
            shift 3; exec "$@"\
            """;

    private static final Pattern SIZE = Pattern.compile("([1-9]\\d{0,5})([KMGT])");
    private static final int LARGEST_FILE = 256 << 10;
    private static final int SHORTEST_PASSWORD = 4;
    private static final String CARRIER = "ARK_VARIABLE_";

    private final Surroundings filled;
    private final Map<String, String> variables;
    private final Masking masking;

    /** The context of an action. */
    public interface Source {
        ProgramSetup setup();
    }

    private ProgramSetup(Surroundings filled, Map<String, String> variables, Masking masking) {
        this.filled = filled;
        this.variables = variables;
        this.masking = masking;
    }

    public static ProgramSetup of(KitContext ctx) {
        return ctx instanceof Source source ? source.setup() : NONE;
    }

    /**
     * @param masking gets the passwords among the variables
     * @throws KitException if a value is wrong
     */
    public static ProgramSetup of(Surroundings declared, Map<String, String> parameters, Masking masking)
            throws KitException {
        if (declared.equals(Surroundings.NONE)) {
            return NONE;
        }
        var filled = new Surroundings(
                Placeholders.fill(declared.workingDirectory(), parameters),
                List.of(),
                Placeholders.fill(declared.environmentFile(), parameters),
                Placeholders.fill(declared.runtimeDirectory(), parameters),
                Placeholders.fill(declared.limitNofile(), parameters),
                Placeholders.fill(declared.memoryMax(), parameters),
                Placeholders.fill(declared.beforeStartAsRoot(), parameters).isBlank()
                        ? ""
                        : Placeholders.asVariables(declared.beforeStartAsRoot()));
        requireValid(filled);
        var setup = new ProgramSetup(filled, assigned(declared.environment(), parameters), masking);
        var _ = setup.variables(); // a running daemon may print their passwords
        return setup;
    }

    private static void requireValid(Surroundings filled) throws KitException {
        require(
                "workingDirectory",
                filled.workingDirectory(),
                isAbsolute(filled.workingDirectory()),
                "an absolute path");
        String file = filled.environmentFile();
        require("environmentFile", file, isAbsolute(file.replaceFirst("^-", "")), "an absolute path");
        String run = filled.runtimeDirectory();
        require("runtimeDirectory", run, RUN_DIRECTORY.matcher(run).matches(), "a name of its own, without /run/");
        String limit = filled.limitNofile();
        require("limitNofile", limit, LIMIT.matcher(limit).matches(), "a number, infinity, or SOFT:HARD");
        require(
                "memoryMax",
                filled.memoryMax(),
                SIZE.matcher(filled.memoryMax()).matches(),
                "a size such as 512M or 2G");
        if (Platform.isWindows() && !(run + limit + filled.memoryMax() + filled.beforeStartAsRoot()).isEmpty()) {
            throw denied(
                    "runtimeDirectory, limitNofile, memoryMax and beforeStartAsRoot cannot be used",
                    "they are not supported on Windows",
                    "delete them");
        }
    }

    private static boolean isAbsolute(String path) {
        return new File(path).isAbsolute();
    }

    private static void require(String key, String value, boolean isValid, String wanted) throws KitException {
        if (!value.isEmpty() && !isValid) {
            throw denied(
                    key + " cannot be '" + value + "'", "it must be " + wanted, "correct the kit or its parameter");
        }
    }

    private static KitException denied(String what, String why, String next) {
        return new KitException(KitException.Kind.DENIED, what, why, next);
    }

    /** An entry that is no assignment, such as a lone placeholder, holds any number of them. */
    private static Map<String, String> assigned(List<String> entries, Map<String, String> parameters)
            throws KitException {
        var variables = new LinkedHashMap<String, String>();
        for (String entry : entries) {
            String text = Placeholders.fill(entry, parameters);
            for (String word :
                    Assignments.ASSIGNMENT.matcher(entry).matches() ? List.of(text) : Assignments.words(text)) {
                Matcher assignment = Assignments.ASSIGNMENT.matcher(word);
                if (!assignment.matches()) { // the word may be a part of a secret
                    throw denied(
                            "environment is wrong after " + variables.size() + " variables",
                            "each must be NAME=VALUE, and a name has letters, digits and _",
                            "correct it; write a value with spaces as NAME=\"two words\"");
                }
                variables.put(String.valueOf(assignment.group(1)), String.valueOf(assignment.group(2)));
            }
        }
        return variables;
    }

    /** Fails if the working directory or the file of variables cannot be used. */
    public void requireFiles() throws KitException {
        if (!filled.workingDirectory().isEmpty() && directory().isEmpty()) {
            throw denied(
                    "cannot run a program in " + filled.workingDirectory(),
                    "there is no such directory",
                    "create it, or let the resource depend on its file system");
        }
        try {
            var _ = ofFile();
        } catch (IOException e) {
            throw denied(
                    "cannot read the file of variables",
                    String.valueOf(e.getMessage()),
                    "create it on this node; if it may be missing, write - before its path");
        }
    }

    private Map<String, String> ofFile() throws IOException {
        String name = filled.environmentFile().replaceFirst("^-", "");
        if (name.isEmpty() || (filled.environmentFile().startsWith("-") && Files.notExists(Path.of(name)))) {
            return Map.of();
        } else if (!Files.isRegularFile(Path.of(name))) { // a pipe would block
            throw new IOException("there is no file " + name);
        }
        try (var in = new FileInputStream(name)) {
            byte[] bytes = in.readNBytes(LARGEST_FILE + 1);
            if (bytes.length > LARGEST_FILE) {
                throw new IOException(name + " is larger than 256 KiB");
            }
            return Assignments.ofFile(new String(bytes, StandardCharsets.UTF_8));
        }
    }

    /** Empty unless one is declared, and exists. */
    public Optional<Path> directory() {
        return declared(filled.workingDirectory()).map(Path::of).filter(Files::isDirectory);
    }

    /** Those that the kit declares. Those of ark are not among them, because it finds the processes by them. */
    public Map<String, String> variables() {
        var all = new LinkedHashMap<>(variables);
        try {
            all.putAll(ofFile());
        } catch (IOException onlyAStartNeedsIt) {
            // see requireFiles
        }
        all.keySet().removeIf(name -> name.startsWith("ARK_"));
        all.forEach((name, value) -> {
            if (Passwords.isPassword(name) && value.length() >= SHORTEST_PASSWORD) {
                masking.add(value);
            }
        });
        return all;
    }

    public Optional<Path> runtimeDirectory() {
        return declared(filled.runtimeDirectory()).map(Path.of("/run")::resolve);
    }

    public OptionalLong memoryMaxBytes() {
        Matcher size = SIZE.matcher(filled.memoryMax());
        return size.matches()
                ? OptionalLong.of(Long.parseLong(String.valueOf(size.group(1)))
                        << (10 * ("KMGT".indexOf(String.valueOf(size.group(2))) + 1)))
                : OptionalLong.empty();
    }

    /** The step as root. It gets none of the declared variables, because the daemon's user may own their file. */
    public Optional<ExecRequest> stepAsRoot(KitContext ctx) {
        return declared(filled.beforeStartAsRoot())
                .map(line -> new ExecRequest(
                        List.of("/bin/sh", "-c", line),
                        ctx.timeLeft(),
                        Optional.empty(),
                        Optional.empty(),
                        runtimeVariable(),
                        Map.of(),
                        ""));
    }

    private Map<String, String> runtimeVariable() {
        return runtimeDirectory()
                .map(directory -> Map.of("RUNTIME_DIRECTORY", directory.toString()))
                .orElse(Map.of());
    }

    private static Optional<String> declared(String value) {
        return Optional.of(value).filter(text -> !text.isEmpty());
    }

    /** A program with everything that runs before it, and the variables to add for that. */
    record Wrapped(List<String> argv, Map<String, String> environment) {}

    /**
     * The declared variables travel under other names until the program has become its user. Otherwise {@code LD_PRELOAD} or {@code PATH}
     * in a file of that user would run code as root.
     *
     * @param own the variables that the kit gives this one program, which override the declared ones
     */
    Wrapped wrap(List<String> program, Optional<Account> user, Set<String> own) {
        var declared = variables();
        declared.keySet().removeAll(own);
        var argv = new ArrayList<String>();
        declared(filled.limitNofile()).ifPresent(limit -> argv.addAll(limited(limit)));
        user.map(Account::prefix).ifPresent(argv::addAll);
        var environment = new LinkedHashMap<>(runtimeVariable());
        if (Platform.isWindows()) {
            environment.putAll(declared);
        } else if (!declared.isEmpty()) {
            var script = new StringBuilder();
            declared.forEach((name, value) -> {
                environment.put(CARRIER + name, value);
                script.append("export %1$s=\"$%2$s%1$s\"; unset %2$s%1$s; ".formatted(name, CARRIER));
            });
            argv.addAll(List.of("/bin/sh", "-c", script + "exec \"$@\"", "ark"));
        }
        argv.addAll(program);
        return new Wrapped(argv, environment);
    }

    private static List<String> limited(String limit) {
        List<String> both =
                List.of(limit.replace("infinity", "" + Integer.MAX_VALUE).split(":", -1));
        // the shell would read a number with a leading zero as octal
        return List.of("/bin/sh", "-c", SET_LIMIT, "ark", both.getFirst(), "" + Long.parseLong(both.getLast()));
    }
}
