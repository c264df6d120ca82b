package io.genericark.kithost.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import io.genericark.api.Ability;
import io.genericark.api.DataCheck;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import io.genericark.api.NodeCheck;
import io.genericark.api.Plannable;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.Guess;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.child.ExecRequest;
import io.genericark.kithost.child.ScriptFault;
import io.genericark.kithost.lifekeeper.LifeKeeperCommands;
import io.genericark.kithost.lifekeeper.LifeKeeperPaths;
import io.genericark.kithost.supervision.Declaration;
import io.genericark.process.FileAccess;
import io.genericark.process.Platform;
import io.genericark.process.Processes;
import io.genericark.text.HoconFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * A kit of executables: a directory with {@code restore}, {@code remove} and optionally {@code quickCheck}, {@code recover}
 * and {@code letgo}, or one file that gets the action as its first argument (see {@link Verbs}). They are called with {@code -t TAG -i ID},
 * {@code ARK_*} variables and {@link LifeKeeperCommands}. Exit code 0 means success; otherwise the last lines of standard
 * error are the reason. On Windows each file has an ending, such as {@code .cmd}.
 *
 * <p>Thread-safe; blocks as its scripts do.
 */
public final class ExecutableKit extends ScriptKit implements Plannable, Preflight {

    private static final Config INFO = ConfigFactory.parseString(
            "parameters { info { help = \"the info string of a LifeKeeper resource: field 6 of ins_list\" } }");

    private static final FileAccess FILES = FileAccess.CURRENT;
    private static final String ENDING = Pattern.quote(FILES.scriptEnding());
    private static final Pattern ONE_FILE = Pattern.compile("[^.]+(" + ENDING + ")?");
    private static final int UNIMPLEMENTED = 3;

    /** Follows the path of an empty file. */
    static final String IS_EMPTY = "is empty, so each action succeeds without doing anything."
            + " Next: copy the script again; or if it is a placeholder, write #!/bin/sh into it";

    /** The exit code of an init script's {@code status} that cannot tell. */
    private static final int STATUS_UNKNOWN = 4;

    /** Its exit codes for a dead service whose pid file or lock file is left. Source: LSB, Init Script Actions. */
    private static final Set<Integer> STATUS_DEAD = Set.of(1, 2);

    private enum Form {
        DIRECTORY,
        ONE_FILE
    }

    private final Form form;
    private final Path location;
    private final Verbs verbs;
    private final boolean isEmptyFile;
    private final MainProcesses mainProcesses = new MainProcesses();

    private ExecutableKit(
            KitDescriptor descriptor,
            Set<Ability> abilities,
            Declaration declaration,
            Path location,
            Form form,
            Verbs verbs,
            Children children,
            Config config) {
        super(
                descriptor,
                abilities,
                declaration,
                form == Form.DIRECTORY ? location : location.resolveSibling("."),
                children,
                ScriptDescription.remote(config));

        this.form = form;
        this.verbs = verbs;
        this.location = location;
        this.isEmptyFile = form == Form.ONE_FILE && location.toFile().length() == 0;
    }

    /** Whether a directory contains any file of such a kit. */
    public static boolean looksLikeOne(Path directory) {
        return !KitAction.ofScript(action -> Files.exists(FILES.program(directory, action.word())))
                .isEmpty();
    }

    /**
     * Creates a kit from a directory.
     *
     * @throws IllegalArgumentException when something is missing or wrong
     */
    public static ExecutableKit load(Path given, Children children) {
        Path directory = given.toAbsolutePath().normalize();
        Config config = withInfo(directory.resolve("kit.conf"));
        KitDescriptor descriptor = ScriptDescription.read(String.valueOf(directory.getFileName()), config);
        Predicate<KitAction> has = action -> (action.script() != KitAction.Script.IF_EXECUTABLE
                        || isProgram(FILES.program(directory, action.word())))
                && has(directory, action.word());
        Declaration declaration = ScriptDescription.declaration(config, has);
        Set<Ability> abilities = abilities(declaration.type(), has);
        requireInterpreter(FILES.program(directory, "letgo"));
        return new ExecutableKit(
                descriptor,
                ScriptDescription.abilities(config, abilities),
                declaration,
                directory,
                Form.DIRECTORY,
                Verbs.NONE,
                children,
                config);
    }

