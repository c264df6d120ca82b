package io.genericark.aws.vip.observe;

import io.genericark.api.KitException;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.observe.CallBatch.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import software.amazon.awssdk.services.ec2.model.RouteTable;
import software.amazon.awssdk.services.ec2.model.SearchTransitGatewayRoutesResponse;
import software.amazon.awssdk.services.ec2.model.TransitGatewayRoute;

/**
 * What EC2 returns for only one object at a time: the routes of a transit gateway table, and the entries of a prefix list. For one
 * thread.
 *
 * <p>An object may be requested before it is known whether it still exists, and again once that is known. EC2 returns a thousand
 * routes of a table at once; if there are more, they are requested by type and state, and those of the VIPs by themselves. So the kit
 * can move a VIP's route in a table of any length.
 */
final class RouteDetails {

    private static final List<String> TYPES = List.of("static", "propagated");
    private static final List<String> STATES = List.of("active", "blackhole");

    private final Ec2Reads ec2;
    private final List<CidrBlock> vips;
    private final Lookup<SearchTransitGatewayRoutesResponse> tables;
    private final Map<String, List<Reply<SearchTransitGatewayRoutesResponse>>> parts = new HashMap<>();
    private final Map<String, List<Reply<SearchTransitGatewayRoutesResponse>>> ofVips = new HashMap<>();
    private final Lookup<List<CidrBlock>> prefixLists;
    private Set<String> usedPrefixLists = Set.of();

    RouteDetails(Ec2Reads ec2, List<CidrBlock> vips) {
        this.ec2 = ec2;
        this.vips = vips;
        tables = new Lookup<>("the routes of ", id -> ec2.routes(id, Map.of("type", TYPES)));
        prefixLists = new Lookup<>("the entries of ", id -> TopologyMapper.blocks(ec2.entries(id)));
    }

    /** Requests tables that may no longer exist. */
    void attemptTables(CallBatch batch, Collection<String> ids) {
        tables.attempt(batch, ids);
    }

    /** Requests those of these tables that have no result yet. */
    void requestTables(CallBatch batch, Collection<String> ids) {
        tables.request(batch, ids);
    }

    /** Requests those of these tables again that have more routes than EC2 returns at once. */
    void requestLongTables(CallBatch batch, Collection<String> ids) {
        for (String id : ids) {
            if (isCutOff(tables.get(id))) {
                List<Reply<SearchTransitGatewayRoutesResponse>> replies = new ArrayList<>();
                for (String type : TYPES) {
                    for (String state : STATES) {
                        replies.add(batch.add(
                                "the routes of " + id,
                                () -> ec2.routes(id, Map.of("type", List.of(type), "state", List.of(state)))));
                    }
                }
                parts.put(id, replies);
                ofVips.put(
                        id,
                        vips.stream()
                                .map(vip -> batch.add(
                                        "the route of " + vip + " in " + id, () -> ec2.routes(id, exactly(vip))))
                                .toList());
            }
        }
    }

    private static Map<String, List<String>> exactly(CidrBlock vip) {
        return Map.of("route-search.exact-match", List.of(vip.toString()));
    }

    /**
     * The routes of these tables by table. A table that has more routes than EC2 returns is incomplete, and missing if it has no route
     * for one of the VIPs: then it is unknown where it sends that VIP.
     */
    Map<String, List<TransitGatewayRoute>> routes(Collection<String> ids) {
        Map<String, List<TransitGatewayRoute>> routes = new LinkedHashMap<>();
        for (String id : ids) {
            List<SearchTransitGatewayRoutesResponse> replies =
                    parts.containsKey(id) ? all(parts, id) : List.of(tables.get(id));
            List<SearchTransitGatewayRoutesResponse> own = all(ofVips, id);
            if (replies.stream().noneMatch(RouteDetails::isCutOff)
                    || own.stream().noneMatch(reply -> reply.routes().isEmpty())) {
                routes.put(
                        id,
                        Stream.concat(replies.stream(), own.stream())
                                .flatMap(reply -> reply.routes().stream())
                                .distinct()
                                .toList());
            }
        }
        return routes;
    }

    private static List<SearchTransitGatewayRoutesResponse> all(
            Map<String, List<Reply<SearchTransitGatewayRoutesResponse>>> replies, String id) {
        return replies.getOrDefault(id, List.of()).stream().map(Reply::get).toList();
    }

    private static boolean isCutOff(SearchTransitGatewayRoutesResponse reply) {
        return Boolean.TRUE.equals(reply.additionalRoutesAvailable());
    }

    /** Requests prefix lists that may no longer exist. */
    void attemptPrefixLists(CallBatch batch, Collection<String> ids) {
        prefixLists.attempt(batch, ids);
    }

    /** Requests the prefix lists that routes of VPCs use and that have no result yet. */
    void requestPrefixLists(CallBatch batch, List<RouteTable> ofVpcs) {
        usedPrefixLists = ofVpcs.stream()
                .flatMap(table -> table.routes().stream())
                .flatMap(route -> Stream.ofNullable(route.destinationPrefixListId()))
                .collect(Collectors.toCollection(LinkedHashSet::new));
        prefixLists.request(batch, usedPrefixLists);
    }

    /** The entries by prefix list. For lists that only transit gateways use, those that appear in their routes. */
    Map<String, List<CidrBlock>> prefixLists(Collection<List<TransitGatewayRoute>> ofGateways) {
        Map<String, Set<CidrBlock>> inRoutes = new HashMap<>();
        ofGateways.stream()
                .flatMap(List::stream)
                .filter(route -> route.prefixListId() != null && route.destinationCidrBlock() != null)
                .forEach(route -> inRoutes.computeIfAbsent(route.prefixListId(), id -> new LinkedHashSet<>())
                        .add(CidrBlock.parse(route.destinationCidrBlock())));
        Map<String, List<CidrBlock>> entries = new HashMap<>();
        inRoutes.forEach((id, blocks) -> entries.put(id, List.copyOf(blocks)));
        usedPrefixLists.forEach(id -> entries.put(id, prefixLists.get(id)));
        return entries;
    }

    private interface Call<R> {
        R make(String id) throws KitException;
    }

    /** Results of the same call for several objects, by id. */
    private static final class Lookup<R> {
        private final String noun;
        private final Call<R> call;
        private final Map<String, Reply<Optional<R>>> replies = new HashMap<>();

        /** Error messages use the noun, followed by the id. */
        Lookup(String noun, Call<R> call) {
            this.noun = noun;
            this.call = call;
        }

        /** Requests objects if that delays nothing else. A missing one is not an error. */
        void attempt(CallBatch batch, Collection<String> ids) {
            for (String id : ids) {
                if (!batch.isFull()) {
                    replies.put(id, batch.add(noun + id, () -> attempt(id)));
                }
            }
        }

        private Optional<R> attempt(String id) {
            try {
                return Optional.of(call.make(id));
            } catch (KitException e) {
                return Optional.empty();
            }
        }

        /** Requests objects that have no result yet. */
        void request(CallBatch batch, Collection<String> ids) {
            for (String id : ids) {
                if (find(id).isEmpty()) {
                    replies.put(id, batch.add(noun + id, () -> Optional.of(call.make(id))));
                }
            }
        }

        private Optional<R> find(String id) {
            return Optional.ofNullable(replies.get(id)).flatMap(Reply::get);
        }

        R get(String id) {
            return find(id).orElseThrow();
        }
    }
}
