package io.genericark.kithost.script;

import io.genericark.api.Ability;
import io.genericark.api.ComparedFiles;
import io.genericark.api.DataCheck;
import io.genericark.api.DataDirectory;
import io.genericark.api.DeepCheck;
import io.genericark.api.Fencing;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.api.NodeCheck;
import io.genericark.api.Parameters;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.Replicable;
import io.genericark.api.StandbyCheck;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Observation.ServiceType;
import io.genericark.kithost.calls.HostContext;
import io.genericark.kithost.calls.LocalCheck;
import io.genericark.kithost.child.ActionProcesses;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.supervision.Declaration;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import tools.jackson.databind.JsonNode;

/**
 * The base of all script kits. Restore and recover check the gate first. Processes that a successful restore or recover has
 * started stay; everything else that an action has started ends with it.
 *
 * <p>Thread-safe; blocks as its script does.
 */
abstract class ScriptKit
        implements RecoveryKit,
                DeepCheck,
                StandbyCheck,
                DataCheck,
                Fencing,
                Replicable,
                NodeCheck,
                MovePreparation,
                ComparedFiles,
                DataDirectory,
                LocalCheck,
                Declaration.Source {

    /** The exit codes for a stopped service: 3 of init scripts and {@code systemctl}, and 7 of OCF agents and of curl without a connection. */
    static final Set<Integer> NOT_RUNNING = Set.of(3, 7);

    /** The exit code by which the check of a managed kit answers <i>stopped</i>, as the {@code status} of an init script does. */
    static final int STOPPED = 3;

    private final KitDescriptor descriptor;
    private final Set<Ability> abilities;
    private final Declaration declaration;
    private final Path directory;
    private final Children children;
    private final boolean remote;

    /**
     * Creates a kit.
     *
     * @param directory the working directory of its processes
     * @param remote whether its checks ask AWS or another machine
     */
    ScriptKit(
            KitDescriptor descriptor,
            Set<Ability> abilities,
            Declaration declaration,
            Path directory,
            Children children,
            boolean remote) {
        this.descriptor = descriptor;
        this.abilities = Set.copyOf(abilities);
        this.declaration = declaration;
        this.directory = directory;
        this.children = children;
        this.remote = remote;
    }

    /** Runs an action that returns nothing. */
    abstract void act(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException;

    /** Runs an action that returns the health of the resource. */
    abstract Health health(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException;

    /** Runs an action that returns findings. */
    abstract List<Preflight.Finding> findings(KitAction action, KitContext ctx, ActionProcesses processes)
            throws KitException;

    /** Runs an action that returns a value. */
    abstract JsonNode value(KitAction action, KitContext ctx, ActionProcesses processes) throws KitException;

    /** Shuts another node down, and ends when it is off; called only for kits that can. */
    abstract void shutDown(KitContext ctx, ActionProcesses processes) throws KitException;

    /** Refuses a resource for which none of the kit's programs could be started, so that nothing has to be removed or released. */
    void requireStartable(KitAction action, KitContext ctx) throws KitException {}

    /**
     * Fails an action that has not thrown its failure. The check of an undeclared kit may overrule that, because such a kit often
     * means no failure: its program has found the service already running, or already stopped.
     */
    final void reportFailure(KitAction action, KitContext ctx, String reason) throws KitException {
        boolean isChecked = action == KitAction.RESTORE || action == KitAction.RECOVER || action == KitAction.REMOVE;
        if (!isChecked
                || isDeclared()
                || !abilities.contains(Ability.QUICK_CHECK)
                || !(ctx instanceof HostContext host)) {
            throw new KitException(KitException.Kind.BROKEN, reason, "", "");
        }
        host.reportFailure(reason);
    }

    final boolean isDeclared() {
        return declaration.type() != ServiceType.UNDECLARED;
    }

    /** Notes a sign that the service of an undeclared kit is stopped, and not just sick. A declared kit says that itself. */
    final void foundNoService(KitContext ctx) {
        if (!isDeclared() && ctx instanceof HostContext host) {
            host.foundNoService();
        }
    }

    /** Registers the release step, before anything is put in service. */
    void announce(KitContext ctx) {}

    /**
     * Returns the abilities of a kit with these functions or files.
     *
     * @throws IllegalArgumentException when it lacks an action that its type needs, unless it only shuts nodes down or checks them
     */
    static Set<Ability> abilities(ServiceType type, Predicate<KitAction> has) {
        boolean needsRemove = type == ServiceType.UNDECLARED || type == ServiceType.MANAGED;
        List<String> missing = List.of(KitAction.RESTORE, KitAction.REMOVE).stream()
                .filter(action -> needsRemove || action == KitAction.RESTORE)
                .filter(has.negate())
                .map(KitAction::word)
                .toList();
        if (!missing.isEmpty()
                && !(missing.size() == 2 && (has.test(KitAction.FENCE) || has.test(KitAction.NODE_CHECK)))) {
            throw new IllegalArgumentException(String.join(" and ", missing)
                    + " is missing; every kit needs restore, and remove unless its type is daemon or external");
        }
        EnumSet<Ability> abilities = EnumSet.noneOf(Ability.class);
        KitAction.ofScript(has).forEach(action -> action.ability().ifPresent(abilities::add));
        return abilities;
    }

    @Override
    public final KitDescriptor descriptor() {
        return descriptor;
    }

    @Override
    public final Set<Ability> abilities() {
        return abilities;
    }

    @Override
    public final Declaration declaration() {
        return declaration;
    }

    @Override
    public final Optional<Path> dataDirectory(Parameters parameters) {
        return declaration.dataParameter().flatMap(parameters::find).map(Path::of);
    }

    @Override
    public final boolean isCheckLocal() {
        return !remote;
    }

    @Override
    public final void restore(KitContext ctx) throws KitException {
        bringInService(KitAction.RESTORE, ctx);
    }

    @Override
    public final void recover(KitContext ctx) throws KitException {
        bringInService(KitAction.RECOVER, ctx);
    }

    @Override
    public final void remove(KitContext ctx) throws KitException {
        perform(KitAction.REMOVE, ctx);
    }

    @Override
    public final Health quickCheck(KitContext ctx) throws KitException {
        return healthBy(KitAction.QUICK_CHECK, ctx);
    }

    @Override
    public final Health deepCheck(KitContext ctx) throws KitException {
        return healthBy(KitAction.DEEP_CHECK, ctx);
    }

    @Override
    public final List<Preflight.Finding> standbyCheck(KitContext ctx) throws KitException {
        return findingsBy(KitAction.STANDBY_CHECK, ctx);
    }

    @Override
    public final void prepareMove(KitContext ctx) throws KitException {
        perform(KitAction.PREPARE_MOVE, ctx);
    }

    @Override
    public final void fence(KitContext ctx) throws KitException {
        ctx.gate().check();
        run(KitAction.FENCE, ctx, processes -> {
            shutDown(ctx, processes);
            return true;
        });
    }

    @Override
    public final List<Preflight.Finding> fenceCheck(KitContext ctx) throws KitException {
        return findingsBy(KitAction.FENCE_CHECK, ctx);
    }

    @Override
    public final void follow(KitContext ctx) throws KitException {
        bringInService(KitAction.FOLLOW, ctx);
    }

    @Override
    public final void unfollow(KitContext ctx) throws KitException {
        perform(KitAction.UNFOLLOW, ctx);
    }

    @Override
    public final Optional<Replicable.Position> position(KitContext ctx) throws KitException {
        announce(ctx);
        return run(
                KitAction.POSITION,
                ctx,
                processes -> ReplicaAnswers.position(value(KitAction.POSITION, ctx, processes)));
    }

    @Override
    public final Replicable.Status lead(KitContext ctx) throws KitException {
        return run(KitAction.LEAD, ctx, processes -> ReplicaAnswers.status(value(KitAction.LEAD, ctx, processes)));
    }

    private void bringInService(KitAction action, KitContext ctx) throws KitException {
        ctx.gate().check();
        requireStartable(action, ctx);
        announce(ctx);
        perform(action, ctx);
    }

    private Health healthBy(KitAction action, KitContext ctx) throws KitException {
        return run(action, ctx, processes -> health(action, ctx, processes));
    }

    final List<Preflight.Finding> findingsBy(KitAction action, KitContext ctx) throws KitException {
        return run(action, ctx, processes -> findings(action, ctx, processes));
    }

    private void perform(KitAction action, KitContext ctx) throws KitException {
        run(action, ctx, processes -> {
            act(action, ctx, processes);
            return true;
        });
    }

    /** Runs an action, and kills the processes that it leaves behind unless they are the service. */
    final <T> T run(KitAction action, KitContext ctx, ActionProcesses.Body<T> body) throws KitException {
        return new ActionProcesses(children, ctx, action, directory).during(body);
    }
}
