package io.genericark.aws.vip.walk;

import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.VpcId;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The firewalls that a packet may pass.
 *
 * @param firewalls their ids by VPC, or by attachment where the firewall cannot be seen; several if AWS chooses among them
 */
record Inspection(Map<String, Set<String>> firewalls) {
    static final Inspection NONE = new Inspection(Map.of());

    /** Stands for the paths that miss the firewalls of a VPC, next to others that pass one. */
    private static final String BYPASS = "none";

    Inspection {
        firewalls = Collections.unmodifiableMap(new TreeMap<>(firewalls));
    }

    /** A copy that has passed one more firewall. */
    Inspection and(String where, String firewall) {
        Map<String, Set<String>> more = new HashMap<>(firewalls);
        more.merge(where, Set.of(firewall), Inspection::union);
        return new Inspection(more);
    }

    /** The union of two inspections, for a packet that may take either path. */
    Inspection or(Inspection other) {
        Map<String, Set<String>> either = new HashMap<>();
        union(firewalls.keySet(), other.firewalls.keySet())
                .forEach(where -> either.put(where, union(in(where), other.in(where))));
        return new Inspection(either);
    }

    /** Whether replies pass the same firewalls as these requests. A stateful firewall drops a flow of which it sees one half. */
    Verdict against(Inspection replies, TopologyIndex index) {
        return union(firewalls.keySet(), replies.firewalls.keySet()).stream()
                .map(where -> compare(where, in(where), replies.in(where), index))
                .reduce(Verdict.passes(List.of()), Verdict::and);
    }

    private static Verdict compare(String where, Set<String> requests, Set<String> replies, TopologyIndex index) {
        Set<String> all = union(requests, replies);
        if (all.size() == 1) {
            return Verdict.passes(List.of());
        }
        String reason = "requests pass " + shown(requests) + " in " + where + ", replies " + shown(replies);
        List<String> next = List.of();
        if (!all.contains(BYPASS)) {
            List<Attachment.ToVpc> attachments = index.attachmentsOf(new VpcId(where));
            if (attachments.stream()
                    .anyMatch(it -> it.applianceMode().equals(Optional.of(Attachment.ApplianceMode.ON)))) {
                return Verdict.passes(List.of());
            }
            if (attachments.stream().anyMatch(it -> it.applianceMode().isEmpty())) {
                return Verdict.passes(List.of("the attachment of " + where + " is in appliance mode"));
            }
            reason += ", and its attachment is not in appliance mode";
            next = attachments.stream()
                    .filter(it -> it.state() == Attachment.State.AVAILABLE)
                    .flatMap(it -> index.tgw(it.tgw()).stream()
                            .map(tgw ->
                                    AwsCommands.enableApplianceMode(tgw.place().region(), it.id())))
                    .toList();
        }
        // an instance may be a router, and a VPC that was not read may have no firewall
        boolean certain = Collections.disjoint(requests, replies)
                && all.stream().allMatch(id -> id.equals(BYPASS) || id.startsWith("vpce-"));
        return new Verdict(
                certain ? Verdict.Kind.BLOCKED : Verdict.Kind.UNKNOWN,
                reason + ": a stateful firewall drops such a flow",
                next,
                List.of());
    }

    private Set<String> in(String where) {
        return firewalls.getOrDefault(where, Set.of(BYPASS));
    }

    private static String shown(Set<String> ids) {
        return ids.stream()
                .sorted()
                .map(id -> id.equals(BYPASS) ? "no firewall" : id)
                .collect(Collectors.joining(" or "));
    }

    private static Set<String> union(Set<String> one, Set<String> other) {
        Set<String> both = new TreeSet<>(one);
        both.addAll(other);
        return both;
    }
}
