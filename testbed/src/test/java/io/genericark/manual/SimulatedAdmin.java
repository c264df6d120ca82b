package io.genericark.manual;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.NodeReport;
import io.genericark.admin.Sighting;
import io.genericark.build.Version;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandValidation;
import io.genericark.core.command.Settings;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.history.OperationId;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.node.NodeEvent;
import io.genericark.diff.FileListing;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.node.admin.SimulatedRecords;
import io.genericark.node.checks.StandbyPreflights;
import io.genericark.shell.session.NodeAccess;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** The admin socket of a simulated node, for one command of the shell. Thread-safe, because the shell asks several nodes at once. */
final class SimulatedAdmin implements NodeAccess.Transport {
    private static final Duration LONGEST_COMMAND = Duration.ofMinutes(15);

    private final SimulatedCluster cluster;
    private final SimulatedNode node;
    private final String version;
    private final long deadlineMillis;
    private @Nullable RuntimeException failure;

    SimulatedAdmin(SimulatedCluster cluster, SimulatedNode node, List<String> command) {
        this.cluster = cluster;
        this.node = node;
        // that command compares the node's version with that of the running classes, which depends on the build
        version = command.contains("finish-upgrade") ? Version.TEXT : node.version();
        deadlineMillis = cluster.nowMillis() + LONGEST_COMMAND.toMillis();
    }

    /** The answers take no simulated time, however busy this machine is. */
    @Override
    public Duration patience() {
        return LONGEST_COMMAND;
    }

    @Override
    public synchronized AdminReply ask(AdminRequest request) {
        try {
            if (!node.runs() || cluster.nowMillis() > deadlineMillis) {
                throw new IllegalStateException(node.runs() ? "the command does not end" : node.id + " does not run");
            }
            var atMillis = cluster.nowMillis();
            var reply = answer(request);
            node.records.record(atMillis, request, SimulatedCluster.OPERATOR, reply);
            return reply;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw remember(new IllegalStateException(e));
        } catch (RuntimeException e) {
            throw remember(e);
        }
    }

    private RuntimeException remember(RuntimeException e) {
        failure = e;
        return e;
    }

    /** Fails if the simulation could not answer. The shell would print that as if a node had said it. */
    synchronized void requireAllAnswered() {
        if (failure != null) {
            throw failure;
        }
    }

    private AdminReply answer(AdminRequest request) throws InterruptedException {
        return switch (request) {
            case AdminRequest.GetSnapshot _ ->
                new AdminReply.Snapshot(node.state().withoutContents(), node.report(version));
            case AdminRequest.Submit submit -> submit(submit.command(), submit.timeoutMillis());
            case AdminRequest.Operations asked -> node.records.latest(applied(), asked);
            case AdminRequest.OneOperation(OperationId id) -> node.records.one(applied(), id);
            case AdminRequest.Kits _ -> list(node.kits());
            case AdminRequest.OneKit(String name) ->
                list(node.kit(name).stream().toList());
            case AdminRequest.KitFiles _ -> scripts();
            case AdminRequest.ReviewPush _ -> AdminReply.KitEdited.nowhere();
            case AdminRequest.PushKit push -> push(push.name(), push.to(), push.timeoutMillis());
            case AdminRequest.InstallKit install -> push(install.name(), install.to(), install.timeoutMillis());
            case AdminRequest.Inspect(Tag tag, var inspection) -> inspect(node, tag, inspection);
            case AdminRequest.Examine _ -> examine(node);
            case AdminRequest.Fence(NodeId target, String _) -> {
                cluster.scenario.play("kill " + target);
                cluster.pause(node.state().timing().leaseMillis());
                yield new AdminReply.Fenced();
            }
            case AdminRequest.ToNode asked ->
                cluster.scenario.reaches(node.id, asked.node())
                        ? answerOf(cluster.node(asked.node().value()), asked)
                        : new AdminReply.Failed(Failure.UNAVAILABLE, Message.of("{} does not answer", asked.node()));
            default -> throw unsupported(request);
        };
    }

    private AdminReply answerOf(SimulatedNode asked, AdminRequest.ToNode request) throws InterruptedException {
        return switch (request) {
            case AdminRequest.Checks _ -> checks(asked);
            case AdminRequest.Repair repair -> {
                cluster.scenario.tell(asked.id, new NodeEvent.RepairRequested(repair.tag()));
                yield checks(asked);
            }
            case AdminRequest.Audit audit -> asked.records.audit(audit);
            case AdminRequest.ProtectionPeriods periods -> asked.protection.answer(periods);
            case AdminRequest.Rehearse rehearse -> asked.checks.rehearsals().rehearse(rehearse.tags());
            case AdminRequest.Rehearsals _ -> asked.checks.rehearsals().rehearsed();
            case AdminRequest.PassedPreflights _ -> asked.checks.preflights().preflighted();
            case AdminRequest.AcceptRehearsal accept ->
                asked.checks.rehearsals().accept(accept.tags());
            case AdminRequest.InspectOn on -> inspect(asked, on.tag(), on.inspection());
            case AdminRequest.ScanFiles scan ->
                new AdminReply.ListedFiles(new FileListing(
                        1,
                        1,
                        "",
                        "amd64",
                        1,
                        List.copyOf(asked.comparedFiles
                                .getOrDefault(scan.tag(), Map.of())
                                .values())));
            case AdminRequest.ExamineOn _ -> examine(asked);
            case AdminRequest.Probe probe ->
                new AdminReply.Probed(probe.tags().stream()
                        .map(tag -> Sighting.of(tag, Sighting.Verdict.NOT_ASKED))
                        .toList());
            default -> throw unsupported(request);
        };
    }

