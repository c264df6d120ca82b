package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminService;
import io.genericark.admin.NodeReport;
import io.genericark.admin.Permission;
import io.genericark.admin.ProtectionCache;
import io.genericark.api.Ability;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterSpec.Bounds;
import io.genericark.api.ParameterType;
import io.genericark.config.TimingBudget;
import io.genericark.consensus.SubmitException;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandValidation;
import io.genericark.core.command.Settings;
import io.genericark.core.history.OperationId;
import io.genericark.core.kit.PushRules;
import io.genericark.core.kit.PushedFile;
import io.genericark.core.kit.PushedKit;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.node.checks.DataMonitor;
import io.genericark.node.common.ConsensusLog;
import io.genericark.node.common.ReplicatedState;
import io.genericark.node.common.TimingInForce;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitHosts;
import io.genericark.node.kits.PushContents;
import io.genericark.node.kits.PushContents.Helpers;
import io.genericark.node.kits.ScriptsDirectory;
import io.genericark.node.membership.ClusterBootstrap;
import io.genericark.node.membership.ClusterRecovery;
import io.genericark.node.membership.MemberCommands;
import io.genericark.node.membership.UpgradeProgress;
import io.genericark.node.plugins.PluginService;
import io.genericark.node.secrets.NodeSecrets;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Answers administrators' requests. Blocks the connection's own thread, never the node's. */
final class NodeAdmin implements AdminService {
    private static final Duration SEEN_HERE_WITHIN = Duration.ofSeconds(2);
    private static final long LONGEST_WAIT_MILLIS = 60_000;
    private static final long LONGEST_DESCRIPTION_SECONDS = 30;

    private final NodeId self;
    private final ProtectionCache verdicts;
    private final MemberCommands members;
    private final UpgradeProgress upgrade;
    private final ClusterBootstrap bootstrap;
    private final ClusterRecovery recovery;
    private final ReplicatedState replicatedState;
    private final ConsensusLog log;
    private final KitHosts kitHosts;
    private final ScriptsDirectory scripts;
    private final PushReview pushReview;
    private final Supplier<NodeReport> report;
    private final Supplier<AdminReply.Configured> configured;
    private final PluginService plugins;
    private final NodeSecrets secrets;
    private final NodeInspections inspections;
    private final NodeHistory history;
    private final PeerRequests peers;
    private final NodeAudit audit;

    NodeAdmin(
            AdminWiring parts, NodeHistory history, PeerRequests peers, NodeAudit audit, NodeInspections inspections) {
        var node = parts.node();
        self = node.self();
        members = parts.membership().commands();
        upgrade = parts.monitoring().upgrade();
        bootstrap = parts.membership().bootstrap();
        recovery = parts.membership().recovery(parts.monitoring()::quorum);
        replicatedState = node.replicatedState();
        log = node.log();
        kitHosts = parts.monitoring().executor().kitHosts();
        scripts = parts.kits().scripts();
        pushReview = new PushReview(self, node::state, peers, parts.kits().pushed());
        report = parts.monitoring()::report;
        verdicts = parts.monitoring().verdicts();
        configured = () -> new AdminReply.Configured(
                TimingInForce.explain(node.settings(), node.state()),
                node.settings().configurationText(),
                node.settings().configurationFile().toString());
        plugins = parts.kits().plugins();
        secrets = parts.secrets();
        this.inspections = inspections;
        this.history = history;
        this.peers = peers;
        this.audit = audit;
    }

    @Override
    public AdminReply answer(AdminRequest request, String by) {
        var atMillis = System.currentTimeMillis();
        var reply = reply(request, by);
        audit.record(atMillis, request, by, reply);
        return reply;
    }

    @Override
    public void denied(AdminRequest request, String by, Permission permission) {
        audit.denied(System.currentTimeMillis(), request, by, permission);
    }

    @Override
    public int formatLevel() {
        return replicatedState.state().formatLevel();
    }

    @Override
    public ProtectionCache verdicts() {
        return verdicts;
    }

