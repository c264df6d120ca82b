package io.genericark.node.checks;

import io.genericark.admin.AdminReply.Examination;
import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.Resource;
import io.genericark.kitclient.protocol.AnswerText;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitDiagnostics;
import io.genericark.rehearsal.RehearsalFindings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * Asks the kit of a resource whether a restore on this node would work. Changes nothing that is in service; blocks as long as the kit does.
 *
 * @param tryStore writes the store, and returns why that failed: one of two nodes runs a resource alone only with the store's vote
 */
record ReadinessChecks(NodeId self, CheckPort outside, Supplier<Optional<Diagnostic>> tryStore) {
    /**
     * The answer to one action.
     *
     * @param isConclusive whether the kit has checked anything, or has nothing to check
     */
    record Answer(Examination examination, RehearsalFindings found, boolean isConclusive) {}

    /** The resources that are extended to this node. */
    SortedMap<Tag, Resource> own() {
        var own = new TreeMap<>(outside.state().resources());
        own.values().removeIf(resource -> !resource.priorities().containsKey(self));
        return own;
    }

    Answer preflight(Resource resource) throws InterruptedException {
        return ask(resource, KitAction.PREFLIGHT, resource.parametersOn(self));
    }

    /** The same for an operator who waits, so the resource's checks do not cancel it. */
    Answer requestedPreflight(Resource resource) throws InterruptedException {
        return ask(resource, KitAction.REQUESTED_PREFLIGHT, resource.parametersOn(self));
    }

    /** The plan of a restore, the deep preflight and the store. Empty if the kit would miss what the children provide. */
    Optional<RehearsalFindings> rehearse(Resource resource) throws InterruptedException {
        var state = outside.state();
        if (!StandbyPreflights.hasChildren(state, resource, self, outside.kits())) {
            return Optional.empty();
        }
        var placement = state.placementOf(resource.tag());
        var parameters =
                self.equals(placement.owner()) ? placement.parametersOn(self, resource) : resource.parametersOn(self);
        return Optional.of(ask(resource, KitAction.PLAN, parameters)
                .found()
                .plus(ask(resource, KitAction.DEEP_PREFLIGHT, parameters).found())
                .plus(new RehearsalFindings(List.of(), tryStore.get().stream().toList(), List.of())));
    }

    private Answer ask(Resource resource, KitAction action, Map<String, String> parameters)
            throws InterruptedException {
        var timeoutMillis = resource.policy().timeoutMillis(Action.QUICK_CHECK);

        var finished = KitAnswers.await(
                KitAnswers.askingAgain(action, () -> outside.inspect(action, resource, parameters, timeoutMillis)),
                KitAnswers.ofAllAttempts(resource.policy()));
        var findings =
                StandbyPreflights.resolved(outside.state(), resource.tag(), self, outside.kits(), finished.findings());
        var found = found(action, finished, findings);
        return new Answer(
                new Examination(
                        resource.tag(), resource.kit(), finished.outcome().name(), finished.reason(), findings),
                found,
                finished.outcome() == Outcome.UNSUPPORTED
                        || (finished.outcome() == Outcome.OK
                                && found.unchecked().size() < findings.size()));
    }

    private static RehearsalFindings found(
            KitAction action, FromHost.Finished finished, List<Preflight.Finding> findings) {
        if (finished.outcome() == Outcome.UNSUPPORTED) {
            return RehearsalFindings.NONE;
        }
        if (finished.outcome() == Outcome.OK) {
            return new RehearsalFindings(
                    finished.plan().stream()
                            .flatMap(plan -> plan.steps().stream())
                            .map(AnswerText::line)
                            .toList(),
                    KitDiagnostics.problems(findings).map(KitDiagnostics::cut).toList(),
                    findings.stream()
                            .filter(finding -> finding.severity() == Preflight.Severity.UNKNOWN)
                            .map(finding -> KitDiagnostics.cut(KitDiagnostics.of(Severity.WARNING, finding)))
                            .toList());
        }
        var what = action == KitAction.PLAN ? RehearsalFindings.PLAN : Message.of("its preflight");
        var why = Message.unstructured(KitDiagnostics.cut(finished.reason()));
        return KitAnswers.isRefusal(finished.outcome())
                ? new RehearsalFindings(
                        List.of(),
                        List.of(Diagnostic.error(
                                Message.of("its {} failed", Message.dynamic(action.word())), why, Message.EMPTY)),
                        List.of(Diagnostic.warning(
                                what,
                                Message.of("it failed"),
                                Message.EMPTY))) // the problems that this hides are not fixed
                : new RehearsalFindings(List.of(), List.of(), List.of(Diagnostic.warning(what, why, Message.EMPTY)));
    }
}
