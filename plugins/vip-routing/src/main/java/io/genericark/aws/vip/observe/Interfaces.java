package io.genericark.aws.vip.observe;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.observe.CallBatch.Reply;
import io.genericark.aws.vip.observe.ObservationRequest.NodeNames;
import io.genericark.aws.vip.topology.Eni;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;
import software.amazon.awssdk.services.ec2.model.Route;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.Tag;

/** The network interfaces of one place: those of nodes and firewalls, and those that routes of the VIPs point to. For one thread. */
final class Interfaces {

    private final ObservationRequest request;
    private final RegionAccess where;
    private final Ec2Reads ec2;
    private final List<Reply<List<NetworkInterface>>> ofNodes = new ArrayList<>();
    private final List<Reply<List<NetworkInterface>>> ofRoutes = new ArrayList<>();
    private final Set<String> requested = new HashSet<>();
    private Set<String> targets = Set.of();
    /** The descriptions of the interfaces of firewall endpoints. They tell an endpoint's subnet without a further permission. */
    private Set<String> endpoints = Set.of();

    Interfaces(ObservationRequest request, RegionAccess where, Ec2Reads ec2) {
        this.request = request;
        this.where = where;
        this.ec2 = ec2;
    }

    /** Requests the interfaces of the nodes, and those that routes pointed to at an earlier read. */
    void request(CallBatch batch, Set<EniId> earlierTargets) {
        Set<String> ids = new LinkedHashSet<>();
        if (where.equals(request.start())) {
            ids.add(request.own().value());
        }
        switch (request.nodes()) {
            case NodeNames.Listed(var nodes) -> nodes.keySet().forEach(id -> ids.add(id.value()));
            case NodeNames.Tagged(var key) -> ofNodes.add(describe(batch, "tag-key", List.of(key)));
        }
        requestNew(batch, ids, ofNodes);
        requestNew(batch, earlierTargets.stream().map(EniId::value).collect(Collectors.toSet()), ofRoutes);
    }

    /** Requests those that routes point to and that are not known yet. Call it after the first round trip. */
    void requestTargets(CallBatch batch, List<RouteTable> tables) {
        targets = tables.stream()
                .flatMap(table -> table.routes().stream())
                .filter(this::mayMatter)
                .flatMap(route -> Stream.ofNullable(route.networkInterfaceId()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        all(ofNodes).forEach(eni -> requested.add(eni.networkInterfaceId()));
        endpoints = tables.stream()
                .flatMap(table -> table.routes().stream())
                .filter(route -> route.destinationPrefixListId() == null
                        && String.valueOf(route.gatewayId()).startsWith("vpce-"))
                .map(route -> TopologyMapper.ENDPOINT + route.gatewayId())
                .collect(Collectors.toCollection(LinkedHashSet::new));
        Set<String> unknown = new LinkedHashSet<>(endpoints);
        all(ofRoutes).forEach(eni -> unknown.remove(eni.description()));
        describe(batch, "description", unknown.stream().filter(requested::add).toList(), ofRoutes);
        requestNew(batch, targets, ofRoutes);
    }

    private void requestNew(CallBatch batch, Set<String> ids, List<Reply<List<NetworkInterface>>> replies) {
        describe(
                batch,
                "network-interface-id",
                ids.stream().filter(requested::add).toList(),
                replies);
    }

    private void describe(
            CallBatch batch, String filter, List<String> values, List<Reply<List<NetworkInterface>>> replies) {
        Ec2Reads.chunks(values.stream()).forEach(some -> replies.add(describe(batch, filter, some)));
    }

    private Reply<List<NetworkInterface>> describe(CallBatch batch, String filter, List<String> values) {
        return batch.add("the network interfaces in " + where, () -> ec2.interfaces(filter, values));
    }

    /**
     * Whether a route may affect the VIPs. One for another single address belongs to another cluster's VIP; wider ones may
     * lead to firewalls.
     */
    private boolean mayMatter(Route route) {
        return route.destinationPrefixListId() != null
                || Stream.of(route.destinationCidrBlock(), route.destinationIpv6CidrBlock())
                        .filter(Objects::nonNull)
                        .map(CidrBlock::parse)
                        .anyMatch(block -> !block.isAddress() || request.vips().contains(block));
    }

    Stream<String> vpcsOfNodes() {
        return all(ofNodes).map(NetworkInterface::vpcId);
    }

    List<Eni> enis(TopologyMapper mapper) {
        return found().map(eni -> mapper.eni(eni, nodeOf(eni))).distinct().toList();
    }

    /** The interfaces that are attached to an instance. */
    Set<EniId> attached() {
        return found().filter(eni -> eni.attachment() != null)
                .map(eni -> new EniId(eni.networkInterfaceId()))
                .collect(Collectors.toSet());
    }

    private Stream<NetworkInterface> found() {
        return Stream.concat(
                all(ofNodes),
                all(ofRoutes)
                        .filter(eni -> targets.contains(eni.networkInterfaceId())
                                || endpoints.contains(String.valueOf(eni.description()))));
    }

    private static Stream<NetworkInterface> all(List<Reply<List<NetworkInterface>>> replies) {
        return CallBatch.listed(replies).stream();
    }

    private Optional<String> nodeOf(NetworkInterface eni) {
        EniId id = new EniId(eni.networkInterfaceId());
        if (id.equals(request.own())) {
            return Optional.of(request.node());
        }
        return switch (request.nodes()) {
            case NodeNames.Listed(var nodes) -> Optional.ofNullable(nodes.get(id));
            case NodeNames.Tagged(var key) ->
                eni.tagSet().stream()
                        .filter(tag -> key.equals(tag.key()))
                        .map(Tag::value)
                        .findFirst();
        };
    }
}