    private AdminReply reply(AdminRequest request, String by) {
        return switch (request) {
            case AdminRequest.GetSnapshot _ ->
                new AdminReply.Snapshot(replicatedState.state().withoutContents(), report.get());
            case AdminRequest.Submit submit -> submit(submit, by);
            case AdminRequest.PushKit push ->
                withFiles(
                        push,
                        files -> submit(
                                new Command.PushKit(push.name(), self, push.to(), files), push.timeoutMillis(), by));
            case AdminRequest.ReviewPush(AdminRequest.PushKit push, var overwrite) ->
                withFiles(push, files -> pushReview.ask(push.name(), push.to(), files, overwrite));
            case AdminRequest.RunKit run -> new TracedActions(self, kitHosts).run(replicatedState.state(), run);
            case AdminRequest.KitFiles files -> kitFiles();
            case AdminRequest.InstallKit install -> install(install, by);
            case AdminRequest.Operations asked -> history.latest(asked);
            case AdminRequest.OneOperation(OperationId id) -> history.one(id);
            case AdminRequest.BetweenNodes _ ->
                failed(Failure.BAD_REQUEST, Message.of("only nodes ask this of each other"));
            case AdminRequest.ToNode asked -> peers.ask(asked);
            case AdminRequest.SetSecret set -> setSecret(set, by);
            case AdminRequest.Kits kits -> kits();
            case AdminRequest.OneKit(String name) -> kit(name);
            case AdminRequest.Inspect inspect -> inspections.inspect(inspect);
            case AdminRequest.Examine(AdminRequest.Scope scope) -> inspections.examine(scope);
            case AdminRequest.Configuration configuration -> configured.get();
            case AdminRequest.Plugins asked -> plugins.list();
            case AdminRequest.ChangePlugin change -> plugins.change(change, AdminRequest.PluginOptions.NONE, by);
            case AdminRequest.ChangePluginWith(var change, var options) -> plugins.change(change, options, by);
            case AdminRequest.Fence(NodeId node, String _) ->
                new RequestedFencing(self, kitHosts, report, Thread::sleep).shutDown(replicatedState.state(), node);
            case AdminRequest.FormCluster form -> form(by);
            case AdminRequest.PlanRecovery _, AdminRequest.RecoverCluster _ -> recover(request, by);
            case AdminRequest.Run _ -> failed(Failure.BAD_REQUEST, Message.of("the admin server runs commands"));
            case AdminRequest.Login _ -> failed(Failure.BAD_REQUEST, Message.of("the admin server knows the users"));
            case AdminRequest.Watch watch -> failed(Failure.BAD_REQUEST, Message.of("watch is a stream"));
        };
    }

    private AdminReply submit(AdminRequest.Submit submit, String by) {
        if (submit.command() instanceof Command.PushKit) {
            return failed(
                    Failure.REFUSED, Message.of("kits are pushed from a node's own files. Next: ark kit push NAME"));
        }
        var problem = CommandValidation.problem(submit.command());
        if (problem.isPresent()) {
            return failed(Failure.REFUSED, problem.get());
        }
        Optional<Message> impossible = switch (Settings.unconditional(submit.command())) {
            case Command.SetTiming(Timing timing) -> TimingBudget.refusal(timing);
            case Command.OutdateData outdate ->
                DataMonitor.refusal(replicatedState.state(), kitHosts.kits().kits(), outdate);
            default -> Optional.empty();
        };
        if (impossible.isPresent()) {
            return failed(Failure.REFUSED, impossible.get());
        }
        if (submit.command() instanceof Command.ChooseStore && report.get().quorum() != NodeReport.Quorum.YES) {
            // the object is written before the command is submitted, and the other node may be acting by the present
            // one
            return failed(
                    Failure.NO_QUORUM,
                    Message.of("the store can be changed only while both nodes run and reach each other"));
        }
        var command = submit.command() instanceof Command.ConfirmLost(NodeId node, long incarnation, String said)
                ? new Command.ConfirmLost(node, incarnation, by)
                : submit.command();
        try {
            return submit(upgrade.complete(members.complete(command)), submit.timeoutMillis(), by);
        } catch (IllegalArgumentException e) {
            // an address that cannot be used, or a node that is not ready
            return failed(Failure.REFUSED, Message.of(e));
        }
    }

