package io.genericark.node.checks;

import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.NodeId;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.AnswerText;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitDiagnostics;
import io.genericark.node.execution.KitHosts;
import io.genericark.rehearsal.RehearsalFindings;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Rehearses one resource with its kit: the plan of a restore on this node, and the deep preflight. Changes nothing; blocks. */
record KitRehearsals(NodeId self, Supplier<ClusterState> state, KitHosts kitHosts) implements RehearsalScheduler.Kits {
    @Override
    public Optional<RehearsalFindings> rehearse(Resource resource) throws InterruptedException {
        var now = state.get();
        if (StandbyPreflights.needsChildren(now, resource, kitHosts.kits().kits())
                && !StandbyPreflights.hasChildren(now, resource, self)) {
            return Optional.empty();
        }
        return Optional.of(ask(resource, KitAction.PLAN).plus(ask(resource, KitAction.DEEP_PREFLIGHT)));
    }

    private RehearsalFindings ask(Resource resource, KitAction action) throws InterruptedException {
        var placement = state.get().placementOf(resource.tag());
        var parameters =
                self.equals(placement.owner()) ? placement.parametersOn(self, resource) : resource.parametersOn(self);
        var timeoutMillis = resource.policy().timeoutMillis(Action.QUICK_CHECK);
        var answer = kitHosts.inspect(
                resource.tag().value(), resource.id(), resource.kit(), action, parameters, timeoutMillis);
        var finished = KitAnswers.await(answer, 2 * timeoutMillis); // it may wait for a quickCheck
        return findings(
                action, finished, StandbyPreflights.resolved(state.get(), resource.tag(), self, finished.findings()));
    }

    private static RehearsalFindings findings(
            KitAction action, FromHost.Finished finished, List<Preflight.Finding> found) {
        return switch (finished.outcome()) {
            case OK ->
                new RehearsalFindings(
                        finished.plan().stream()
                                .flatMap(plan -> plan.steps().stream())
                                .map(AnswerText::line)
                                .toList(),
                        KitDiagnostics.problems(found).map(KitDiagnostics::cut).toList(),
                        found.stream()
                                .filter(finding -> finding.severity() == Preflight.Severity.UNKNOWN)
                                .map(finding -> KitDiagnostics.cut(
                                        Diagnostic.warning(finding.what(), finding.why(), finding.next())))
                                .toList());
            case UNSUPPORTED -> RehearsalFindings.NONE;
            // the problems that this hides are not fixed
            case DENIED, BROKEN, NOT_STARTED ->
                new RehearsalFindings(
                        List.of(),
                        List.of(Diagnostic.error(
                                "its " + action.word() + " failed", KitDiagnostics.cut(finished.reason()), "")),
                        unchecked(action, "it failed").unchecked());
            case HEALTHY, DRIFTED, FAILED, UNKNOWN, UNANSWERED, TRANSIENT, INDETERMINATE, TIMED_OUT, CANCELLED ->
                unchecked(action, finished.reason());
        };
    }

    private static RehearsalFindings unchecked(KitAction action, String why) {
        var what = action == KitAction.PLAN ? RehearsalFindings.PLAN : "its preflight";
        return new RehearsalFindings(
                List.of(), List.of(), List.of(Diagnostic.warning(what, KitDiagnostics.cut(why), "")));
    }
}
