package io.genericark.kithost.script;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import io.genericark.api.Ability;
import io.genericark.api.DataCheck;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.NodeCheck;
import io.genericark.api.Ownership;
import io.genericark.api.ParameterSpec;
import io.genericark.api.Plannable;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.Warmable;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kithost.calls.HasNeeds;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.calls.HostFunctions;
import io.genericark.kithost.calls.Needs;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.script.ReturnedValues.Report;
import io.genericark.kithost.supervision.Declaration;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A kit that is a file with the functions {@code restore}, {@code remove} and optionally {@code quickCheck} and
 * {@code recover}, which get {@code ctx}. Throwing means failure; the thrown object may have a {@code kind}.
 * {@link ReturnedValues} says what a returned value means. A check that throws is unknown, unless the
 * error shows that the service refused a connection or did not answer.
 *
 * <p>Thread-safe; blocks as its script does.
 */
public final class FunctionKit extends ScriptKit implements Plannable, Preflight, HasNeeds, Warmable {

    private static final JsonMapper JSON = JsonMapper.shared();

    private final ScriptFile file;
    private final Needs needs;

    private FunctionKit(
            ScriptFile file,
            Path directory,
            Children children,
            KitDescriptor descriptor,
            Set<Ability> abilities,
            Declaration declaration,
            Needs needs,
            boolean remote) {
        super(descriptor, abilities, declaration, directory, children, remote);
        this.file = file;
        this.needs = needs;
    }

    /**
     * Creates a kit from a file.
     *
     * @param name the file's name without extension
     * @param directory the working directory of its processes
     * @return empty when the file has neither a kit object nor one of the functions: other files may import it
     * @throws Undecided when loading it timed out
     * @throws IllegalArgumentException when something is missing or wrong
     */
    static Optional<RecoveryKit> load(ScriptFile file, String name, Path directory, Children children) {
        JsonNode description = describe(file);
        List<String> functions = description
                .path("functions")
                .valueStream()
                .map(JsonNode::asString)
                .toList();
        JsonNode kit = description.path("kit");
        if (KitAction.ofScript(action -> functions.contains(action.word())).isEmpty() && kit.isMissingNode()) {
            return Optional.empty();
        }
        Config config = kit.isObject() ? description(kit) : ConfigFactory.empty();
        Predicate<KitAction> has = action -> functions.contains(action.word());
        Declaration declaration = ScriptDescription.declaration(config, has);
        Set<Ability> abilities;
        try {
            abilities = abilities(declaration.type(), has);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    e.getMessage() + ". Next: define each as a function of ctx, and in a module export it;"
                            + " or to run the file as a program, remove the extension from its name",
                    e);
        }
        if (kit.has("python")
                && !(file instanceof SystemPythonFile
                        && kit.path("python").asString("").equals("system"))) {
            throw new IllegalArgumentException(
                    "python is for files in Python, and is read before the file runs; write exactly"
                            + " 'python': 'system' in the kit's own file, or delete it");
        }

