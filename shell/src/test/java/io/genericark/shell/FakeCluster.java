package io.genericark.shell;

import io.genericark.admin.AdminAccess;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminServer;
import io.genericark.admin.AdminService;
import io.genericark.admin.NodeReport;
import io.genericark.admin.ProtectionPeriod;
import io.genericark.admin.Sighting;
import io.genericark.api.Preflight;
import io.genericark.codec.FormatLevels;
import io.genericark.codec.SubmitResult;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.history.HistoryGap;
import io.genericark.core.history.Operation;
import io.genericark.core.history.OperationId;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.rules.membership.Recovery;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.diff.FileEntry;
import io.genericark.diff.FileListing;
import io.genericark.rehearsal.RehearsalFindings;
import io.genericark.rehearsal.RehearsalLog;
import io.genericark.shell.dryrun.DryRun;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** Three nodes behind one real admin socket: the state is real, and owners act when {@link #work} is called. */
public final class FakeCluster implements AdminService, AutoCloseable {
    public static final NodeId A = new NodeId("node-a");
    public static final NodeId B = new NodeId("node-b");
    public static final NodeId C = new NodeId("node-c");

    /** How owners behave. */
    enum Owners {
        AT_ONCE,
        NEVER
    }

    private final AdminServer server;
    private final List<Consumer<List<ClusterEvent>>> listeners = new ArrayList<>();
    private ClusterState state = ClusterState.EMPTY;
    private NodeReport.Quorum quorum = NodeReport.Quorum.YES;
    private final Map<String, List<PushedFile>> installed = new TreeMap<>();
    private final Set<NodeId> silent = new HashSet<>();

    /** What each node has recorded. It answers with one period at a time. */
    final Map<NodeId, List<ProtectionPeriod>> protectionPeriods = new HashMap<>();

    private Optional<AdminReply> nextAnswer = Optional.empty();
    private AdminReply.Examined examined = Samples.EXAMINED;
    private long atMillis = 1_000_000;
    private Optional<RecordedHistory> recorded = Optional.empty();
    private volatile List<Diagnostic> ownProblems = List.of();

    /** The times of which the answering node has no record, unlike the others. */
    final List<HistoryGap> gaps = new ArrayList<>();

    /** The last request for operations. */
    AdminRequest.Operations askedForHistory = new AdminRequest.Operations("", "", 0, 0);

    Owners owners = Owners.AT_ONCE;

    /** The format level in which the replies are written. */
    volatile int replyLevel = FormatLevels.NEWEST;

    /** The kits of the answering node. */
    public volatile AdminReply.KitList kits = Samples.KITS;

    /** What the rehearsals of each node find. */
    final Map<NodeId, RehearsalFindings> findings = new ConcurrentHashMap<>();

    /** When the preflight of a resource last passed, on any node. */
    final Map<Tag, Long> passedPreflights = new ConcurrentHashMap<>();

    /** Since when the answering node has seen a service without protection. */
    final Map<Tag, Long> unprotectedSince = new ConcurrentHashMap<>();

    /** The compared files of the resource {@code web} on each node. */
    final Map<NodeId, List<FileEntry>> files = new ConcurrentHashMap<>();

    /** The nodes whose kit has other parameters when it names its files. */
    final Set<NodeId> withOtherKit = new TreeSet<>();

    /** What a kit that takes snapshots observes. */
    volatile String topology = "{\n}";

    volatile List<Preflight.Finding> preflight = Samples.FINDINGS;

    /** The action that runs for a resource on its owner. */
    final Map<Tag, String> running = new ConcurrentHashMap<>();

    /** What the answering node was started with. */
    volatile String configurationFile = "/etc/ark/ark.conf";

    /** What a push would replace. */
    volatile AdminReply.KitEdited edited = AdminReply.KitEdited.nowhere();

    /** Where a client has allowed that. */
    final Set<NodeId> overwritten = ConcurrentHashMap.newKeySet();

    /** The effective configuration that the fake node reports. */
    volatile String configuration = "ark.node.name = node-b";
    /** The checks that were begun on other nodes. */
    final Set<AdminRequest.ToNode> remoteChecks = ConcurrentHashMap.newKeySet();

    /** What a probe finds of any resource on a node; by default, that it is stopped. */
    final Map<NodeId, Sighting.Verdict> sightings = new ConcurrentHashMap<>();

    final List<AdminRequest.Probe> probes = new CopyOnWriteArrayList<>();

    /** How many more commands of clients are accepted; later ones find no quorum. */
    private int commandsLeft = Integer.MAX_VALUE;

    /** The reason of each request for a change. */
    final List<String> reasons = new CopyOnWriteArrayList<>();

    /** Who has submitted the last command. */
    volatile String submitter = "";

    /** The nodes that send heartbeats, but say nothing about their checks. */
    final Set<NodeId> busy = ConcurrentHashMap.newKeySet();

    volatile Runnable onRepair = () -> {};

    /** What reaches the log just before the next command of a client. */
    volatile List<Command> overtaking = List.of();

    /** What reaches the log just after it. */
    volatile List<Command> following = List.of();

    private final Map<NodeId, RehearsalLog> rehearsals = new HashMap<>();

    /** The version of the answering node. */
    volatile String version = "0.1";

    /** What the nodes do by themselves before each snapshot. */
    volatile Runnable beforeSnapshot = () -> {};

    /** What the answering node makes of a client's command before it submits it. */
    volatile UnaryOperator<Command> completion = command -> command;

    public FakeCluster(Path socket) throws IOException {
        this(socket, Timing.DEFAULT, Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, C, NodeRole.WITNESS));
    }

    FakeCluster(Path socket, Timing timing, Map<NodeId, NodeRole> members) throws IOException {
        submit(new Command.Form("demo", timing, new TreeMap<>(members)));
        state.nodes().keySet().forEach(n -> submit(new Command.Join(n, 1)));
        server = AdminServer.start(new AdminAccess(socket, Optional.empty(), Optional.empty()), this);
    }

    @Override
    public int formatLevel() {
        return replyLevel;
    }

    public synchronized ClusterState state() {
        return state;
    }

    /** The answering node reports this problem, of which the log knows nothing. */
    void findProblem(Diagnostic problem) {
        ownProblems = List.of(problem);
    }

    synchronized void loseQuorum() {
        quorum = NodeReport.Quorum.NO;
    }

    /** The answering node hears nothing of this node from now on; the cluster has not decided anything yet. */
    synchronized void silence(NodeId node) {
        silent.add(node);
    }

    /** Refuses the commands of clients after this many. */
    synchronized void acceptOnly(int commands) {
        commandsLeft = commands;
    }

    /** Makes this the answer to the next request, whatever that is. */
    synchronized void answerNext(AdminReply reply) {
        nextAnswer = Optional.of(reply);
    }

    /** Preflights return this from now on. */
    synchronized void examinationShows(AdminReply.Examined shown) {
        examined = shown;
    }

    /** From now on, the history is that of the commands to this cluster, and not a fixed story. */
    synchronized void recordHistory() {
        recorded = Optional.of(new RecordedHistory());
    }

    public synchronized SubmitResult submit(Command command) {
        var submission = new Submission(command, "test", atMillis);
        var applied = ClusterMachine.apply(state, state.index() + 1, submission);
        recorded.ifPresent(history -> history.record(new AppliedCommand(state, submission, applied)));
        atMillis += 1_000;
        state = applied.state();
        listeners.forEach(l -> l.accept(applied.events()));
        return SubmitResult.of(applied);
    }

    /** Pushes a kit of node-b to the other nodes. */
    private SubmitResult push(AdminRequest.PushKit push) {
        var file = new PushedFile(push.name() + ".js", PushedFile.Mode.PLAIN, "ZXhwb3J0");
        var outcome = submit(new Command.PushKit(push.name(), B, push.to(), List.of(file)));
        if (owners == Owners.AT_ONCE) {
            state.kits()
                    .pushed()
                    .values()
                    .forEach(kit -> List.of(A, B, C).stream()
                            .filter(kit::isFor)
                            .forEach(n -> reportKits(n, Map.of(kit.name(), kit.number()))));
        }
        return outcome;
    }

    /** Node-b writes the kit, and pushes it to the other nodes. */
    private SubmitResult install(AdminRequest.InstallKit install) {
        installed.put(install.name(), install.files());
        return push(new AdminRequest.PushKit(install.name(), List.of(), install.to(), install.timeoutMillis()));
    }

    /** The files of the kits that clients have installed, by name. */
    synchronized Map<String, List<PushedFile>> installed() {
        return new TreeMap<>(installed);
    }

    synchronized void reportKits(NodeId node, Map<String, Long> taken) {
        var kits = new TreeMap<String, KitVersion>();
        Samples.KITS
                .kits()
                .forEach(k -> kits.put(KitCompatibility.baseName(k.name()), new KitVersion(k.version(), "3f2a9c01")));
        if (node.equals(A) && taken.isEmpty()) {
            kits.remove("web");
        }
        submit(new Command.ReportKits(node, 1, new KitReport(kits, new TreeMap<>(taken))));
    }

    /** Every owner carries out what the state asks of it. */
    synchronized void work() {
        state = new DryRun(state, atMillis).carryOut().state();
    }

    public synchronized void lose(NodeId node) {
        for (var author : List.of(A, B, C)) {
            if (!author.equals(node)) {
                submit(new Command.Suspect(author, 1, node, 1, 1));
            }
        }
    }

    @Override
    public synchronized AdminReply answer(AdminRequest request, String by) {
        if (request instanceof AdminRequest.Reasoned given) {
            reasons.add(given.reason());
        }
        if (nextAnswer.isPresent()) {
            var answer = nextAnswer.get();
            nextAnswer = Optional.empty();
            return answer;
        }
        return switch (request) {
            case AdminRequest.GetSnapshot _ -> {
                beforeSnapshot.run();
                if (owners == Owners.AT_ONCE) {
                    work();
                }
                yield new AdminReply.Snapshot(state, report());
            }
            case AdminRequest.Submit submit -> {
                if (commandsLeft-- <= 0) {
                    yield new AdminReply.Failed(AdminReply.Failure.NO_QUORUM, Message.of("no leader is known"));
                }
                submitter = by;
                overtaking.forEach(this::submit);
                overtaking = List.of();
                var result = submit(completion.apply(submit.command()));
                following.forEach(this::submit);
                following = List.of();
                yield new AdminReply.Submitted(result);
            }
            case AdminRequest.Operations operations -> history(operations);
            case AdminRequest.OneOperation(OperationId id) -> operation(id);
            case AdminRequest.Logs logs -> LogSamples.lines(logs);
            case AdminRequest.DaemonOutput asked -> LogSamples.output(asked);
            case AdminRequest.Audit audit -> LogSamples.audit(audit);
            case AdminRequest.Measurements asked -> LogSamples.measurements(asked);
            case AdminRequest.OperationsBetween asked ->
                silent.contains(asked.node())
                        ? noAnswer(asked.node())
                        : new AdminReply.History(
                                HistoryStory.operations().stream()
                                        .filter(each -> each.overlaps(asked.fromMillis(), asked.untilMillis()))
                                        .map(Operation::brief)
                                        .toList(),
                                List.of());
            case AdminRequest.ProtectionPeriods asked -> {
                var recorded = protectionPeriods.getOrDefault(asked.node(), List.of());
                yield new AdminReply.RecordedProtection(
                        recorded.stream().skip(asked.skip()).limit(1).toList(), asked.skip() + 1 < recorded.size());
            }
            case AdminRequest.DrillRecording _ -> new AdminReply.RecordedDrill("", List.of());
            case AdminRequest.Checks(NodeId node) -> checks(node);
            case AdminRequest.Repair repair -> {
                onRepair.run();
                yield checks(repair.node());
            }
            case AdminRequest.Rehearse(NodeId node, var tags) -> rehearsed(node, log -> rehearse(log, node, tags));
            case AdminRequest.AcceptRehearsal(NodeId node, var tags) -> rehearsed(node, log -> log.accepting(tags));
            case AdminRequest.ScanFiles scan ->
                silent.contains(scan.node())
                        ? noAnswer(scan.node())
                        : new AdminReply.ListedFiles(new FileListing(
                                1,
                                withOtherKit.contains(scan.node()) ? 2 : 1,
                                "",
                                "amd64",
                                1,
                                scan.tag().value().equals("web")
                                        ? files.getOrDefault(scan.node(), List.of())
                                        : List.of()));
            case AdminRequest.Rehearsals(NodeId node) -> rehearsed(node, log -> log);
            case AdminRequest.PassedPreflights _ -> new AdminReply.Preflighted(new TreeMap<>(passedPreflights));
            case AdminRequest.Kits _ -> kits;
            case AdminRequest.PushKit push -> new AdminReply.Submitted(push(push));
            case AdminRequest.ReviewPush review -> {
                overwritten.addAll(review.overwrite());
                yield edited;
            }
            case AdminRequest.KitEdits _ -> edited;
            case AdminRequest.RunKit run ->
                new AdminReply.KitRan(
                        "UNKNOWN",
                        run.action() + " of " + run.tag() + " threw",
                        "",
                        7,
                        List.of(
                                new AdminReply.KitLogLine("TRACE", "ctx.gate() = null"),
                                new AdminReply.KitLogLine("DEBUG", "at check (web.js:3)")),
                        List.of());
            case AdminRequest.OneKit(String name) ->
                name.contains(":") && kits.names().contains(name) ? kits : Samples.oneKit(name);
            case AdminRequest.KitFiles files -> Samples.KIT_FILES;
            case AdminRequest.InstallKit install -> new AdminReply.Submitted(install(install));
            case AdminRequest.Inspect inspect -> inspected(inspect);
            case AdminRequest.Examine(AdminRequest.Scope scope) -> examined;
            case AdminRequest.InspectOn asked ->
                remotely(asked, inspected(new AdminRequest.Inspect(asked.tag(), asked.inspection())));
            case AdminRequest.Probe asked -> probed(asked);
            case AdminRequest.ExamineOn asked ->
                remotely(asked, asked.node().equals(C) ? new AdminReply.Examined(List.of()) : examined);
            case AdminRequest.Configuration _ ->
                new AdminReply.Configured("250 ms + 1500 ms", configuration, configurationFile);
            case AdminRequest.Plugins plugins -> KitSamples.PLUGINS;
            case AdminRequest.ChangePlugin change ->
                new AdminReply.PluginChanged(change.change().word() + " " + change.subject());
            case AdminRequest.ChangePluginWith(var change, var options) ->
                new AdminReply.PluginChanged(change.change().word() + " " + change.subject() + " " + options);
            case AdminRequest.CopyFiles copy -> {
                files.put(copy.node(), files.getOrDefault(copy.from(), List.of()));
                yield new AdminReply.CopiedFiles("/var/lib/ark/replaced/1", new TreeMap<>());
            }
            case AdminRequest.SetSecret set ->
                new AdminReply.Submitted(submit(new Command.SetSecret(
                        set.name(), Integer.toString(set.value().hashCode()))));
            case AdminRequest.Secrets(NodeId node) -> silent.contains(node) ? noAnswer(node) : secrets(node);
            case AdminRequest.BetweenNodes _, AdminRequest.LastFiles _ ->
                throw new IllegalStateException("only nodes ask this");
            case AdminRequest.Fence(NodeId node, String _) -> {
                silence(node);
                yield new AdminReply.Fenced();
            }
            case AdminRequest.PlanRecovery _ ->
                new AdminReply.RecoveryPlan(state, recovered(), state.index(), 1, "/var/lib/ark/log.old-1");
            case AdminRequest.RecoverCluster _ -> {
                state = ClusterMachine.apply(
                                recovered(), state.index() + 2, new Submission(new Command.Join(A, 2), "", atMillis))
                        .state();
                yield new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("the node is stopping"));
            }
            case AdminRequest.FormCluster form -> new AdminReply.ClusterFormed("forming a new cluster");
            case AdminRequest.Run command -> throw new IllegalStateException("the admin server runs it");
            case AdminRequest.Login _ -> throw new IllegalStateException("the admin server answers it");
            case AdminRequest.Watch watch -> throw new IllegalStateException("a stream");
        };
    }

    /** Each node follows the log at once, and every cluster has begun with the secret {@code old}. */
    private AdminReply secrets(NodeId node) {
        var held = new TreeMap<>(Map.of("old", new AdminReply.HeldSecret(node.equals(B) ? 2 : 1, "")));
        var versions = new TreeMap<String, String>();
        state.secrets().forEach((name, change) -> {
            versions.put(name, change.version());
            held.compute(name, (_, _) -> change.isDeletion() ? null : new AdminReply.HeldSecret(change.index(), ""));
        });
        return new AdminReply.SecretList(1, held, versions);
    }

    /** Answers a check on another node: pending at the first request, and with the result at the second. */
    private AdminReply probed(AdminRequest.Probe request) {
        probes.add(request);
        var verdict = sightings.getOrDefault(request.node(), Sighting.Verdict.STOPPED);
        return silent.contains(request.node())
                ? noAnswer(request.node())
                : new AdminReply.Probed(request.tags().stream()
                        .map(tag -> new Sighting(tag, verdict, Message.of("pid 42"), Message.of("kill 42")))
                        .toList());
    }

    private AdminReply remotely(AdminRequest.ToNode request, AdminReply result) {
        if (silent.contains(request.node())) {
            return noAnswer(request.node());
        }
        return remoteChecks.add(request) ? new AdminReply.Pending() : result;
    }

    /** Every node checked everything 7 seconds ago. */
    private AdminReply checks(NodeId node) {
        var resources = new TreeMap<Tag, NodeReport.LocalReport>();
        state.resources()
                .keySet()
                .forEach(tag -> resources.put(
                        tag, new NodeReport.LocalReport("IN", running.getOrDefault(tag, ""), 60_000, 7_000, 0, "")));
        return silent.contains(node) || busy.contains(node) ? noAnswer(node) : new AdminReply.Checked(resources);
    }

    private static AdminReply noAnswer(NodeId node) {
        return new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("{} does not answer", node));
    }

    private AdminReply rehearsed(NodeId node, UnaryOperator<RehearsalLog> change) {
        if (silent.contains(node)) {
            return noAnswer(node);
        }
        var log = change.apply(rehearsals.getOrDefault(node, RehearsalLog.EMPTY));
        rehearsals.put(node, log);
        return new AdminReply.Rehearsed(new TreeSet<>(), log.latest(), log.days());
    }

    private RehearsalLog rehearse(RehearsalLog before, NodeId node, Set<Tag> tags) {
        var log = before;
        for (var tag : tags) {
            log = log.with(
                    tag,
                    Instant.ofEpochMilli(1_100_000).atZone(ZoneOffset.UTC),
                    findings.getOrDefault(node, RehearsalFindings.NONE));
        }
        return log;
    }

    private AdminReply history(AdminRequest.Operations operations) {
        askedForHistory = operations;
        var all = recorded.isPresent() ? recorded.get().operations() : HistoryStory.operations();
        return new AdminReply.History(
                all.stream()
                        .skip(Math.max(0, all.size() - operations.count()))
                        .filter(each ->
                                gaps.stream().noneMatch(gap -> each.overlaps(gap.fromMillis(), gap.untilMillis())))
                        .map(Operation::brief)
                        .toList(),
                List.copyOf(gaps));
    }

    private static AdminReply operation(OperationId id) {
        var found = HistoryStory.operations().stream()
                .filter(operation -> operation.id().equals(id))
                .toList();
        return found.isEmpty()
                ? new AdminReply.Failed(AdminReply.Failure.NOT_FOUND, Message.of("there is no operation {}", id))
                : new AdminReply.History(found, List.of());
    }

    private AdminReply.Inspected inspected(AdminRequest.Inspect inspect) {
        return switch (inspect.inspection()) {
            case QUICK_CHECK, TRACE ->
                new AdminReply.Inspected("HEALTHY", "answers", List.of("looked at " + inspect.tag()), List.of());
            case DEEP_CHECK -> new AdminReply.Inspected("FAILED", "answers, but slowly", List.of(), List.of());
            case PLAN -> new AdminReply.Inspected("OK", "", List.of("start it"), List.of());
            case SNAPSHOT -> new AdminReply.Inspected("OK", "", topology.lines().toList(), List.of());
            case PREFLIGHT -> new AdminReply.Inspected("OK", "", List.of(), preflight);
        };
    }

    NodeReport report() {
        return Samples.report(
                        B, quorum, state.nodes().keySet(), n -> quorum == NodeReport.Quorum.NO || silent.contains(n))
                .withVersion(version)
                .withProblems(ownProblems)
                .withUnprotectedSince(new TreeMap<>(unprotectedSince));
    }

    @Override
    public synchronized Subscription watch(long afterIndex, Consumer<List<ClusterEvent>> listener) {
        listeners.add(listener);
        listener.accept(
                state.events().stream().filter(e -> e.index() > afterIndex).toList());
        return () -> {};
    }

    @Override
    public void close() throws IOException {
        server.close();
    }

    private ClusterState recovered() {
        return Recovery.of(state, A, Set.of(), "root", state.index() + 1, atMillis);
    }
}
