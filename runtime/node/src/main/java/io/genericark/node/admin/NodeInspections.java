package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.resource.Action;
import io.genericark.kitclient.protocol.AnswerText;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.checks.PreflightMonitor;
import io.genericark.node.checks.ResourceProbes;
import io.genericark.node.checks.StandbyPreflights;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitHosts;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Asks this node's kits to check resources, without changing anything. Blocks as long as the kits do. */
record NodeInspections(
        NodeId self,
        ReplicatedState replicatedState,
        KitHosts kitHosts,
        PreflightMonitor preflights,
        ResourceProbes probes) {
    private static final Duration APPLIED_WITHIN = Duration.ofSeconds(2);

    /** For all resources of one request. An operator waits for it. */
    private static final Duration LONGEST_PROBE = Duration.ofSeconds(30);

    AdminReply inspect(AdminRequest.Inspect inspect) {
        var state = replicatedState.state();
        var resource = state.resources().get(inspect.tag());
        if (resource == null) {
            return new AdminReply.Failed(
                    Failure.NOT_FOUND, Message.of("there is no resource {}; see: ark resource list", inspect.tag()));
        }
        var action = switch (inspect.inspection()) {
            case QUICK_CHECK -> KitAction.QUICK_CHECK;
            case DEEP_CHECK -> KitAction.DEEP_CHECK;
            case PLAN -> KitAction.PLAN;
            case PREFLIGHT -> KitAction.REQUESTED_PREFLIGHT;
            case TRACE -> KitAction.TRACE;
            case SNAPSHOT -> KitAction.SNAPSHOT;
        };
        var parameters = switch (inspect.inspection()) {
            case QUICK_CHECK, DEEP_CHECK, TRACE, SNAPSHOT ->
                state.placementOf(inspect.tag()).parametersOn(self, resource);
            case PLAN, PREFLIGHT -> resource.parametersOn(self); // of the next restore
        };
        var timeoutMillis = action == KitAction.DEEP_CHECK || action == KitAction.SNAPSHOT
                ? resource.policy().timeoutMillis(Action.RESTORE)
                : resource.policy().timeoutMillis(Action.QUICK_CHECK);
        var checksInService = action == KitAction.QUICK_CHECK
                && state.statusOf(inspect.tag(), self).state().inService();
        try {
            var answer = KitAnswers.askingAgain(
                            action,
                            () -> checksInService
                                    ? kitHosts.checkInService(resource, parameters, timeoutMillis)
                                    : kitHosts.inspect(
                                            inspect.tag().value(),
                                            resource.id(),
                                            resource.kit(),
                                            action,
                                            parameters,
                                            timeoutMillis))
                    .get(timeoutMillis + 5_000, TimeUnit.MILLISECONDS);
            var isTraced = action == KitAction.TRACE && answer.outcome() == Outcome.OK;
            var summary = isTraced
                    ? TraceSummary.of(
                            inspect.tag(), state.placementOf(inspect.tag()).owner(), self, answer.traces())
                    : answer.reason() + answer.warning();
            return new AdminReply.Inspected(
                    answer.outcome().name(),
                    summary,
                    AnswerText.lines(answer),
                    StandbyPreflights.resolved(state, inspect.tag(), self, preflights.kits(), answer.findings()),
                    answer.traces());
        } catch (ExecutionException | TimeoutException e) {
            return new AdminReply.Failed(
                    Failure.UNAVAILABLE,
                    Message.of(
                            "{} was not checked: {}. Next: try again, or ark status",
                            inspect.tag(),
                            Message.unstructured(KitAnswers.whyMissing(e))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AdminReply.Failed(Failure.UNAVAILABLE, Message.of("the node is stopping"));
        }
    }

    AdminReply probe(AdminRequest.Probe request) {
        try {
            replicatedState.awaitApplied(request.index(), APPLIED_WITHIN);
            return new AdminReply.Probed(probes.probe(request.tags(), LONGEST_PROBE));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AdminReply.Failed(Failure.UNAVAILABLE, Message.of("the node is stopping"));
        }
    }

    AdminReply examine(AdminRequest.Scope scope) {
        try {
            return new AdminReply.Examined(
                    preflights.preflight(scope == AdminRequest.Scope.ALL ? r -> true : preflights::usesAws));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AdminReply.Failed(Failure.UNAVAILABLE, Message.of("the node is stopping"));
        }
    }
}