        return Optional.of(new FunctionKit(
                file,
                directory,
                children,
                ScriptDescription.read(name, config),
                ScriptDescription.abilities(config, abilities),
                declaration,
                ScriptDescription.needs(config),
                ScriptDescription.remote(config)));
    }

    /** Not parsed as text, because errors would then name a line of that text. */
    private static Config description(JsonNode kit) {
        Map<String, Object> members =
                JsonMapper.shared().convertValue(kit, new TypeReference<Map<String, Object>>() {});
        return ConfigValueFactory.fromMap(members, "the kit object").toConfig();
    }

    private static JsonNode describe(ScriptFile file) {
        try {
            return JSON.readTree(file.describe()).path("value");
        } catch (KitException e) {
            String why = "the file cannot be loaded: " + e.getMessage();
            throw switch (e.kind()) {
                case TRANSIENT, INDETERMINATE -> new LoadTimeoutException(why, e);
                case DENIED, BROKEN, NOT_STARTED -> new IllegalArgumentException(why, e);
            };
        }
    }

    @Override
    void act(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        HostFunctions host = new HostFunctions(ctx, processes, needs);
        JsonNode answer;
        try {
            answer = answer(action, ctx, processes, host);
        } catch (KitException e) {
            throw hasStartedNothing(action, ctx, host) && e.kind() == KitException.Kind.BROKEN
                    ? new KitException(KitException.Kind.NOT_STARTED, e.what(), e.why(), e.next(), e.getCause())
                    : e;
        }
        if (answer.has("rejected")) {
            reportFailure(action, ctx, rejection(action, answer));
            return;
        }
        switch (ReturnedValues.report(answer.path("value"), host.history())) {
            case Report.Success() -> {}
            case Report.Failure(String what) -> reportFailure(action, ctx, action.word() + " returned " + what);
            case Report.Accident _ when isDeclared() -> {} // as in: restore = (ctx) => ctx.spawn(...)
            case Report.Accident(String what) ->
                ctx.warn(action.word() + " returned " + what + ", which is no exit code and is ignored. Next: make "
                        + action.word() + " of kit " + descriptor().name() + " return nothing");
        }
    }

    /**
     * Whether a failed restore has certainly started nothing, since a sandboxed script can act only through {@code ctx}. In
     * a cluster, this saves a remove that may have the same mistake.
     */
    private boolean hasStartedNothing(KitAction action, KitContext ctx, HostFunctions host) {
        return action == KitAction.RESTORE
                && ctx.ownership().owner().isPresent()
                && !(file instanceof SystemPythonFile)
                && !host.history().hasTouchedMachine();
    }

    private static String rejection(KitAction action, JsonNode answer) {
        return action.word() + " did not await a promise that failed ("
                + answer.path("rejected").path("message").asString("") + ")";
    }

    @Override
    JsonNode value(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        return call(action, ctx, processes);
    }

    @Override
    public void warmUp() throws KitException {
        file.warmUp();
    }

    /** Whether a new kit-host needs many seconds before it can call this kit. */
    public boolean loadsSlowly() {
        return file instanceof GraalPythonFile;
    }

    boolean runs(ScriptFile script) {
        return file.equals(script);
    }

    boolean runsOn(PolyglotEngine.Language language) {
        return switch (file) {
            case JavaScriptFile _ -> language == PolyglotEngine.Language.JAVASCRIPT;
            case GraalPythonFile _ -> language == PolyglotEngine.Language.PYTHON;
            case SystemPythonFile _ -> false;
        };
    }

    @Override
    Health health(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        HostFunctions host = new HostFunctions(ctx, processes, needs);
        try {
            JsonNode value = call(action, ctx, processes, host);
            if (host.history()
                    .lastProgram()
                    .filter(last -> NOT_RUNNING.contains(last.path("exitCode").asInt()))
                    .isPresent()) {
                foundNoService(ctx);
            }
            Health health = ReturnedValues.health(value, host.history());
            return declaration().type() == ServiceType.MANAGED
                            && health instanceof Health.Failed(String reason)
                            && ReturnedValues.hasExitCode(value, STOPPED)
                    ? Health.stopped(reason)
                    : health;
        } catch (KitException e) {
            Health health = ScriptError.health(e)
                    .filter(_ -> isCheckLocal() && !host.hasAskedElsewhere())
                    .orElseThrow(() -> e);
            if (health instanceof Health.Failed) { // the connection was refused
                foundNoService(ctx);
            }
            return health;
        }
    }

    @Override
    public Plan plan(KitContext ctx) throws KitException {
        return run(KitAction.PLAN, ctx, processes -> Answers.plan(call(KitAction.PLAN, ctx, processes)));
    }

    @Override
    public List<Finding> preflight(KitContext ctx) throws KitException {
        return findingsBy(KitAction.PREFLIGHT, ctx);
    }

    @Override
    public List<DataCheck.Copy> dataCheck(KitContext ctx) throws KitException {
        return run(KitAction.DATA_CHECK, ctx, processes -> Answers.copies(call(KitAction.DATA_CHECK, ctx, processes)));
    }

    @Override
    public List<String> comparedFiles(KitContext ctx) throws KitException {
        return run(
                KitAction.COMPARED_FILES,
                ctx,
                processes -> Answers.paths(call(KitAction.COMPARED_FILES, ctx, processes)));
    }

    @Override
    public NodeCheck.Verdict nodeCheck(KitContext ctx) throws KitException {
        return run(
                KitAction.NODE_CHECK,
                ctx,
                processes -> NodeVerdicts.returned(call(KitAction.NODE_CHECK, ctx, processes)));
    }

    @Override
    List<Finding> findings(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        return Answers.findings(action, call(action, ctx, processes));
    }

    /** Calls the script's fence. Only {@code true} is a confirmation: a script that returns nothing may have forgotten to wait. */
    @Override
    void shutDown(KitContext ctx, ActionProcesses processes) throws KitException {
        JsonNode answer = call(KitAction.FENCE, ctx, processes);
        if (!answer.isBoolean() || !answer.asBoolean()) {
            throw new KitException(
                    KitException.Kind.INDETERMINATE,
                    "it is not certain that " + ctx.id() + " is off",
                    "fence returned " + (answer.isMissingNode() ? "nothing" : answer)
                            + "; it must return true when the machine is off",
                    "");
        }
    }

    @Override
    public Needs needs() {
        return needs;
    }

    private JsonNode call(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException {
        return call(action, ctx, processes, new HostFunctions(ctx, processes, needs));
    }

    private JsonNode call(KitAction action, KitContext ctx, ActionProcesses processes, HostFunctions host)
            throws KitException {
        JsonNode answer = answer(action, ctx, processes, host);
        if (answer.has("rejected")) {
            String health = answer.path("rejected").path("health").asString("");
            throw new KitException(
                    KitException.Kind.BROKEN,
                    rejection(action, answer),
                    "",
                    "add await",
                    new ScriptError(health, List.of()));
        }
        return answer.path("value");
    }

    private JsonNode answer(KitAction action, KitContext ctx, ActionProcesses processes, HostFunctions host)
            throws KitException {
        try {
            String answer = file.call(
                    action.word(), new ScriptFile.Action(facts(ctx), host, ctx.log(), processes, ctx.timeLeft()));
            return JSON.readTree(answer);
        } catch (KitException e) {
            ScriptError.callStack(e).forEach(frame -> ctx.log().debug("{}", frame));
            throw e;
        }
    }

    private String facts(KitContext ctx) {
        Map<String, Object> parameters = new HashMap<>();
        for (ParameterSpec spec : descriptor().parameters()) {
            if (ctx.parameters().find(spec.name()).isPresent()) {
                parameters.put(spec.name(), value(spec, ctx));
            }
        }
        Map<String, @Nullable Object> facts = new HashMap<>(Map.of(
                "tag", ctx.tag(),
                "id", ctx.id(),
                "node", ctx.node(),
                "epoch", ctx.epoch(),
                "longestCall", ctx.longestCall().toMillis(),
                "parameters", parameters,
                "peers", ctx instanceof HostContext host ? host.peers() : List.of(),
                "dryRun", ctx instanceof HostContext host && host.dryRun()));
        Ownership ownership = ctx.ownership();
        facts.put("owner", ownership.owner().orElse(null));
        facts.put("lastOwner", ownership.lastOwner().orElse(null));
        facts.put(
                "lastOwnerLost",
                ownership.lastOwnerLost().map(Instant::toEpochMilli).orElse(null));
        facts.put(
                "lastOwnerStopped",
                ctx.lastOwnerStopped().map(Instant::toEpochMilli).orElse(null));
        facts.put("cause", ownership.cause().name().toLowerCase(Locale.ROOT));
        facts.put("replication", ctx.replication().orElse(null));
        facts.put(
                "move",
                ctx.move()
                        .map(move -> Map.of(
                                "side",
                                move.side().name().toLowerCase(Locale.ROOT),
                                "peer",
                                move.peer(),
                                "restart",
                                move.restart()))
                        .orElse(null));
        return JSON.writeValueAsString(facts);
    }

    private static Object value(ParameterSpec spec, KitContext ctx) {
        return switch (spec.type()) {
            case TEXT -> ctx.parameters().text(spec.name());
            case INTEGER -> ctx.parameters().integer(spec.name());
            case FLAG -> ctx.parameters().flag(spec.name());
            case DURATION -> ctx.parameters().duration(spec.name()).toMillis();
            case LIST -> ctx.parameters().list(spec.name());
        };
    }
}
