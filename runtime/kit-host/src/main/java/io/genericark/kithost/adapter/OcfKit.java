package io.genericark.kithost.adapter;

import io.genericark.api.Ability;
import io.genericark.api.DeepCheck;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import io.genericark.kitclient.plugins.ContentHash;
import io.genericark.kitclient.protocol.AgentParameters;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kithost.calls.LocalCheck;
import io.genericark.kithost.child.ChildResult;
import io.genericark.kithost.child.Children;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/**
 * A kit for an unmodified OCF resource agent: restore is start and a successful monitor, remove is stop, quickCheck is monitor,
 * and recover is stop and start. When the node loses its lease, the guard runs the agent's stop with the environment of the
 * last restore. A promotable resource is also promoted and demoted: see {@link Promotion}.
 *
 * <p>Thread-safe; blocks as its agent does.
 */
final class OcfKit extends AdapterKit implements DeepCheck, Preflight, StandbyCheck, LocalCheck, MovePreparation {

    private static final int DEEPEST = 20;

    /** The levels of deepCheck for an agent that lists none: many have them all the same. */
    private static final List<Integer> USUAL_DEPTHS = List.of(10, DEEPEST);

    private final OcfAgent agent;
    private final OcfMetaData metaData;
    private final DiskGuards disks;

    /** The parameters with which the monitor of a resource last succeeded, by tag. */
    private final Map<String, Map<String, String>> healthy = new ConcurrentHashMap<>();

    OcfKit(OcfAgent agent, OcfMetaData metaData, Children children, DiskGuards disks) {
        super(metaData.descriptor(), children);
        this.agent = agent;
        this.metaData = metaData;
        this.disks = disks;
    }

    @Override
    public Set<Ability> abilities() {
        EnumSet<Ability> abilities =
                EnumSet.of(Ability.MANAGED, Ability.QUICK_CHECK, Ability.RECOVER, Ability.DEEP_CHECK);
        if (metaData.actions().contains("validate-all")) {
            abilities.add(Ability.PREFLIGHT);
        }
        if (OcfRelease.isQuick(agent)) {
            abilities.add(Ability.QUICK_RELEASE);
        }
        if (OcfRelease.isLocal(agent)) {
            abilities.add(Ability.STANDBY_CHECK);
        } else {
            abilities.add(Ability.NO_CHECK_AFTER_REMOVE);
        }
        if (isFilesystem()) {
            abilities.add(Ability.PREPARE_MOVE);
        }
        return Set.copyOf(abilities);
    }

    @Override
    public Optional<AgentParameters> agentParameters() {
        return Optional.of(metaData.agentParameters());
    }

    private List<Integer> depths() {
        List<Integer> listed =
                metaData.depths().stream().filter(depth -> depth <= DEEPEST).toList();
        return listed.isEmpty() ? USUAL_DEPTHS : listed;
    }

    private static int checkLevel(KitContext ctx) {
        return (int) ctx.parameters().integer(OcfMetaData.CHECK_LEVEL);
    }

    @Override
    String source() {
        return agent.program().toString();
    }

    @Override
    String hash() {
        return ContentHash.of(agent.program());
    }

    private boolean isFilesystem() {
        return agent.type().equals("Filesystem");
    }

    private Optional<DiskGuard> disk(KitContext ctx) throws KitException {
        Map<String, String> given = ctx.parameters().asTexts();
        return isFilesystem()
                ? disks.of(
                        given.getOrDefault("directory", ""),
                        given.getOrDefault("device", ""),
                        given.getOrDefault("options", ""))
                : Optional.empty();
    }

    @Override
    void restore(AdapterRun run) throws KitException {
        Optional<DiskGuard> disk = disk(run.ctx());
        DiskGuard.start(disk, run, () -> {
            run.ctx().letGo(OcfRelease.of(agent).step(agent, metaData, run.ctx(), disk));
            start(run);
        });
    }

    private void start(AdapterRun run) throws KitException {
        OcfRun calls = calls(run);
        refuseSeveralInstances(calls);
        boolean isPromotable = agent.isPromotable(run.ctx());
        if (isPromotable) {
            new Promotion(calls).startAndPromote();
        } else {
            calls.start();
        }
        Predicate<OcfExit> confirms = isPromotable ? OcfExit::runsPromoted : OcfExit::runs;
        ChildResult seen = calls.monitorAfterStart(checkLevel(run.ctx()), confirms);
        OcfExit exit = OcfExit.of(seen.exitCode());
        if (!confirms.test(exit)) {
            throw new KitException(
                    OcfExit.failure(agent.type(), "restore", seen).kind(),
                    (isPromotable ? "promote" : "start") + " succeeded, but monitor does not confirm it",
                    exit.runs() ? unpromoted(seen) : exit.sentence(agent.type(), seen),
                    exit.next());
        }
        if (checked(run.ctx(), seen) instanceof Health.Healthy in) {
            in.warning().ifPresent(run.ctx()::warn);
        }
    }

    private Optional<Finding> refusal(KitContext ctx) {
        return PromotableAgent.of(agent).flatMap(known -> known.refusal(ctx));
    }

    private void refuseSeveralInstances(OcfRun calls) throws KitException {
        Optional<Finding> refusal = refusal(calls.ctx());
        if (refusal.isPresent()) {
            throw new KitException(
                    calls.probe().isStoppedByProbe() ? KitException.Kind.NOT_STARTED : KitException.Kind.DENIED,
                    refusal.get().what(),
                    refusal.get().why(),
                    refusal.get().next());
        }
    }

    /** Stop and start, as Pacemaker does it: a stop also cleans up what would block a start. */
    @Override
    void recover(AdapterRun run) throws KitException {
        refuseSeveralInstances(calls(run));
        stop(run);
        run.ctx().gate().check();
        restore(run);
    }

