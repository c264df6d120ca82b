package io.genericark.shell.command.cluster;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.KitList;
import io.genericark.admin.AdminRequest;
import io.genericark.codec.SubmitResult;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.CommandValidation;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.placement.Colocation;
import io.genericark.core.resource.DesiredState;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Drain;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.Limit;
import io.genericark.core.state.NodeMode;
import io.genericark.core.state.NodeRole;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.definition.Push;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.view.ClusterSnapshot;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A copy of a cluster without its resources, in memory. The commands of a definition file run on it: they have the same results as on an
 * empty cluster, and change nothing. For one thread.
 */
final class InMemoryCluster implements NodeAccess.Transport {
    private static final String BY = "definition";

    private final ClusterSnapshot original;
    private final Function<AdminRequest, KitList> kits;
    /** The nodes that resources are still extended to, although a recovery has left them out. */
    private final Set<NodeId> former;

    private ClusterState state = ClusterState.EMPTY;
    private final TreeMap<Tag, DesiredState> goals = new TreeMap<>();
    private final TreeMap<Tag, Monitoring> monitoring = new TreeMap<>();
    private final TreeMap<NodeId, NodeMode> modes = new TreeMap<>();

    /**
     * Its nodes never join, so nothing is placed, and no order of commands is wrong because of where something runs.
     *
     * @param kits answers {@link AdminRequest.Kits} and {@link AdminRequest.OneKit}
     */
    InMemoryCluster(ClusterSnapshot original, Function<AdminRequest, KitList> kits) {
        this(original, members(original), original.state().nodes().keySet(), kits);
    }

    /**
     * Creates an empty cluster like the original, but with these members.
     *
     * @param present the other voters are former members
     */
    InMemoryCluster(
            ClusterSnapshot original,
            SortedMap<NodeId, NodeRole> members,
            Set<NodeId> present,
            Function<AdminRequest, KitList> kits) {
        former = members.keySet().stream()
                .filter(node -> members.get(node) == NodeRole.VOTER && !present.contains(node))
                .collect(Collectors.toSet());
        this.original = original;
        this.kits = kits;
        apply(new Command.Form(original.state().cluster(), original.state().timing(), members));
    }

    private static SortedMap<NodeId, NodeRole> members(ClusterSnapshot original) {
        var members = new TreeMap<NodeId, NodeRole>();
        original.state().nodes().values().forEach(node -> members.put(node.id(), node.role()));
        original.state().resources().values().stream()
                .flatMap(resource -> resource.priorities().keySet().stream())
                .forEach(node -> members.putIfAbsent(node, NodeRole.VOTER));
        return members;
    }

    /**
     * Prepares for the command with these words. A former member is a voter only for one that gives priorities. For all others it is a
     * witness, which a new resource is not extended to, and which needs no parameters for fencing.
     */
    void expect(List<String> words) {
        if (!former.isEmpty()) {
            var role = words.indexOf("extend") == 1 || words.stream().anyMatch(word -> word.startsWith("--extend"))
                    ? NodeRole.VOTER
                    : NodeRole.WITNESS;
            var nodes = new TreeMap<>(state.nodes());
            nodes.replaceAll((id, node) -> former.contains(id) ? node.withRole(role) : node);
            state = state.withNodes(nodes);
        }
    }

    /** What has been defined so far. What no command was about is left open. */
    Definition definition() {
        var whole = Definition.of(state);
        whole.goals().forEach((tag, goal) -> {
            if (goal == DesiredState.IN_SERVICE) {
                goals.put(tag, goal);
            }
        });
        goals.keySet().retainAll(whole.resources().keySet());
        monitoring.keySet().retainAll(whole.resources().keySet());
        return new Definition(
                whole.pushed(),
                whole.resources(),
                whole.dependencies(),
                goals,
                monitoring,
                modes,
                whole.rules(),
                whole.replication(),
                whole.fencing());
    }

    /** The colocation policies as they were set, including the parts that {@link #definition} leaves out. */
    Map<Tag, Colocation> colocations() {
        return state.policies().rules().colocations();
    }

    /** Stands in for a resource that could not be created. Does nothing if the tag exists. */
    void addPlaceholder(String tag, String kit) {
        var _ = apply(new Command.CreateResource(Resource.of(new Tag(tag), kit, tag, new TreeMap<>())));
    }

