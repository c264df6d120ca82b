package io.genericark.kithost.host;

import io.genericark.api.ComparedFiles;
import io.genericark.api.DataCheck;
import io.genericark.api.DeepCheck;
import io.genericark.api.Fencing;
import io.genericark.api.Health;
import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.MovePreparation;
import io.genericark.api.NodeCheck;
import io.genericark.api.Plannable;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.api.ReplicaWatcher;
import io.genericark.api.Replicable;
import io.genericark.api.Snapshottable;
import io.genericark.api.StandbyCheck;
import io.genericark.api.Traceable;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.calls.HostContext;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Calls the kit's method for an action, on the calling thread. */
final class KitCall {

    private KitCall() {}

    /** The result of a call; warnings are in the context. */
    record Answer(
            Outcome outcome,
            String reason,
            String warning,
            Optional<Plannable.Plan> plan,
            List<Traceable.Trace> traces,
            List<Preflight.Finding> findings,
            List<DataCheck.Copy> copies,
            String snapshot,
            Optional<Replicable.Position> position,
            Optional<Replicable.Status> primary,
            Optional<NodeCheck.Verdict> verdict,
            List<String> files) {
        private Answer(
                Outcome outcome,
                String reason,
                String warning,
                Optional<Plannable.Plan> plan,
                List<Traceable.Trace> traces,
                List<Preflight.Finding> findings,
                List<DataCheck.Copy> copies,
                String snapshot) {
            this(
                    outcome,
                    reason,
                    warning,
                    plan,
                    traces,
                    findings,
                    copies,
                    snapshot,
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    List.of());
        }

        static Answer replicated(Optional<Replicable.Position> position, Optional<Replicable.Status> primary) {
            return new Answer(
                    Outcome.OK,
                    "",
                    "",
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    "",
                    position,
                    primary,
                    Optional.empty(),
                    List.of());
        }

        static Answer judged(NodeCheck.Verdict verdict) {
            return new Answer(
                    Outcome.OK,
                    "",
                    "",
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(verdict),
                    List.of());
        }

        static Answer listed(List<String> files) {
            return new Answer(
                    Outcome.OK,
                    "",
                    "",
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    "",
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    files);
        }

        static Answer of(Outcome outcome, String reason) {
            return new Answer(outcome, reason, "", Optional.empty(), List.of(), List.of(), List.of(), "");
        }

        static Answer healthy(String warning) {
            return new Answer(Outcome.HEALTHY, "", warning, Optional.empty(), List.of(), List.of(), List.of(), "");
        }

        static Answer planned(Plannable.Plan plan) {
            return new Answer(Outcome.OK, "", "", Optional.of(plan), List.of(), List.of(), List.of(), "");
        }

        static Answer traced(List<Traceable.Trace> traces) {
            return new Answer(Outcome.OK, "", "", Optional.empty(), traces, List.of(), List.of(), "");
        }

        static Answer examined(List<Preflight.Finding> findings) {
            return new Answer(Outcome.OK, "", "", Optional.empty(), List.of(), findings, List.of(), "");
        }

        static Answer compared(List<DataCheck.Copy> copies) {
            return new Answer(Outcome.OK, "", "", Optional.empty(), List.of(), List.of(), copies, "");
        }

        static Answer stored(String snapshot) {
            return new Answer(Outcome.OK, "", "", Optional.empty(), List.of(), List.of(), List.of(), snapshot);
        }
    }

    /** Sets the kit's class loader as the thread's context class loader, because libraries in a plugin use that. */
    static Answer perform(RecoveryKit kit, KitAction action, ActionRequest request, HostContext ctx)
            throws KitException {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(kit.getClass().getClassLoader());
        try {
            return call(kit, action, request, ctx);
        } finally {
            thread.setContextClassLoader(before);
        }
    }

