package io.genericark.node.checks;

import io.genericark.api.Ability;
import io.genericark.api.DataCheck;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Action;
import io.genericark.core.resource.DataCopy;
import io.genericark.core.resource.DataState;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitDiagnostics;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Asks the kits of this node's services to check the copies of their data at each tick, and reports changes to the cluster. */
public final class DataMonitor implements PeriodicCheck<Tag> {
    private final NodeId self;
    private final CheckPort outside;
    private final Map<Tag, Diagnostic> failures = new TreeMap<>();

    DataMonitor(NodeId self, CheckPort outside) {
        this.self = self;
        this.outside = outside;
    }

    /** Why the other copies may not be marked as outdated: without a check, they would stay so for good. */
    public static Optional<Message> refusal(ClusterState state, List<KitInfo> kits, Command.OutdateData command) {
        var resource = state.resources().get(command.tag());
        return resource == null || state.data().containsKey(resource.tag()) || isChecked(resource, kits)
                ? Optional.empty()
                : Optional.of(Message.of(
                        "the kit of {} has no dataCheck, so its copies would stay outdated for good; nothing was done. Next:"
                                + " name the resource of the replicated storage: ark resource list",
                        resource.tag()));
    }

    /** Whether the kit of the resource replicates data. */
    public static boolean isChecked(Resource resource, List<KitInfo> kits) {
        var name = KitCompatibility.baseName(resource.kit());
        return kits.stream()
                .anyMatch(kit ->
                        kit.descriptor().name().equals(name) && kit.abilities().contains(Ability.DATA_CHECK));
    }

    @Override
    public Collection<Tag> subjects() {
        var state = outside.state();
        var kits = outside.kits();
        return state.resources().values().stream()
                .filter(resource -> isServed(state, resource)
                        && isChecked(resource, kits)
                        && !state.replicationOf(resource.tag()).isOn())
                .map(Resource::tag)
                .toList();
    }

    @Override
    public Duration run(Tag tag) throws InterruptedException {
        var state = outside.state();
        var resource = state.resources().get(tag);
        var failure = resource != null && isServed(state, resource) ? check(state, resource) : Optional.<String>empty();
        failures.remove(tag);
        failure.ifPresent(why -> failures.put(
                tag,
                Diagnostic.warning(
                        Message.of(MessageId.COPIES_NOT_CHECKED, tag),
                        Message.unstructured(KitDiagnostics.cut(why)),
                        Message.literal("ark data"))));
        return Duration.ZERO;
    }

    @Override
    public void settle() {
        if (!failures.isEmpty()) {
            failures.keySet().retainAll(subjects());
        }
        outside.report("data", List.copyOf(failures.values()));
    }

    private boolean isServed(ClusterState state, Resource resource) {
        var placement = state.placementOf(resource.tag());
        return placement.phase() == Phase.PLACED
                && self.equals(placement.owner())
                && state.statusOf(resource.tag(), self).state().inService();
    }

    /**
     * Returns why the check failed, if it did.
     *
     * @param before read before the check begins, so that a report is ignored if a copy was outdated in the meantime
     */
    private Optional<String> check(ClusterState before, Resource resource) throws InterruptedException {
        var placement = before.placementOf(resource.tag());
        var timeoutMillis = 2 * resource.policy().timeoutMillis(Action.QUICK_CHECK); // it may wait for a quickCheck
        var answer = outside.inspect(
                KitAction.DATA_CHECK,
                resource,
                placement.parametersOn(self, resource),
                resource.policy().checkTimeoutMillis());
        var finished = KitAnswers.await(answer, timeoutMillis);
        if (finished.outcome() != Outcome.OK) {
            return finished.outcome() == Outcome.CANCELLED ? Optional.empty() : Optional.of(finished.reason());
        }
        var known = before.dataOf(resource.tag());
        var copies = copies(resource, finished.copies());
        if (known.differsFrom(copies)) {
            outside.propose(new Command.ReportData(
                    self, placement.incarnation(), placement.epoch(), resource.tag(), known.version(), copies));
        }
        return Optional.empty();
    }

    /** The reported copies on the nodes that the resource is extended to, which a kit does not know. */
    private static SortedMap<NodeId, DataCopy> copies(Resource resource, List<DataCheck.Copy> reported) {
        var copies = new TreeMap<NodeId, DataCopy>();
        for (var node : resource.priorities().keySet()) {
            reported.stream()
                    .filter(copy -> copy.node().equals(node.value()))
                    .forEach(copy -> copies.put(
                            node,
                            new DataCopy(
                                    state(copy.state()),
                                    KitDiagnostics.cut(copy.why()),
                                    KitDiagnostics.cut(copy.next()))));
        }
        return copies;
    }

    private static DataState state(DataCheck.State state) {
        return switch (state) {
            case CURRENT -> DataState.CURRENT;
            case OUTDATED -> DataState.OUTDATED;
            case INCONSISTENT -> DataState.INCONSISTENT;
            case SPLIT_BRAIN -> DataState.SPLIT_BRAIN;
        };
    }
}