    /** Whether a file is such a kit by itself: it is executable, and has no extension or that of a shell script. */
    public static boolean isOne(Path file) {
        return isProgram(file)
                && ONE_FILE.matcher(String.valueOf(file.getFileName())).matches();
    }

    static boolean hasProgram(Path directory, String name) {
        return FILES.isExecutable(FILES.program(directory, name));
    }

    private static boolean isProgram(Path file) {
        return Files.isRegularFile(file) && FILES.isExecutable(file);
    }

    /**
     * Creates a kit from one file, which gets the action as its first argument.
     *
     * @throws IllegalArgumentException when its {@code NAME.conf} is wrong
     */
    public static ExecutableKit loadFile(Path given, Children children) {
        Path file = given.toAbsolutePath().normalize();
        requireInterpreter(file);
        Config config = config(description(file));
        Verbs verbs = Verbs.of(file, config);
        Predicate<KitAction> has = action ->
                action.script() == KitAction.Script.ANY_FORM && verbs.of(action).isPresent();
        Declaration declaration = ScriptDescription.declaration(config, has);
        return new ExecutableKit(
                ScriptDescription.read(name(file), config, Verbs.KEY),
                withStandbyCheck(verbs, ScriptDescription.abilities(config, abilities(declaration.type(), has))),
                declaration,
                file,
                Form.ONE_FILE,
                verbs,
                children,
                config);
    }

    /** The {@code status} of an init script also finds a copy that was started on a standby, unless it says that of any node. */
    private static Set<Ability> withStandbyCheck(Verbs verbs, Set<Ability> abilities) {
        Set<Ability> all = new HashSet<>(abilities);
        if (hasStatus(verbs)
                && Collections.disjoint(
                        all, Set.of(Ability.NO_CHECK_AFTER_REMOVE, Ability.ADDRESS, Ability.EXTERNAL))) {
            all.add(Ability.STANDBY_CHECK);
        }
        return all;
    }

    private static boolean hasStatus(Verbs verbs) {
        return verbs.isInitScript() && verbs.of(KitAction.QUICK_CHECK).isPresent();
    }

    @Override
    public boolean isStandbyCheck() {
        return hasStatus(verbs);
    }

    /** The description of a kit of one file; need not exist. */
    static Path description(Path file) {
        return file.resolveSibling(name(file) + ".conf");
    }

    private static String name(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst(ENDING + "$", "");
    }

