package io.genericark.node.checks;

import io.genericark.api.Preflight;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.rules.ReportLimits;
import io.genericark.core.state.FencingCheck;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.NodeRole;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitDiagnostics;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Has the fencing kit check whether this node could shut each other node down, and reports what it finds to the cluster: at once after a
 * change of the settings, and then from time to time.
 */
final class FencingMonitor implements PeriodicCheck<FencingMonitor.Setup> {
    private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(20);

    private final NodeId self;
    private final Duration interval;
    private final CheckPort outside;
    private @Nullable Done done;

    record Setup(FencingSettings settings, List<NodeId> targets) {}

    private record Done(Setup of, List<Diagnostic> problems) {}

    FencingMonitor(NodeId self, Duration interval, CheckPort outside) {
        this.self = self;
        this.interval = interval;
        this.outside = outside;
    }

    /** The time for the check of one node. The kit of a fence agent limits each call itself, and knows how slow its device may be. */
    static long timeoutMillis(FencingSettings settings) {
        return settings.usesAgent() ? settings.timeoutMillis() : CHECK_TIMEOUT.toMillis();
    }

    @Override
    public List<Setup> subjects() {
        var state = outside.state();
        var fencing = state.fencing();
        var own = state.nodes().get(self);
        if (fencing == null || own == null || !own.presence().mayAct() || own.role() != NodeRole.VOTER) {
            return List.of();
        }
        var targets = state.nodes().values().stream()
                .filter(n -> n.role() == NodeRole.VOTER)
                .map(n -> n.id())
                .toList();
        return List.of(new Setup(fencing.settings(), targets));
    }

    /** The cluster would take the result of earlier settings for one of the present ones. */
    @Override
    public void settle() {
        var state = outside.state();
        var fencing = state.fencing();
        if (done != null && fencing != null && subjects().contains(done.of())) {
            var own = state.node(self);
            var known = fencing.check(own);
            if (known == null || !known.problems().equals(done.problems())) {
                outside.propose(new Command.ReportFencing(self, own.incarnation(), done.problems()));
            }
        }
    }

    @Override
    public Duration run(Setup setup) throws InterruptedException {
        var settings = setup.settings();
        var found = new LinkedHashMap<NodeId, FromHost.Finished>();
        for (var target : setup.targets()) {
            found.put(target, KitAnswers.await(outside.checkFencing(settings, target), timeoutMillis(settings)));
        }
        var elsewhere = found.entrySet().stream()
                .filter(each -> !each.getKey().equals(self))
                .flatMap(each -> each.getValue().findings().stream())
                .toList();
        var problems = new ArrayList<Diagnostic>();
        found.forEach((target, finished) -> problems.addAll(problems(target, finished, elsewhere)));
        done = new Done(setup, ReportLimits.fitting(List.copyOf(problems)));
        return problems.isEmpty() ? interval : CheckScheduler.again(interval);
    }

    /** An error about this node means that the settings name another machine, unless the checks of the other nodes have found the same. */
    private List<Diagnostic> problems(NodeId target, FromHost.Finished finished, List<Preflight.Finding> elsewhere) {
        return finished.outcome() == Outcome.OK
                ? finished.findings().stream()
                        .filter(f -> f.severity() != Preflight.Severity.OK)
                        .map(f -> target.equals(self)
                                        && f.severity() == Preflight.Severity.ERROR
                                        && !elsewhere.contains(f)
                                ? wrongTarget(f)
                                : problem(severity(f), target, f.what() + ": " + f.why(), f.next()))
                        .toList()
                : List.of(problem(
                        KitAnswers.isRefusal(finished.outcome()) ? Severity.ERROR : Severity.INFO,
                        target,
                        finished.reason(),
                        ""));
    }

    private Diagnostic wrongTarget(Preflight.Finding finding) {
        return Diagnostic.error(
                FencingCheck.wrongTarget(self),
                Message.unstructured(KitDiagnostics.cut(finding.what() + ": " + finding.why())),
                Message.unstructured(KitDiagnostics.cut(finding.next())));
    }

    private static Severity severity(Preflight.Finding finding) {
        return switch (finding.severity()) {
            case OK, UNKNOWN, HELD, DEPENDENT, ABSENT -> Severity.INFO;
            case WARNING -> Severity.WARNING;
            case ERROR -> Severity.ERROR;
        };
    }

    private Diagnostic problem(Severity severity, NodeId target, String why, String next) {
        var what = severity == Severity.INFO
                ? MessageId.FENCING_NOT_CHECKED
                : severity == Severity.ERROR ? MessageId.FENCING_CHECK_FAILED : MessageId.FENCING_CHECK_WARNED;
        return new Diagnostic(
                severity,
                Message.of(what, self, target),
                Message.unstructured(KitDiagnostics.cut(why)),
                Message.unstructured(KitDiagnostics.cut(next)));
    }
}