    /** Passes on the files of a kit as they are on this node's disk now, if it is usable here. */
    private AdminReply withFiles(AdminRequest.PushKit push, Function<List<PushedFile>, AdminReply> then) {
        var read = kit(push.name()); // its files may just have been copied or changed
        var ready = kitHosts.kits();
        var found = ready.kits().stream()
                .filter(k -> k.descriptor().name().equals(push.name()))
                .findFirst();
        if (found.isEmpty()) {
            return read instanceof AdminReply.KitList list
                    ? failed(Failure.NOT_FOUND, Message.unstructured(whyMissing(list)))
                    : read;
        }
        var source = found.get().source();
        if (scripts.isShipped(Path.of(source))) {
            try {
                return failed(
                        Failure.REFUSED,
                        Message.unstructured(scripts.whyShippedIsNotPushed(push.name(), Path.of(source))));
            } catch (IOException e) {
                return failed(Failure.REFUSED, Message.of("kit {} cannot be pushed: {}", push.name(), Message.of(e)));
            }
        }
        var refused =
                ready.refused().stream().filter(r -> r.file().equals(source)).findFirst();
        if (refused.isPresent()) {
            return failed(
                    Failure.REFUSED,
                    Message.of(
                            "{} is not usable; fix it first: {}",
                            source,
                            Message.unstructured(refused.get().reason())));
        }
        var harmful = whyHeldBack(push.name(), ready);
        if (harmful.isPresent()) {
            return failed(
                    Failure.REFUSED, Message.of("nothing was pushed, because {}", Message.unstructured(harmful.get())));
        }
        try {
            var contents = new PushContents(scripts, ready);
            var files = contents.files(Path.of(source), push.helpers(), Helpers.OWN);
            var problem = PushRules.problem(push.name(), files);
            if (problem != null) {
                return failed(Failure.REFUSED, problem);
            }
            var harm = contents.harm(
                    push.name(), Path.of(source), files, pushReview.pushed().lastPushed());
            return harm.isEmpty() ? then.apply(files) : failed(Failure.REFUSED, harm.get());
        } catch (IOException e) {
            return failed(Failure.REFUSED, Message.of("kit {} cannot be pushed: {}", push.name(), Message.of(e)));
        }
    }

    /** Why a push of the kit is held back: the warning of a local resource that the kit's current files would harm. */
    private Optional<String> whyHeldBack(String kit, FromHost.Ready ready) {
        var state = replicatedState.state();
        return state.resources().values().stream()
                .filter(resource -> KitCompatibility.baseName(resource.kit()).equals(kit)
                        && self.equals(state.placementOf(resource.tag()).owner()))
                .filter(resource -> ready.heldBack().contains(resource.tag().value()))
                .map(resource -> state.statusOf(resource.tag(), self).note())
                .map(note ->
                        note.isEmpty() ? "kit " + kit + " has changed, and the previous version stays in use" : note)
                .findFirst();
    }

    private static String whyMissing(AdminReply.KitList list) {
        return list.refused().stream()
                .map(AdminReply.RefusedKit::reason)
                .findFirst()
                .orElse("the kit has just been deleted. Next: ark kit list");
    }

    private AdminReply kitFiles() {
        var ready = kitHosts.kits();
        var found = new ArrayList<AdminReply.KitWithFiles>();
        var leftOut = new ArrayList<AdminReply.RefusedKit>();
        for (var kit : ready.kits()) {
            var source = Path.of(kit.source());
            if (scripts.contains(source)) {
                try {
                    var files = new PushContents(scripts, ready).files(source, List.of(), Helpers.ALL);
                    var problem = PushRules.problem(kit.descriptor().name(), files);
                    if (problem == null) {
                        found.add(new AdminReply.KitWithFiles(
                                kit.descriptor().name(), kit.descriptor().version(), files));
                    } else {
                        leftOut.add(new AdminReply.RefusedKit(kit.source(), problem.text()));
                    }
                } catch (IOException e) {
                    leftOut.add(new AdminReply.RefusedKit(kit.source(), String.valueOf(e.getMessage())));
                }
            }
        }
        return new AdminReply.KitFileList(found, leftOut);
    }

