package io.genericark.shell.session;

import io.genericark.admin.AdminClient;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.Permission;
import io.genericark.admin.ProtectionCache;
import io.genericark.admin.UnreadableReplyException;
import io.genericark.core.DurationText;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.history.OperationId;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.Hierarchies;
import io.genericark.process.SystemErrors;
import io.genericark.shell.view.ClusterSnapshot;
import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests to the node behind a socket, one connection each. Blocks; every failure is a {@link CommandFailure}. */
public final class NodeAccess {
    /** Carries a request to something that answers like a node. */
    @FunctionalInterface
    public interface Transport {
        AdminReply ask(AdminRequest request) throws IOException;

        /** How long a report waits for what only another node knows. */
        default Duration patience() {
            return Duration.ofSeconds(1);
        }

        /** Whether commands can harm a service. False for a cluster in memory, on which nothing is ever placed. */
        default boolean runsServices() {
            return true;
        }

        /** The permission of the user, if it is not that of this process. */
        default Optional<Permission> permission() {
            return Optional.empty();
        }

        /** See {@link NodeAccess#requireClient}. */
        default void requireClient() {}
    }

    private final Path socket;
    private final Time time;
    private final Transport transport;
    private final ProtectionCache verdicts;

    public NodeAccess(Path socket, Time time) {
        this(
                socket,
                time,
                request -> {
                    try (var client = AdminClient.connect(socket)) {
                        return client.ask(request);
                    }
                },
                new ProtectionCache());
    }

    /** Creates an access that has no socket, and so no events to watch. */
    public NodeAccess(Transport transport, Time time) {
        this(transport, time, new ProtectionCache());
    }

    /** Creates an access inside a node, which has the verdicts on its state already. */
    public NodeAccess(Transport transport, Time time, ProtectionCache verdicts) {
        this(Path.of(""), time, transport, verdicts);
    }

    private NodeAccess(Path socket, Time time, Transport transport, ProtectionCache verdicts) {
        this.socket = socket;
        this.time = time;
        this.transport = transport;
        this.verdicts = verdicts;
    }

    /** The cluster as this node knows it now. */
    public ClusterSnapshot snapshot() {
        var snapshot = bareSnapshot();
        return snapshot.kitProblems().isEmpty()
                ? snapshot
                : new ClusterSnapshot(
                        snapshot.state(), snapshot.report(), snapshot.nowMillis(), kitSources(), Map.of(), verdicts);
    }

    /** Gets the cluster's snapshot in one request, without the sources of kits. */
    public ClusterSnapshot bareSnapshot() {
        var seen = ask(new AdminRequest.GetSnapshot(), AdminReply.Snapshot.class);
        return new ClusterSnapshot(seen.state(), seen.node(), time.nowMillis(), Map.of(), Map.of(), verdicts);
    }

    /** When the other nodes last checked the resources that they own. One that does not answer at once is left out: it may just have died. */
    public Map<Tag, Long> checksElsewhere(ClusterSnapshot snapshot) throws InterruptedException {
        var state = snapshot.state();
        var owners = state.placements().values().stream()
                .flatMap(placement -> Stream.ofNullable(placement.owner()))
                .filter(owner -> !owner.equals(snapshot.report().node()) && snapshot.isHeard(owner))
                .collect(Collectors.toSet());
        var checked = new HashMap<Tag, Long>();
        EachNode.askAhead(
                        transport.patience(),
                        owners,
                        owner -> ofNode(new AdminRequest.Checks(owner), AdminReply.Checked.class))
                .await()
                .forEach((owner, answer) -> answer.resources().forEach((tag, local) -> {
                    if (local.checkedMillisAgo() >= 0
                            && state.resources().containsKey(tag)
                            && owner.equals(state.placementOf(tag).owner())) {
                        checked.put(tag, time.nowMillis() - local.checkedMillisAgo());
                    }
                }));
        return checked;
    }

    /** A question that is on its way to another node. */
    interface Question<T> {
        /** Waits for the answer; empty if that node is silent or slow, or too old to know the request. */
        Optional<T> answer() throws InterruptedException;
    }

