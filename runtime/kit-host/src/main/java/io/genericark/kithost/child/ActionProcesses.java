package io.genericark.kithost.child;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kithost.child.Keepers.Role;
import io.genericark.process.Account;
import io.genericark.process.FileAccess;
import io.genericark.process.MarkedProcesses;
import io.genericark.process.ProcessMarker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/**
 * The processes of one action of a script. Each gets the action's {@code ARK_*} variables, and all that remain can be found and
 * killed by the action's mark. Thread-safe.
 */
public final class ActionProcesses {

    private static final Duration END_WITHIN = Duration.ofSeconds(2);
    private static final Set<KitAction> ANSWER_BY_OUTPUT =
            Set.of(KitAction.PLAN, KitAction.PREFLIGHT, KitAction.DATA_CHECK, KitAction.POSITION, KitAction.LEAD);

    private final Children children;
    private final KitContext ctx;
    private final KitAction action;
    private final Path directory;
    private final ProcessMarker run;
    private final List<Daemon> daemons = new CopyOnWriteArrayList<>();
    private final AtomicInteger spawned = new AtomicInteger();

    /** The control groups of its programs; an empty element stands for those that have none. */
    private final Set<Optional<List<ProcessMarker>>> groups = new CopyOnWriteArraySet<>();

    /**
     * Starts no process yet.
     *
     * @param directory their working directory
     */
    public ActionProcesses(Children children, KitContext ctx, KitAction action, Path directory) {
        this.children = children;
        this.ctx = ctx;
        this.action = action;
        this.directory = directory;
        this.run = MarkedContext.of(ctx);
    }

    /**
     * Runs a program until it ends or the action times out.
     *
     * @throws InterruptedException when the action was stopped
     */
    public ChildResult run(ExecRequest request) throws InterruptedException {
        var command = command(asDeclaredUser(request), ctx.tag() + "." + action.word());
        return children.run(command, launcher(request, Role.HELPER), _ -> {});
    }

    /** Any program of a daemon's start may become the daemon, or leave it behind. */
    private Optional<Keepers> keepers(ExecRequest request) {
        return ctx instanceof Keepers.Source source && request.owner() == ExecRequest.Owner.RESOURCE
                ? source.keepers().filter(Keepers::canRun)
                : Optional.empty();
    }

    private Children.Launcher launcher(ExecRequest request, Role role) {
        var launcher = keepers(request).map(keepers -> keepers.launcher(role)).orElse(Children.Launcher.DIRECT);
        boolean isOtherUser = request.account().or(this::declaredUser).isPresent();
        return !isOtherUser || role == Role.SPAWNED_WITH_LOG
                ? launcher
                : (program, marks, output) -> launcher.start(program, marks, output.openToItsWriters());
    }

    /** Only root can reach the kit's directory, so the program starts in the root directory, as under systemd. */
    private ExecRequest asDeclaredUser(ExecRequest request) {
        return declaredUser()
                .filter(_ -> request.account().isEmpty())
                .map(user -> request.as(
                        user,
                        request.argv(),
                        ProgramSetup.of(ctx).directory().orElse(FileAccess.CURRENT.rootDirectory())))
                .orElse(request);
    }

    /**
     * The kit's own file is named from its directory, which the program enters while it is still root. To leave for a working directory,
     * it keeps that directory open.
     */
    private ExecRequest ownFileAsDeclaredUser(ExecRequest request) {
        List<String> argv = new ArrayList<>(request.argv());
        Optional<Path> working = ProgramSetup.of(ctx).directory();
        return declaredUser()
                .map(user -> {
                    argv.set(
                            0,
                            (working.isEmpty() ? "./" : "/dev/fd/9/")
                                    + Path.of(argv.getFirst()).getFileName());
                    working.ifPresent(path -> argv.addAll(
                            0, List.of("/bin/sh", "-c", "exec 9<. && cd \"$0\" && exec \"$@\"", path.toString())));
                    return request.as(user, argv, directory);
                })
                .orElse(request);
    }