    private void stop(AdapterRun run) throws KitException {
        if (agent.isPromotable(run.ctx())) {
            new Promotion(calls(run)).demoteAndStop();
        } else {
            DiskGuard.stop(disk(run.ctx()), run, calls(run)::stop);
        }
    }

    @Override
    public void remove(KitContext ctx) throws KitException {
        healthy.remove(ctx.tag());
        during(KitAction.REMOVE, ctx, run -> {
            stop(run);
            return true;
        });
    }

    @Override
    public Health quickCheck(KitContext ctx) throws KitException {
        boolean isProbe = ctx.epoch() == 0; // the service may well be stopped
        return during(
                KitAction.QUICK_CHECK,
                ctx,
                run -> checked(
                        ctx, isProbe ? calls(run).probeResult() : calls(run).monitor(checkLevel(ctx))));
    }

    /**
     * The health that a monitor reports. An agent that refuses its parameters, or misses something, says nothing about a resource that
     * was never seen running. If it was, with the same parameters, then this node has lost what the resource needs.
     */
    private Health checked(KitContext ctx, ChildResult result) {
        Health seen = health(ctx, result);
        Map<String, String> parameters = ctx.parameters().asTexts();
        if (seen instanceof Health.Healthy) {
            healthy.put(ctx.tag(), parameters);
            return seen;
        }
        boolean refuses = result.ending() == ChildResult.Ending.EXITED
                && OcfExit.of(result.exitCode()).refuses();
        return refuses && parameters.equals(healthy.get(ctx.tag())) && seen instanceof Health.Unknown(String reason)
                ? Health.failed(reason)
                : seen;
    }

    /** Monitors at the deepest level that the agent has and for which the resource has the parameters. */
    @Override
    public Health deepCheck(KitContext ctx) throws KitException {
        return during(KitAction.DEEP_CHECK, ctx, run -> {
            String why = "";
            for (int depth : depths().reversed()) {
                ChildResult result = calls(run).monitor(depth);
                OcfExit exit = OcfExit.of(result.exitCode());
                if (result.ending() != ChildResult.Ending.EXITED || !exit.asksForParameters()) {
                    return health(ctx, result);
                }
                why = exit.sentence(agent.type(), result);
            }
            return Health.unknown(agent.type() + " has no deeper monitor for this resource: " + why);
        });
    }

    private Health health(KitContext ctx, ChildResult seen) {
        return switch (seen.ending()) {
            case EXITED ->
                agent.isPromotable(ctx) && OcfExit.of(seen.exitCode()).runsUnpromoted()
                        ? Health.failed(unpromoted(seen))
                        : OcfExit.health(agent.type(), seen);
            case TIMED_OUT ->
                isCheckLocal()
                        ? Health.unanswered(OcfRun.unended("monitor", seen))
                        : Health.unknown(OcfRun.unended("monitor", seen));
            case FLOODED -> Health.unknown(OcfRun.unended("monitor", seen));
        };
    }

    private String unpromoted(ChildResult seen) {
        return agent.type() + " runs, but is not promoted (exit code " + seen.exitCode() + ")";
    }

    @Override
    public boolean isCheckLocal() {
        return OcfRelease.isLocal(agent);
    }

    @Override
    public List<Finding> preflight(KitContext ctx) throws KitException {
        Optional<Finding> refusal = refusal(ctx);
        if (refusal.isPresent()) {
            return List.of(refusal.get());
        }
        return during(KitAction.PREFLIGHT, ctx, run -> {
            ChildResult result = calls(run).call("validate-all");
            String what = agent.kit() + " validate-all";
            if (result.ending() != ChildResult.Ending.EXITED) {
                return List.of(
                        new Finding(Severity.UNKNOWN, what, OcfRun.unended("validate-all", result), "try again"));
            }
            OcfExit exit = OcfExit.of(result.exitCode());
            Severity severity = switch (exit) {
                case SUCCESS -> Severity.OK;
                case ERR_UNIMPLEMENTED, DID_NOT_RUN -> Severity.UNKNOWN;
                default -> Severity.ERROR;
            };
            String why = exit == OcfExit.SUCCESS ? "the agent found no problem" : exit.sentence(agent.type(), result);
            return List.of(new Finding(severity, what, why, exit.next()));
        });
    }

    @Override
    public List<Finding> standbyCheck(KitContext ctx) throws KitException {
        return during(KitAction.STANDBY_CHECK, ctx, run -> {
            Optional<Finding> outdated = DiskGuard.outdatedMount(disk(ctx), run);
            if (outdated.isPresent()) {
                return List.of(outdated.get());
            }
            OcfRun calls = calls(run);
            ChildResult result = calls.ended("monitor", calls.probeResult());
            OcfExit seen = OcfExit.of(result.exitCode());
            if (seen == OcfExit.DID_NOT_RUN) {
                throw OcfExit.failure(agent.type(), "monitor", result);
            }
            return seen.runs() || seen == OcfExit.FAILED_PROMOTED
                    ? List.of(new Finding(
                            Severity.ERROR,
                            "monitor of " + agent.type() + " reports it running",
                            "",
                            agent.stopCommand(ctx, metaData)))
                    : List.of();
        });
    }

    @Override
    public void prepareMove(KitContext ctx) throws KitException {
        if (isFilesystem()) {
            during(KitAction.PREPARE_MOVE, ctx, run -> {
                DiskGuard.prepareMove(disk(ctx), run);
                return true;
            });
        }
    }

    private OcfRun calls(AdapterRun run) {
        return new OcfRun(agent, metaData, run);
    }
}