    private static Answer call(RecoveryKit kit, KitAction action, ActionRequest request, HostContext ctx)
            throws KitException {
        if (!isAble(kit, action)) {
            return unsupported(kit, action);
        }
        return switch (action) {
            case RESTORE -> {
                kit.restore(ctx);
                yield Answer.of(Outcome.OK, "");
            }
            case REMOVE -> {
                kit.remove(ctx);
                yield Answer.of(Outcome.OK, "");
            }
            case RECOVER -> {
                kit.recover(ctx);
                yield Answer.of(Outcome.OK, "");
            }
            case QUICK_CHECK -> health(kit.quickCheck(ctx), ctx);
            case DEEP_CHECK ->
                kit instanceof DeepCheck deep ? health(deep.deepCheck(ctx), ctx) : unsupported(kit, action);
            case PLAN ->
                kit instanceof Plannable plannable ? Answer.planned(plannable.plan(ctx)) : unsupported(kit, action);
            case TRACE ->
                kit instanceof Traceable traceable ? Answer.traced(traceable.trace(ctx)) : unsupported(kit, action);
            case PREFLIGHT, REQUESTED_PREFLIGHT ->
                kit instanceof Preflight preflight
                        ? Answer.examined(preflight.preflight(ctx))
                        : unsupported(kit, action);
            case REQUIREMENTS -> unsupported(kit, action);
            case DEEP_PREFLIGHT ->
                kit instanceof Preflight preflight
                        ? Answer.examined(preflight.deepPreflight(ctx))
                        : unsupported(kit, action);
            case SNAPSHOT ->
                kit instanceof Snapshottable snapshottable
                        ? Answer.stored(snapshottable.snapshot(ctx))
                        : unsupported(kit, action);
            case STANDBY_CHECK ->
                kit instanceof StandbyCheck standby
                        ? Answer.examined(standby.standbyCheck(ctx))
                        : unsupported(kit, action);
            case DATA_CHECK ->
                kit instanceof DataCheck data ? Answer.compared(data.dataCheck(ctx)) : unsupported(kit, action);
            case NODE_CHECK ->
                kit instanceof NodeCheck check ? Answer.judged(check.nodeCheck(ctx)) : unsupported(kit, action);
            case COMPARED_FILES ->
                kit instanceof ComparedFiles compared
                        ? Answer.listed(compared.comparedFiles(ctx))
                        : unsupported(kit, action);
            case FENCE -> {
                if (!(kit instanceof Fencing fencing)) {
                    yield unsupported(kit, action);
                }
                fencing.fence(ctx);
                yield Answer.of(Outcome.OK, "");
            }
            case FENCE_CHECK ->
                kit instanceof Fencing fencing ? Answer.examined(fencing.fenceCheck(ctx)) : unsupported(kit, action);
            case FOLLOW, UNFOLLOW, POSITION, LEAD ->
                kit instanceof Replicable replicable ? replicate(replicable, action, ctx) : unsupported(kit, action);
            case PREPARE_MOVE -> {
                if (!(kit instanceof MovePreparation preparation)) {
                    yield unsupported(kit, action);
                }
                preparation.prepareMove(ctx);
                yield Answer.of(Outcome.OK, "");
            }
            case WATCH_REPLICA -> {
                if (!(kit instanceof ReplicaWatcher watcher)) {
                    yield unsupported(kit, action);
                }
                watcher.watchReplica(ctx, request.facts().replica().orElse(ReplicaWatcher.Replica.STOPPED));
                yield Answer.of(Outcome.OK, "");
            }
        };
    }

    /** The gate keeps an action that was ordered before a promotion away from the new primary. */
    private static Answer replicate(Replicable kit, KitAction action, KitContext ctx) throws KitException {
        ctx.gate().check();
        if (action == KitAction.POSITION) {
            return Answer.replicated(kit.position(ctx), Optional.empty());
        } else if (action == KitAction.LEAD) {
            return Answer.replicated(Optional.empty(), Optional.of(kit.lead(ctx)));
        } else if (action == KitAction.FOLLOW) {
            kit.follow(ctx);
        } else {
            kit.unfollow(ctx);
        }
        return Answer.of(Outcome.OK, "");
    }

    /** The kit declares its abilities, because it may implement interfaces that it does not support. */
    private static boolean isAble(RecoveryKit kit, KitAction action) {
        return action.ability()
                .map(ability -> kit.abilities().contains(ability))
                .orElse(true);
    }

    static Answer health(@Nullable Health health, HostContext ctx) {
        return switch (health) {
            case null ->
                Answer.of(
                        Outcome.UNKNOWN,
                        "the check returned null. Next: make it return Health.healthy() or Health.failed(reason)");
            case Health.Healthy(Optional<String> warning) -> Answer.healthy(warning.orElse(""));
            case Health.Drifted(String reason) -> Answer.of(Outcome.DRIFTED, reason);
            case Health.Failed(String reason) -> Answer.of(Outcome.FAILED, reason);
            case Health.Stopped(String reason) -> {
                ctx.foundNoService();
                yield Answer.of(Outcome.FAILED, "it is stopped" + (reason.isEmpty() ? "" : ": " + reason));
            }
            case Health.Unknown(String reason) -> Answer.of(Outcome.UNKNOWN, reason);
            case Health.Unanswered(String reason) -> Answer.of(Outcome.UNANSWERED, reason);
        };
    }

    private static Answer unsupported(RecoveryKit kit, KitAction action) {
        return Answer.of(Outcome.UNSUPPORTED, "kit " + kit.descriptor().name() + " does not support " + action.word());
    }
}