    private Optional<Account> declaredUser() {
        return ctx instanceof MarkedContext marked ? marked.account() : Optional.empty();
    }

    /**
     * Runs the program that is the action itself, and logs what it prints. Standard output is left out where it is the answer.
     *
     * @throws InterruptedException when the action was stopped
     */
    public ChildResult runLogged(ExecRequest request) throws InterruptedException {
        var command = command(ownFileAsDeclaredUser(request), ctx.tag() + "." + action.word());
        return children.run(command, launcher(request, Role.ACTION), logUnlessFollowed(request, command));
    }

    private Consumer<ChildResult> logUnlessFollowed(ExecRequest request, Children.Command command) {
        return result -> {
            if (!tryFollowing(request, children.outputOf(command))) {
                log(request.argv(), result);
            }
        };
    }

    /** Without a keeper, a later kit-host could not mask the secrets that only this program was given. */
    private boolean tryFollowing(ExecRequest request, Output output) {
        return keepers(request).isPresent()
                || (action.leavesProcesses()
                        && request.secretEnvironment().isEmpty()
                        && ctx instanceof MarkedContext marked
                        && marked.tryFollowing(List.of(output.out(), output.err())));
    }

    private void log(List<String> argv, ChildResult result) {
        boolean isAnswer = ANSWER_BY_OUTPUT.contains(action) && !ctx.log().isTraceEnabled();
        children.printed()
                .log(ctx, action, String.join(" ", argv), (isAnswer ? "" : result.out() + "\n") + result.err());
    }

    /**
     * Starts a program that keeps running, and returns its process id. Unless it is a daemon, what it prints until the action ends is logged.
     *
     * @param logFile gets all its output instead
     * @throws InterruptedException when the action was stopped
     */
    public long spawn(ExecRequest request, Optional<Path> logFile) throws InterruptedException {
        String name = ctx.tag() + "." + action.word() + ".daemon" + spawned.incrementAndGet();
        Daemon daemon = children.spawn(
                command(asDeclaredUser(request), name),
                launcher(request, logFile.isEmpty() ? Role.SPAWNED : Role.SPAWNED_WITH_LOG),
                logFile);
        if (logFile.isEmpty() && tryFollowing(request, daemon.output())) {
            daemon.forgetSecrets();
            return daemon.process().pid();
        }
        daemons.add(daemon);
        if (request.owner() == ExecRequest.Owner.RESOURCE) {
            leftProcess(logFile.map(List::of)
                    .orElse(List.of(daemon.output().out(), daemon.output().err())));
        }
        return daemon.process().pid();
    }

    /**
     * Exchanges messages with a program until it ends or the action times out. Its standard error is logged.
     *
     * @throws InterruptedException when the action was stopped
     */
    public ChildResult converse(List<String> argv, Children.Conversation conversation) throws InterruptedException {
        String name =
                ctx.tag() + "." + action.word() + ".script"; // the script's own programs use the name without .script
        var request = ExecRequest.of(argv, ctx.timeLeft());
        var command = command(request, name);
        return children.converse(
                command, launcher(request, Role.CONVERSATION), conversation, logUnlessFollowed(request, command));
    }

    /** Skips the names of the programs that an earlier {@link ActionProcesses} of this action has spawned. */
    void continueAfter(int programs) {
        spawned.set(programs);
    }

    private Children.Command command(ExecRequest request, String outputName) {
        Duration left = ctx.timeLeft();
        Set<String> own = new HashSet<>(request.environment().keySet());
        own.addAll(request.secretEnvironment().keySet());
        var wrapped = ProgramSetup.of(ctx).wrap(request.argv(), request.account(), own);
        Map<String, String> environment = new HashMap<>(wrapped.environment());
        environment.putAll(environment(request));
        var command = new Children.Command(
                wrapped.argv(),
                request.directory().orElse(directory()),
                environment,
                secretEnvironment(request),
                request.input(),
                outputName,
                request.timeout().compareTo(left) < 0 ? request.timeout() : left);
        groups.add(Containment.marks(command));
        return command;
    }