    private static Config config(Path file) {
        try {
            Config config = Files.exists(file) ? HoconFile.parse(file).resolve() : ConfigFactory.empty();
            if (config.hasPath("needs")) {
                throw new IllegalArgumentException(
                        file + ": needs has no effect on executables, which can do whatever the runtime's user can;"
                                + " delete it, or write the kit in JavaScript or Python");
            }
            if (config.hasPath("python")) {
                throw new IllegalArgumentException(file
                        + ": python has no effect on executables, whose first line names their interpreter; delete it");
            }
            return config;
        } catch (IOException | ConfigException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** A LifeKeeper script has no description, and gets its parameters in one string. It keeps that if it only declares how it runs and stops. */
    private static Config withInfo(Path file) {
        Config config = config(file);
        boolean isBare = config.hasPath("type")
                && config.root().keySet().stream()
                        .allMatch(key -> Set.of("checkAfterRemove", "type").contains(key)
                                || ScriptDescription.DAEMON_KEYS.contains(key));
        return !Files.exists(file) || isBare ? config.withFallback(INFO) : config;
    }

    private static boolean has(Path directory, String name) {
        Path file = FILES.program(directory, name);
        if (Files.exists(file) && !FILES.isExecutable(file)) {
            throw new IllegalArgumentException(name + " is not executable; run " + FILES.howToMakeExecutable(file));
        }
        requireInterpreter(file);
        return Files.exists(file);
    }

    /** Refuses an existing file that no machine could start. */
    private static void requireInterpreter(Path file) {
        ScriptFault.beforeStart(file).ifPresent(fault -> {
            throw new IllegalArgumentException(fault.why() + ". Next: " + fault.next());
        });
    }

    @Override
    void requireStartable(KitAction action, KitContext ctx) throws KitException {
        Map<String, String> variables = new HashMap<>();
        ctx.parameters().asTexts().forEach((name, text) -> variables.put(ActionProcesses.variable(name), text));
        try {
            for (KitAction needed : List.of(action, KitAction.REMOVE)) {
                if (declaration().has(needed)) {
                    Processes.CURRENT.requirePassable(argv(needed, ctx), variables);
                }
            }
        } catch (IOException e) {
            throw new ScriptFault(
                            String.valueOf(e.getMessage()),
                            "choose another id, or a shorter parameter",
                            Optional.empty())
                    .exception(action);
        }
    }

    @Override
    void announce(KitContext ctx) {
        registerReleaseStep(ctx);
    }

    /** Whether the release step that it registers is its remove, as it is or as the {@code stop} of an init script. */
    public boolean isReleasedByRemove() {
        return hasReleaseStep() && !hasProgram(location, "letgo");
    }

    /** Whether it registers one. The guard runs the remove of a managed kit directly, which needs no Java process. */
    public boolean hasReleaseStep() {
        return hasProgram(location, "letgo")
                || (declaration().type() == ServiceType.MANAGED && declaration().has(KitAction.REMOVE));
    }

    /** Registers {@code letgo}, the {@code stop} of an init script, or {@code remove}. Each runs the files of this version of the kit. */
    public void registerReleaseStep(KitContext ctx) {
        Path step = FILES.program(location, "letgo");
        if (FILES.isExecutable(step)) {
            List<String> argv = List.of(step.toString(), "-t", ctx.tag(), "-i", ctx.id());
            ctx.letGo(
                    isDeclared() && ctx instanceof HostContext host
                            ? ProgramAsReleaseStep.of(argv, host)
                            : new LetGoStep(argv));
        } else if (hasReleaseStep() && ctx instanceof HostContext host) {
            ctx.letGo(
                    hasStatus(verbs) && !Platform.isWindows()
                            ? InitScriptRelease.step(location, host)
                            : ProgramAsReleaseStep.of(argv(KitAction.REMOVE, ctx), host));
        }
    }

    @Override
    void act(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        if (isEmptyFile && action == KitAction.RESTORE) {
            ctx.warn(location + " " + IS_EMPTY);
        }
        ChildResult result = run(action, ctx, processes);
        if (verbs.isInitScript() && result.ending() == ChildResult.Ending.EXITED && !result.succeeded()) {
            reportFailure(action, ctx, describe(action, result)); // many fail to start what already runs
        } else {
            output(action, result);
        }
    }

    /** The default of {@code verbs}, for a single script that does not declare them. */
    public Optional<Guess> guess() {
        return verbs.guess();
    }

    static boolean isEmptyFile(RecoveryKit kit) {
        return kit instanceof ExecutableKit executable && executable.isEmptyFile;
    }

    /** Whether a script was replaced by an empty file. That is damage, whereas a file that was always empty is a placeholder. */
    static boolean isTruncated(RecoveryKit before, RecoveryKit now) {
        return isEmptyFile(now) && !isEmptyFile(before);
    }

    Verbs verbs() {
        return verbs;
    }

    @Override
    JsonNode value(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        return ReplicaAnswers.printed(action, output(action, ctx, processes));
    }

    /** What a successful run has printed. */
    private String output(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        return output(action, run(action, ctx, processes));
    }

    private String output(KitAction action, ChildResult result) throws KitException {
        if (!result.succeeded()) {
            KitException.Kind kind = result.ending() == ChildResult.Ending.EXITED
                    ? KitException.Kind.BROKEN
                    : KitException.Kind.INDETERMINATE;
            throw new KitException(kind, action.word() + " failed", describe(action, result), "");
        }
        return result.out();
    }

    @Override
    public Plan plan(KitContext ctx) throws KitException {
        return run(KitAction.PLAN, ctx, processes -> PrintedAnswers.plan(output(KitAction.PLAN, ctx, processes)));
    }

    @Override
    public List<Finding> preflight(KitContext ctx) throws KitException {
        ChildResult result = run(KitAction.PREFLIGHT, ctx, processes -> run(KitAction.PREFLIGHT, ctx, processes));
        List<Finding> printed = PrintedAnswers.findings(result.out());
        if (result.ending() == ChildResult.Ending.EXITED && !result.isUnanswered() && !printed.isEmpty()) {
            return printed;
        }
        return result.succeeded()
                ? List.of(new Finding(Severity.OK, "preflight", "found no problem", ""))
                : findings(KitAction.PREFLIGHT, result);
    }

    @Override
    public List<DataCheck.Copy> dataCheck(KitContext ctx) throws KitException {
        return run(
                KitAction.DATA_CHECK,
                ctx,
                processes -> PrintedAnswers.copies(output(KitAction.DATA_CHECK, ctx, processes)));
    }

    @Override
    public List<String> comparedFiles(KitContext ctx) throws KitException {
        return run(
                KitAction.COMPARED_FILES,
                ctx,
                processes -> PrintedAnswers.paths(output(KitAction.COMPARED_FILES, ctx, processes)));
    }

    @Override
    public NodeCheck.Verdict nodeCheck(KitContext ctx) throws KitException {
        return run(
                KitAction.NODE_CHECK,
                ctx,
                processes -> NodeVerdicts.printed(output(KitAction.NODE_CHECK, ctx, processes)));
    }

    @Override
    List<Finding> findings(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        if (!verbs.isInitScript()) {
            return findings(action, run(action, ctx, processes));
        }
        return switch (health(KitAction.QUICK_CHECK, ctx, processes)) {
            case Health.Healthy _, Health.Drifted _ ->
                List.of(new Finding(
                        Severity.ERROR, "status of " + name(location) + " reports it running", "", location + " stop"));
            case Health.Failed _, Health.Stopped _ -> List.of();
            case Health.Unknown(String why) ->
                throw new KitException(KitException.Kind.INDETERMINATE, "status cannot tell", why, "");
            case Health.Unanswered(String why) ->
                throw new KitException(KitException.Kind.INDETERMINATE, "status did not end", why, "");
        };
    }

    @Override
    void shutDown(KitContext ctx, ActionProcesses processes) throws KitException {
        act(KitAction.FENCE, ctx, processes);
    }

    /** Exit code 1 means that there is a problem; standard error says what. */
    private List<Preflight.Finding> findings(KitAction action, ChildResult result) throws KitException {
        if (result.succeeded()) {
            return List.of();
        }
        if (result.ending() != ChildResult.Ending.EXITED || result.exitCode() != 1) {
            throw new KitException(
                    KitException.Kind.INDETERMINATE, action.word() + " failed", describe(action, result), "");
        }
        String[] said = result.lastErrors().split("(^|\\| |\\. )Next: ", 2);
        String what = said[0].isBlank() ? action.word() + " reports a problem" : said[0].strip();
        return List.of(new Preflight.Finding(Preflight.Severity.ERROR, what, "", said.length > 1 ? said[1] : ""));
    }

    @Override
    Health health(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        ChildResult result = run(action, ctx, processes);
        if (result.isUnanswered()) {
            return isCheckLocal()
                    ? Health.unanswered(describe(action, result))
                    : Health.unknown(describe(action, result));
        }
        if (result.ending() != ChildResult.Ending.EXITED || cannotTell(result.exitCode())) {
            return Health.unknown(describe(action, result));
        }
        if (verbs.isExitCode3Ambiguous() && result.succeeded()) {
            mainProcesses.remember(ctx.tag());
        } else if (verbs.isExitCode3Ambiguous()
                && result.exitCode() == UNIMPLEMENTED
                && mainProcesses.areIntact(ctx.tag())) {
            return Health.unknown(
                    describe(action, result) + ", but the service's processes run. " + adviceOnExitCode3());
        }
        if (declaration().type() == ServiceType.MANAGED && result.exitCode() == STOPPED) {
            return Health.stopped(describe(action, result));
        } else if (NOT_RUNNING.contains(result.exitCode())
                || (verbs.isInitScript() && STATUS_DEAD.contains(result.exitCode()))) {
            foundNoService(ctx);
        }
        return result.succeeded() ? healthy(result) : Health.failed(describe(action, result));
    }

    String adviceOnExitCode3() {
        return "Next: let quickCheck exit with 3 only if the service has failed, and add verbs = ark to "
                + description(location);
    }

    /**
     * Whether an exit code means that the check cannot tell. To a file that has a check, 3 means what it means to init
     * scripts and {@code systemctl}: the service is stopped.
     */
    private boolean cannotTell(int exitCode) {
        return verbs.isInitScript()
                ? exitCode == STATUS_UNKNOWN
                : form == Form.ONE_FILE && exitCode == UNIMPLEMENTED && !verbs.isCheckKnown();
    }

    /** A kit without {@code kit.conf} may be LifeKeeper's, whose output means nothing. */
    private Health healthy(ChildResult result) {
        String warning = PrintedAnswers.warning(result.out());
        return warning.isEmpty() || !Files.exists(location.resolve("kit.conf"))
                ? Health.healthy()
                : Health.healthy(warning);
    }

    private ChildResult run(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        try {
            ChildResult result = processes.runLogged(new ExecRequest(
                    argv(action, ctx),
                    ctx.timeLeft(),
                    Optional.empty(),
                    Optional.empty(),
                    LifeKeeperCommands.environment(ctx),
                    ctx.replication()
                            .map(replication -> Map.of("ARK_REPLICATION_SECRET", replication.secret()))
                            .orElse(Map.of()),
                    ""));
            Optional<KitException> unstarted =
                    LifeKeeperPaths.unstarted(ctx, action, program(action).toString(), result);
            if (unstarted.isPresent()) {
                throw unstarted.get();
            }
            Optional<ScriptFault> gone = ScriptFault.ofFile(program(action), result);
            if (gone.isPresent()) {
                throw gone.get().exception(action);
            }
            return result;
        } catch (InterruptedException e) {
            throw new KitException(KitException.Kind.INDETERMINATE, action.word(), "interrupted", "");
        } catch (UncheckedIOException e) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    action.word() + " did not run",
                    String.valueOf(e.getMessage()),
                    "check the file and its first line",
                    e);
        }
    }

    private List<String> argv(KitAction action, KitContext ctx) {
        List<String> argv = new ArrayList<>(List.of(program(action).toString()));
        if (form == Form.ONE_FILE) {
            argv.add(verbs.of(action).orElseThrow());
        }
        if (!verbs.isInitScript()) {
            argv.addAll(List.of("-t", ctx.tag(), "-i", ctx.id()));
        }
        return argv;
    }

    private Path program(KitAction action) {
        return form == Form.ONE_FILE ? location : FILES.program(location, action.word());
    }

    private String describe(KitAction action, ChildResult result) {
        return switch (result.ending()) {
            case EXITED -> action.word() + " ended with exit code " + result.exitCode() + said(result.lastErrors());
            case TIMED_OUT -> action.word() + " timed out" + said(result.lastErrors());
            case FLOODED -> action.word() + " wrote too much output" + said(result.lastErrors());
        };
    }

    private static String said(String text) {
        return text.isEmpty() ? "" : ": " + text;
    }
}