    /** Asks another node, and returns at once. */
    <T extends AdminReply> Question<T> askAhead(
            ClusterSnapshot snapshot, AdminRequest.ToNode request, Class<T> expected) {
        var heard = Stream.of(request.node()).filter(snapshot::isHeard).toList();
        var answers = EachNode.askAhead(transport.patience(), heard, _ -> ofNode(request, expected));
        return () -> answers.await().values().stream().findAny();
    }

    /** Whether the owner runs an action for the resource, or for one that needs it. Fails if an owner that is heard does not answer. */
    public boolean isOwnerBusyWith(ClusterSnapshot snapshot, Tag tag) {
        var owner = snapshot.state().placementOf(tag).owner();
        if (owner == null || !snapshot.isHeard(owner)) {
            return false;
        }
        var resources = owner.equals(snapshot.report().node())
                ? snapshot.report().resources()
                : ofNode(new AdminRequest.Checks(owner), AdminReply.Checked.class)
                        .resources();
        return Hierarchies.withAncestors(snapshot.state(), tag).stream()
                .flatMap(each -> Stream.ofNullable(resources.get(each)))
                .anyMatch(local -> !local.running().isEmpty());
    }

    /** Asks the node that a request names, and fails as a request to this node does. */
    public <T extends AdminReply> T order(AdminRequest.ToNode request, Class<T> expected) {
        return ask(request, expected);
    }

    /** A copy that gives up on a request after this time, because the node may be frozen. */
    public NodeAccess within(Duration longest) {
        return with(request -> {
            var answer = new FutureTask<>(() -> transport.ask(request));
            Thread.ofVirtual().start(answer);
            try {
                return answer.get(longest.toMillis(), TimeUnit.MILLISECONDS);
            } catch (ExecutionException e) {
                var cause = Objects.requireNonNullElse(e.getCause(), e);
                throw new IOException(cause.getMessage(), cause);
            } catch (TimeoutException e) {
                throw Exit.UNREACHABLE.failure(
                        "the node on {} has not answered for {}. Next: systemctl status ark",
                        socket,
                        DurationText.text(longest.toMillis()));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new ClosedByInterruptException();
            } finally {
                answer.cancel(true);
            }
        });
    }

    private NodeAccess with(Transport other) {
        return new NodeAccess(socket, time, other, verdicts);
    }

    public boolean runsServices() {
        return transport.runsServices();
    }

    /** What the user may request. */
    public Permission permission() {
        var ofCaller = transport.permission();
        return ofCaller.isPresent() ? ofCaller.get() : Permission.ofThisProcess(socket);
    }

    /**
     * Makes a node that runs this command hand it back to its client. For a command that is about to make several changes, and may wait
     * or ask between them: after the first, a node can neither ask the user, nor tell what Ctrl-C has left undone.
     */
    public void requireClient() {
        transport.requireClient();
    }

    public Path socket() {
        return socket;
    }

    /** A token with which the web UI's service logs this user in. */
    public String issueToken() {
        return ask(new AdminRequest.IssueToken(), AdminReply.Token.class).token();
    }

    public AdminReply.User redeem(String token) {
        return ask(new AdminRequest.RedeemToken(token), AdminReply.User.class);
    }

    /** A copy that acts under another user's name, through the socket of that user's role. */
    public NodeAccess actingFor(AdminReply.User user) {
        return with(request -> {
            try (var client = AdminClient.connect(user.permission().socket(socket))) {
                var named = client.ask(new AdminRequest.ActFor(user.name()));
                return named instanceof AdminReply.User ? client.ask(request) : named;
            }
        });
    }