    /** The working directory of programs that are given none. */
    public Path directory() {
        return ProgramSetup.of(ctx).directory().orElse(directory);
    }

    /** The work of an action. */
    public interface Body<T> {
        /** Runs it. */
        T perform(ActionProcesses processes) throws KitException;
    }

    /**
     * Runs the action, and kills the processes that it leaves behind unless it succeeded and they are the service.
     *
     * @throws KitException thrown by the body
     */
    public <T> T during(Body<T> body) throws KitException {
        children.escaped().spare(marks());
        boolean answered = false;
        try {
            T answer = body.perform(this);
            answered = true;
            return answer;
        } finally {
            daemons.forEach(daemon ->
                    children.printed().log(ctx, action, daemon.command().outputName(), daemon.printed()));
            if (!groups.isEmpty()) {
                endLeftovers(answered);
                MarkedProcesses.actionEnded(run);
            }
        }
    }

    private void endLeftovers(boolean answered) {
        if (answered && action.leavesProcesses()) {
            return;
        }
        if (answered && removeEmptyGroups()) {
            children.escaped().killLater(marks());
            return;
        }
        var killed = MarkedProcesses.killEach(List.of(marks()), END_WITHIN);
        if (killed.ended() > 0 && !answered) {
            leftProcess(List.of());
        }
    }

    private Set<ProcessMarker> marks() {
        return MarkedContext.ofAction(ctx.tag(), run);
    }

    /** The usual case, which needs no look at any other process. */
    private boolean removeEmptyGroups() {
        return groups.stream()
                .allMatch(group -> group.filter(children::removeGroupIfEmpty).isPresent());
    }

    private void leftProcess(List<Path> outputFiles) {
        if (ctx instanceof MarkedContext marked) {
            marked.leftProcess(outputFiles);
        }
    }

    private Map<String, String> secretEnvironment(ExecRequest request) {
        Map<String, String> environment = new HashMap<>(request.secretEnvironment());
        Map<String, String> texts = ctx.parameters().asTexts();
        MarkedContext.secretParameters(ctx)
                .keySet()
                .forEach(name -> environment.put(variable(name), texts.getOrDefault(name, "")));
        return environment;
    }

    /** The action's own variables come last, because its processes are found by them. */
    private Map<String, String> environment(ExecRequest request) {
        Map<String, String> environment = new HashMap<>();
        request.account().map(Account::environment).ifPresent(environment::putAll);
        environment.putAll(request.environment());
        ctx.parameters().asTexts().forEach((name, text) -> environment.put(variable(name), text));
        MarkedContext.secretParameters(ctx).keySet().forEach(name -> environment.remove(variable(name)));
        environment.putAll(ClusterVariables.of(ctx));
        environment.put("ARK_ID", ctx.id());
        environment.put("ARK_ACTION", action.word());
        environment.put("ARK_NODE", ctx.node());
        environment.put("ARK_EPOCH", Long.toString(ctx.epoch()));
        environment.put(
                "ARK_LONGEST_CALL_MILLIS", Long.toString(ctx.longestCall().toMillis()));
        environment.put("ARK_DEADLINE_MILLIS", Long.toString(ctx.timeLeft().toMillis()));
        if (request.owner() == ExecRequest.Owner.RESOURCE) {
            environment.put("ARK_TAG", ctx.tag());
            run.putInto(environment);
        } else {
            MarkedContext.sharedMark(ctx.tag()).putInto(environment);
        }
        return environment;
    }

    /** The variable in which programs get a parameter. */
    public static String variable(String parameter) {
        return "ARK_PARAM_" + parameter.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