    /** Writes a kit here first, because the other nodes take it from this one. */
    private AdminReply install(AdminRequest.InstallKit install, String by) {
        var problem = PushRules.problem(install.name(), install.files());
        if (problem != null) {
            return failed(Failure.REFUSED, problem);
        }
        try {
            var number = replicatedState.state().kits().pushes() + 1;
            scripts.write(new PushedKit(install.name(), number, self, install.to(), install.files(), 0));
        } catch (IOException e) {
            return failed(Failure.REFUSED, Message.of("kit {} cannot be written: {}", install.name(), Message.of(e)));
        }
        // a backup is restored to replace what is there; each node keeps a copy of that
        var _ = pushReview.ask(
                install.name(),
                install.to(),
                install.files(),
                replicatedState.state().nodes().keySet());
        return submit(
                new Command.PushKit(install.name(), self, install.to(), install.files()), install.timeoutMillis(), by);
    }

    private AdminReply submit(Command command, long timeoutMillis, String by) {
        var millis = Math.clamp(timeoutMillis, 1, LONGEST_WAIT_MILLIS);
        try {
            var outcome = log.submit(command, by, Duration.ofMillis(millis)).get();
            // the leader has committed it: the next request to this node must see it, too
            replicatedState.awaitApplied(outcome.index(), SEEN_HERE_WITHIN);
            return new AdminReply.Submitted(outcome);
        } catch (ExecutionException e) {
            return switch (e.getCause()) {
                case SubmitException.NoQuorum none -> failed(Failure.NO_QUORUM, Message.of(none));
                case SubmitException.TooLong tooLong ->
                    failed(Failure.BAD_REQUEST, Message.of("the command is too long: {}", Message.of(tooLong)));
                case SubmitException unknown -> failed(Failure.UNKNOWN, Message.of(unknown));
                case null, default -> failed(Failure.UNKNOWN, Message.unstructured(String.valueOf(e.getCause())));
            };
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(Failure.UNKNOWN, Message.of("the node is stopping"));
        }
    }

    private AdminReply setSecret(AdminRequest.SetSecret request, String by) {
        return secrets.set(request, command -> submit(command, LONGEST_WAIT_MILLIS / 4, by));
    }

    private AdminReply form(String by) {
        try {
            return bootstrap.formNew(by);
        } catch (IOException e) {
            return failed(Failure.UNKNOWN, Message.of(e));
        }
    }

    private AdminReply recover(AdminRequest request, String by) {
        var kits = kitHosts.kits().kits();
        Predicate<Resource> isReplicated = resource -> DataMonitor.isChecked(resource, kits);
        try {
            if (request instanceof AdminRequest.RecoverCluster(long lastIndex, String _)) {
                recovery.recover(lastIndex, isReplicated, by);
                return new AdminReply.ClusterFormed("the node starts again with a new log");
            }
            return recovery.plan(isReplicated, by);
        } catch (IllegalArgumentException e) {
            return failed(Failure.REFUSED, Message.of(e));
        } catch (IOException e) {
            return failed(Failure.UNKNOWN, Message.of(e));
        }
    }

    private AdminReply kits() {
        var ready = kitHosts.kits();
        return new AdminReply.KitList(
                ready.kits().stream().map(NodeAdmin::kit).toList(),
                ready.refused().stream()
                        .map(r -> new AdminReply.RefusedKit(r.file(), r.reason()))
                        .toList(),
                ready.families().stream()
                        .map(f -> new AdminReply.KitFamily(f.name(), f.source(), f.summary(), f.members()))
                        .toList(),
                ready.unloaded().stream()
                        .map(k -> new AdminReply.UnloadedKit(k.name(), k.version(), k.summary(), k.source()))
                        .toList(),
                warnings());
    }