    @Override
    public AdminReply ask(AdminRequest request) {
        return switch (request) {
            case AdminRequest.GetSnapshot _ -> new AdminReply.Snapshot(state, original.report());
            // nothing else changes a draft, so the condition always holds
            case AdminRequest.Submit(Command.CompareAndSet conditional, long _, String _) ->
                submit(conditional.change());
            case AdminRequest.Submit(Command command, long _, String _) -> submit(command);
            case AdminRequest.PushKit push -> new AdminReply.Submitted(apply(pushed(push)));
            case AdminRequest.ReviewPush _ -> AdminReply.KitEdited.nowhere();
            case AdminRequest.Kits _, AdminRequest.OneKit _ -> kits.apply(request);
            case AdminRequest.Watch _,
                    AdminRequest.Run _,
                    AdminRequest.Login _,
                    AdminRequest.Operations _,
                    AdminRequest.OneOperation _,
                    AdminRequest.ToNode _,
                    AdminRequest.Inspect _,
                    AdminRequest.Examine _,
                    AdminRequest.Fence _,
                    AdminRequest.SetSecret _,
                    AdminRequest.FormCluster _,
                    AdminRequest.PlanRecovery _,
                    AdminRequest.RecoverCluster _,
                    AdminRequest.Configuration _,
                    AdminRequest.Plugins _,
                    AdminRequest.ChangePluginWith _,
                    AdminRequest.KitFiles _,
                    AdminRequest.RunKit _,
                    AdminRequest.InstallKit _,
                    AdminRequest.ChangePlugin _ ->
                new AdminReply.Failed(AdminReply.Failure.REFUSED, Message.of("this defines nothing of a cluster"));
        };
    }

    @Override
    public boolean runsServices() {
        return false;
    }

    private AdminReply submit(Command command) {
        var problem = CommandValidation.problem(command);
        if (problem.isPresent()) {
            return new AdminReply.Failed(AdminReply.Failure.REFUSED, problem.get());
        }
        if (command instanceof Command.SetAddress) {
            return new AdminReply.Failed(
                    AdminReply.Failure.REFUSED,
                    Message.of("the address of a node is not part of the definition of a cluster"));
        }
        if (command instanceof Command.SetTiming) {
            return new AdminReply.Failed(
                    AdminReply.Failure.REFUSED, Message.of("the timing is not part of the definition of a cluster"));
        }
        var result = result(
                command instanceof Command.Restore(Tag tag, var _, var _) ? new Command.Restore(tag, null) : command);
        var excess = Limit.refusal(state, result.state());
        if (excess.isPresent()) {
            return new AdminReply.Failed(AdminReply.Failure.REFUSED, excess.get());
        }
        note(command);
        return new AdminReply.Submitted(keep(result));
    }

    /** Records the goal that a command states. Even a command that changes nothing counts as part of the definition. */
    private void note(Command command) {
        if (command instanceof Command.Remove(Tag tag, String _)) {
            Hierarchies.withAncestors(state, tag).forEach(each -> goals.put(each, DesiredState.OUT_OF_SERVICE));
        } else if (command instanceof Command.SetMonitoring(Tag tag, Monitoring next)) {
            monitoring.put(tag, next);
        } else if (command instanceof Command.SetMode(NodeId node, NodeMode next, Drain _)) {
            modes.put(node, next);
        } else if (command instanceof Command.EndMode(NodeId node, NodeMode ended)) {
            modes.merge(node, NodeMode.ONLINE, (defined, online) -> defined == ended ? online : defined);
        }
    }

    private SubmitResult apply(Command command) {
        return keep(result(command));
    }

    private CommandResult result(Command command) {
        return ClusterMachine.applyToDraft(state, state.index() + 1, new Submission(command, BY, original.nowMillis()));
    }

    private SubmitResult keep(CommandResult result) {
        state = result.state();
        return SubmitResult.of(result);
    }

    private Command pushed(AdminRequest.PushKit push) {
        return new Push(push.to(), new TreeSet<>(push.helpers()))
                .command(push.name(), state.nodes().firstKey());
    }
}
