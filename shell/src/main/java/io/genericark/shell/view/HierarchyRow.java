package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.health.ReleaseProblems;
import io.genericark.core.resource.Hierarchy;
import io.genericark.core.state.PausedParts;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * A hierarchy and where the cluster has placed it.
 *
 * @param phase OUT, PLACED, UNPROTECTED or RELEASING
 * @param next the node to move to after its release; empty = the best one
 * @param wanted IN_SERVICE when any of its resources is wanted in service
 * @param inService whether all wanted resources are in service
 * @param serving whether the resource that names it is one of them
 * @param retries how often it was retried everywhere since it was last stable or requested
 * @param triedAgainInMillis about how long until the next retry; -1 when none is pending
 * @param waitsFor releases of lost nodes that must end before anything is restored; empty when there are none
 * @param blocked what its owner could not take out of service, with the reason; it may still run there
 * @param partsDown the wanted resources that it runs without, because they or what they need have failed
 */
public record HierarchyRow(
        String name,
        List<String> members,
        String phase,
        String owner,
        String next,
        long epoch,
        String wanted,
        boolean inService,
        boolean serving,
        Message cause,
        long sinceMillisAgo,
        Map<String, String> failedOn,
        int retries,
        long triedAgainInMillis,
        String waitsFor,
        Map<String, String> blocked,
        List<String> partsDown) {
    public HierarchyRow {
        members = List.copyOf(members);
        partsDown = List.copyOf(partsDown);
        failedOn = new TreeMap<>(failedOn);
        blocked = new TreeMap<>(blocked);
    }

    static HierarchyRow of(ClusterSnapshot snapshot, Hierarchy hierarchy) {
        var state = snapshot.state();
        var placement = state.placementOf(hierarchy.key());
        var failedOn = new TreeMap<String, String>();
        placement.failedOn().forEach((node, why) -> failedOn.put(node.value(), why.text()));
        var blocked = new TreeMap<String, String>();
        placement.release().blocked().forEach((tag, why) -> blocked.put(tag.value(), why));
        return new HierarchyRow(
                hierarchy.name().value(),
                hierarchy.members().stream().map(Tag::value).toList(),
                placement.phase().name(),
                Objects.toString(placement.owner(), ""),
                Objects.toString(placement.next(), ""),
                placement.epoch(),
                state.anyWanted(hierarchy) ? "IN_SERVICE" : "OUT_OF_SERVICE",
                snapshot.inService(hierarchy, placement),
                snapshot.view().isServing(hierarchy, placement),
                placement.cause(),
                snapshot.millisSince(placement.sinceMillis()),
                failedOn,
                placement.retries(),
                snapshot.millisToRetry(hierarchy),
                ReleaseProblems.awaited(snapshot.view(), hierarchy.key()),
                blocked,
                PausedParts.down(state, hierarchy).stream().map(Tag::value).toList());
    }
}