    private List<AdminReply.KitWarning> warnings() {
        return Stream.concat(
                        kitHosts.kits().warnings().stream().map(w -> new AdminReply.KitWarning(w.file(), w.text())),
                        kitHosts.awaitedKits().stream()
                                .map(
                                        name -> new AdminReply.KitWarning(
                                                name,
                                                "is installed, and takes effect when the running actions of this node have ended. Next: ark status, and then try again")))
                .toList();
    }

    /** A list with one kit: the full list lacks kits that are made on demand, and those whose files have just been copied. */
    private AdminReply kit(String name) {
        try {
            var described = kitHosts.describe(name).get(LONGEST_DESCRIPTION_SECONDS, TimeUnit.SECONDS);
            return new AdminReply.KitList(
                    described.kit().stream().map(NodeAdmin::kit).toList(),
                    described.kit().isPresent()
                            ? List.of()
                            : List.of(new AdminReply.RefusedKit(name, described.reason())),
                    List.of(),
                    List.of(),
                    warnings().stream()
                            .filter(w -> described
                                    .kit()
                                    .filter(k -> k.source().equals(w.source()))
                                    .isPresent())
                            .toList());
        } catch (TimeoutException e) {
            return failed(
                    Failure.UNAVAILABLE,
                    Message.of(
                            "the kit-host did not describe {} within {} s. Next: try again, or ark kit list",
                            name,
                            LONGEST_DESCRIPTION_SECONDS));
        } catch (ExecutionException e) {
            return failed(
                    Failure.UNAVAILABLE,
                    Message.of(
                            "the kit-host did not describe {}: {}. Next: try again, or ark status",
                            name,
                            Message.unstructured(KitAnswers.whyMissing(e))));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed(Failure.UNAVAILABLE, Message.of("the node is stopping"));
        }
    }

    static AdminReply.Kit kit(KitInfo info) {
        var d = info.descriptor();
        return new AdminReply.Kit(
                d.name(),
                d.version(),
                d.summary(),
                info.source(),
                info.abilities().stream().map(Ability::name).toList(),
                info.needs(),
                d.parameters().stream().map(spec -> parameter(info, spec)).toList(),
                d.timeouts().restore().toMillis(),
                d.timeouts().remove().toMillis(),
                d.timeouts().quickCheck().toMillis(),
                d.timeouts().recover().toMillis(),
                d.timeouts().release().toMillis(),
                info.guesses().stream()
                        .map(guess -> new AdminReply.Guess(guess.file(), guess.line(), guess.text(), guess.next()))
                        .toList(),
                info.agentParameters().isPresent());
    }

    private static AdminReply.Parameter parameter(KitInfo kit, ParameterSpec spec) {
        return new AdminReply.Parameter(
                spec.name(),
                spec.type().name(),
                spec.requirement() == ParameterSpec.Requirement.REQUIRED,
                spec.defaultText().orElse(""),
                spec.help(),
                choices(spec),
                kit.isAdvisory(spec.name()),
                spec.bounds() instanceof Bounds.Range range ? range : null);
    }

    private static List<String> choices(ParameterSpec spec) {
        if (spec.bounds() instanceof Bounds.OneOf(List<String> values)) {
            return values;
        }
        return spec.type() == ParameterType.FLAG ? List.of("true", "false") : List.of();
    }

    @Override
    public Subscription watch(long afterIndex, Consumer<List<ClusterEvent>> listener) {
        replicatedState.onEvents(listener);
        listener.accept(replicatedState.state().events().stream()
                .filter(e -> e.index() > afterIndex)
                .toList());
        return () -> replicatedState.removeEventListener(listener);
    }

    private static AdminReply.Failed failed(Failure failure, Message text) {
        return new AdminReply.Failed(failure, text);
    }
}