    /** The node's reply as it is, even if it is a failure. */
    public AdminReply forward(AdminRequest request) {
        try {
            return transport.ask(request);
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private Map<String, String> kitSources() {
        return kits().kits().stream()
                .collect(Collectors.toMap(
                        kit -> KitCompatibility.baseName(kit.name()), AdminReply.Kit::source, (first, same) -> first));
    }

    /** What this node knows of the past. */
    public AdminReply.History history(AdminRequest.Operations operations) {
        return ask(operations, AdminReply.History.class);
    }

    public AdminReply.History operation(OperationId id) {
        return ask(new AdminRequest.OneOperation(id), AdminReply.History.class);
    }

    /** The kits of this node. */
    public AdminReply.KitList kits() {
        return ask(new AdminRequest.Kits(), AdminReply.KitList.class);
    }

    /** The list to find a kit in: all kits of this node, or just this one if it is made or loaded on demand. */
    public AdminReply.KitList kitsFor(String name) {
        if (name.indexOf(':') < 0) {
            var all = kits();
            if (has(all, name) || !all.names().contains(name)) {
                return all;
            }
        }
        return ask(new AdminRequest.OneKit(name), AdminReply.KitList.class);
    }

    /**
     * The node's kits, for a command that needs the named one. If the node does not know it, it reads its kits again first,
     * because the files may just have been copied.
     */
    public AdminReply.KitList kitsToUse(String name) {
        var known = kitsFor(name);
        if (name.indexOf(':') >= 0 || has(known, name)) {
            return known;
        }
        var read = ask(new AdminRequest.OneKit(name), AdminReply.KitList.class);
        return has(read, name) ? read : kits();
    }

    /** Makes the node read its kits again now, and returns all of them. */
    public AdminReply.KitList kitsReadAgain(String name) {
        var _ = ask(new AdminRequest.OneKit(name), AdminReply.KitList.class);
        return kits();
    }

    private static boolean has(AdminReply.KitList list, String name) {
        return list.kits().stream().anyMatch(kit -> kit.name().equals(name));
    }

    /** The kit jars of this node. */
    public AdminReply.PluginList plugins() {
        return ask(new AdminRequest.Plugins(), AdminReply.PluginList.class);
    }

    /** Returns when the change is in effect. */
    public AdminReply.PluginChanged changePlugin(AdminRequest.ChangePlugin change, AdminRequest.PluginOptions options) {

        return ask(
                options.equals(AdminRequest.PluginOptions.NONE)
                        ? change
                        : new AdminRequest.ChangePluginWith(change, options),
                AdminReply.PluginChanged.class);
    }

    /** Returns when the machine is confirmed off. */
    public void fence(NodeId node, String reason) {
        ask(new AdminRequest.Fence(node, reason), AdminReply.Fenced.class);
    }

    public AdminReply.ClusterFormed formCluster() {
        return ask(new AdminRequest.FormCluster(), AdminReply.ClusterFormed.class);
    }

    public AdminReply.RecoveryPlan planRecovery() {
        return ask(new AdminRequest.PlanRecovery(), AdminReply.RecoveryPlan.class);
    }

    public void recoverCluster(long lastIndex, String reason) {
        ask(new AdminRequest.RecoverCluster(lastIndex, reason), AdminReply.ClusterFormed.class);
    }

    public AdminReply.Configured configuration() {
        return ask(new AdminRequest.Configuration(), AdminReply.Configured.class);
    }

    public AdminReply.Inspected inspect(AdminRequest.Inspect inspect) {
        return ask(inspect, AdminReply.Inspected.class);
    }

    /** Blocks until the preflights of all kits are done. */
    public AdminReply.Examined examine(AdminRequest.Examine examine) {
        return ask(examine, AdminReply.Examined.class);
    }

    /** The script kits of this node with their files. */
    public AdminReply.KitFileList kitFiles() {
        return ask(new AdminRequest.KitFiles(), AdminReply.KitFileList.class);
    }

    public AdminReply.Submitted install(AdminRequest.InstallKit install) {
        return ask(install, AdminReply.Submitted.class);
    }

    public AdminReply.Submitted setSecret(AdminRequest.SetSecret request) {
        return ask(request, AdminReply.Submitted.class);
    }

    /** Asks which edited files a push would replace. */
    public AdminReply.KitEdited review(AdminRequest.ReviewPush review) {
        return ask(review, AdminReply.KitEdited.class);
    }

    public AdminReply.KitRan run(AdminRequest.RunKit run) {
        return ask(run, AdminReply.KitRan.class);
    }

    public AdminReply.Submitted push(AdminRequest.PushKit push) {
        return ask(push, AdminReply.Submitted.class);
    }

    public AdminReply.Submitted submit(AdminRequest.Submit submit) {
        return ask(submit, AdminReply.Submitted.class);
    }

    /** Asks for something that a certain node knows. A failure says which node did not answer, and why. */
    public <T extends AdminReply> T ofNode(AdminRequest request, Class<T> expected) {
        try {
            var reply = transport.ask(request);
            if (reply instanceof AdminReply.Failed(AdminReply.Failure failure, Message text)) {
                throw new CommandFailure(
                        failure == AdminReply.Failure.NOT_FOUND ? Exit.NOT_FOUND : Exit.UNREACHABLE, text);
            }
            return expect(expected, reply);
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    /** Passes on events as they are committed, until {@code more} returns false or Ctrl-C. */
    public void watch(long afterIndex, Predicate<AdminReply.Event> more) {
        try (var client = AdminClient.connect(socket)) {
            client.watch(afterIndex, reply -> more.test(expect(AdminReply.Event.class, reply)));
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private <T extends AdminReply> T ask(AdminRequest request, Class<T> expected) {
        try {
            return expect(expected, checked(request, transport.ask(request)));
        } catch (IOException e) {
            throw unreachable(e);
        }
    }

    private static AdminReply checked(AdminRequest request, AdminReply answer) {
        if (answer instanceof AdminReply.Failed(AdminReply.Failure failure, Message text)) {
            throw switch (failure) {
                case BAD_REQUEST -> Exit.FAILED.failure("the node rejected the request: {}. Nothing was done.", text);
                case NO_QUORUM ->
                    Exit.REFUSED.failure(
                            "NO QUORUM, so nothing was done: {}. Next: ark cluster quorum, ark node list", text);
                case UNKNOWN ->
                    Exit.FAILED.failure(
                            "the result is unknown: {}. Check before you repeat the command: ark status, ark history events",
                            text);
                case NOT_FOUND -> Exit.NOT_FOUND.failure(text);
                case REFUSED -> Exit.REFUSED.failure(text);
                case NOT_PERMITTED -> Exit.NOT_PERMITTED.failure(text);
                case UNAVAILABLE ->
                    request instanceof AdminRequest.ToNode
                            ? Exit.UNREACHABLE.failure(text) // it names the node
                            : Exit.UNREACHABLE.failure("this node cannot do this now: {}", text);
            };
        }
        return answer;
    }

    private CommandFailure unreachable(IOException e) {
        // an interrupt may close the channel of a thread that has already reacted to it
        if (e instanceof ClosedByInterruptException || Thread.currentThread().isInterrupted()) {
            return Exit.INTERRUPTED.failure("interrupted");
        }
        if (e instanceof UnreadableReplyException || e.getCause() instanceof UnreadableReplyException) {
            return Exit.FAILED.failure(
                    "this program cannot read the answer of the node, which seems to run a newer version of ark. Next: reopen this shell, or restart ark ui; then check ark status before you repeat a change");
        }
        var text = Objects.requireNonNullElseGet(e.getMessage(), e::toString);
        if (SystemErrors.isDenied(e)) {
            return Exit.NOT_PERMITTED.failure(
                    "no permission to use {}. Next: use sudo, or join the group named by ark.node.admin-group"
                            + " (for operators: ark.node.operator-group; for read access only: ark.node.read-group)",
                    socket);
        }
        return Exit.UNREACHABLE.failure(text);
    }

    private static <T extends AdminReply> T expect(Class<T> expected, AdminReply answer) {
        if (expected.isInstance(answer)) {
            return expected.cast(answer);
        }
        throw Exit.FAILED.failure("unexpected reply from the node; check that it runs the same version of ark");
    }
}
