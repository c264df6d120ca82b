package io.genericark.core.rules.services;

import io.genericark.core.MessageId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.command.RejectedException;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.rules.ClusterTransaction;
import io.genericark.core.rules.Preconditions;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Keeps the one name of each service. A service is named after its top resource until it has run or an operator has named it. From then on
 * the name stays, whatever is added or stopped, because alerts, metrics and scripts use it.
 *
 * <p>Services and resources share one set of names, so that a command takes either.
 */
public final class ServiceNames {

    private ServiceNames() {}

    public static void rename(ClusterTransaction tx, Command.RenameService c) {
        var service = Preconditions.knownService(tx, c.tag());
        if (service.name().equals(c.name())) {
            throw RejectedException.stale("the service is called {} already", c.name());
        }
        if (!service.members().contains(c.name())) {
            requireUnused(tx, c.name());
        }
        name(tx, service, c.name());
        tx.info(c.name(), MessageId.SERVICE_RENAMED, service.name(), c.name());
    }

    static void requireUnused(ClusterTransaction tx, Tag name) {
        var state = tx.state();
        if (state.knows(name)) {
            throw RejectedException.because(
                    "the service {} has the name or the resource {}. Next: choose another name",
                    Hierarchies.of(state, name).name(),
                    name);
        }
    }

    /** After a new dependency, the service keeps the name of one half: the one that an operator has named, that has run, or the larger one. */
    public static void joined(ClusterTransaction tx, ClusterState before, Tag parent, Tag child) {
        var halves = List.of(Hierarchies.of(before, parent), Hierarchies.of(before, child));
        halves.forEach(half -> name(tx, half, half.top()));
        halves.stream()
                .filter(half -> isLasting(before, half))
                .max(Comparator.<Hierarchy, Boolean>comparing(half -> before.isServiceName(half.name()))
                        .thenComparing(before::anyWanted)
                        .thenComparingInt(half -> half.members().size()))
                .ifPresent(half -> name(tx, Hierarchies.of(tx.state(), parent), half.name()));
    }

    /** After the end of a dependency, the name stays with the resource that has it as its tag, or else with the larger half. */
    public static void split(ClusterTransaction tx, ClusterState before, Tag parent, Tag child) {
        var whole = Hierarchies.of(before, parent);
        name(tx, whole, whole.top());
        var state = tx.state();
        Stream.of(Hierarchies.of(state, parent), Hierarchies.of(state, child))
                .filter(_ -> isLasting(before, whole))
                .max(Comparator.<Hierarchy, Boolean>comparing(
                                half -> half.members().contains(whole.name()))
                        .thenComparingInt(half -> half.members().size()))
                .ifPresent(half -> name(tx, half, whole.name()));
    }

    private static boolean isLasting(ClusterState state, Hierarchy service) {
        return state.has(Feature.STABLE_NAMES)
                && (!service.name().equals(service.top())
                        || state.placementOf(service.key()).epoch() > 0);
    }

    static void name(ClusterTransaction tx, Hierarchy service, Tag name) {
        tx.policies = tx.policies.withRules(tx.policies.rules().with(service, name));
    }
}