    private static UnsupportedOperationException unsupported(Object request) {
        return new UnsupportedOperationException("the simulated nodes cannot do " + request);
    }

    private static AdminReply checks(SimulatedNode on) {
        return new AdminReply.Checked(on.report(on.version()).resources());
    }

    private static AdminReply examine(SimulatedNode on) throws InterruptedException {
        return new AdminReply.Examined(on.checks.preflights().preflight(_ -> true));
    }

    private List<AppliedCommand> applied() {
        var index = node.state().index();
        return cluster.scenario.commands().stream()
                .filter(command -> command.index() <= index)
                .toList();
    }

    private AdminReply submit(Command command, long timeoutMillis) {
        if (command instanceof Command.AddNode
                || command instanceof Command.RemoveNode
                || command instanceof Command.SetAddress
                || command instanceof Command.ChooseStore
                || command instanceof Command.RemoveStore) {
            throw unsupported(command); // consensus and the store's client carry these out
        }
        var refusal = CommandValidation.problem(command)
                .map(problem -> problem.text())
                .or(() -> node.upgrade.refusal(command).map(Message::text));
        if (refusal.isPresent()) {
            return new AdminReply.Failed(Failure.REFUSED, Message.unstructured(refusal.get()));
        }
        Command complete;
        try {
            complete = node.upgrade.complete(command);
        } catch (IllegalArgumentException e) {
            return new AdminReply.Failed(Failure.REFUSED, Message.of(e));
        }
        if (!cluster.advanceUntil(() -> cluster.scenario.leader(node.id).isPresent(), timeoutMillis)) {
            return new AdminReply.Failed(
                    Failure.NO_QUORUM,
                    Message.unstructured(
                            "gave up after %d ms: no leader is known (%d of %d voters must reach each other); the command was not applied"
                                    .formatted(
                                            timeoutMillis,
                                            node.state().majority(),
                                            node.state().voters().size()
                                                    + (node.state().store() == null ? 0 : 1))));
        }
        var result = cluster.scenario.commit(complete);
        if (Settings.unconditional(command) instanceof Command.SetTiming(Timing timing)) {
            cluster.scenario
                    .state()
                    .nodes()
                    .values()
                    .forEach(each -> cluster.node(each.id().value())
                            .propose(new Command.AnswerTiming(each.id(), each.incarnation(), timing, "")));
        }
        return new AdminReply.Submitted(result);
    }

    private static AdminReply list(List<KitInfo> kits) {
        return new AdminReply.KitList(
                kits.stream().map(SimulatedRecords::describe).toList(), List.of(), List.of());
    }

    private AdminReply scripts() {
        return new AdminReply.KitFileList(
                node.kits().stream()
                        .filter(KitCatalogue::isScript)
                        .map(kit -> new AdminReply.KitWithFiles(
                                kit.descriptor().name(), kit.descriptor().version(), files(kit)))
                        .toList(),
                List.of());
    }

    private AdminReply push(String name, SortedSet<NodeId> to, long timeoutMillis) {
        var kit = node.kit(name)
                .filter(KitCatalogue::isScript)
                .orElseThrow(() -> new IllegalArgumentException(node.id + " has no script " + name));
        cluster.push(kit);
        return submit(new Command.PushKit(name, node.id, to, files(kit)), timeoutMillis);
    }

    private static List<PushedFile> files(KitInfo kit) {
        return List.of(new PushedFile(String.valueOf(Path.of(kit.source()).getFileName()), PushedFile.Mode.PLAIN, ""));
    }

    private AdminReply inspect(SimulatedNode on, Tag tag, AdminRequest.Inspection inspection) {
        return switch (inspection) {
            case QUICK_CHECK, DEEP_CHECK -> {
                var local =
                        Optional.ofNullable(on.report(on.version()).resources().get(tag));
                var isHealthy = cluster.scenario.runs(tag, on.id)
                        && local.filter(it -> it.failures() > 0).isEmpty();
                var reason = isHealthy
                        ? ""
                        : local.map(NodeReport.LocalReport::reason).orElse("");
                yield new AdminReply.Inspected(isHealthy ? "HEALTHY" : "FAILED", reason, List.of(), List.of());
            }
            case PREFLIGHT -> {
                var found = on.preflight(
                        Objects.requireNonNull(on.state().resources().get(tag)));
                yield new AdminReply.Inspected(
                        found.isPresent() ? "OK" : "UNSUPPORTED",
                        "",
                        List.of(),
                        StandbyPreflights.resolved(on.state(), tag, on.id, on.kits(), found.orElse(List.of())));
            }
            case PLAN, TRACE, SNAPSHOT -> throw unsupported(inspection);
        };
    }
}
