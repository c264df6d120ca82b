package io.genericark.crossregion;

import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import io.genericark.aws.calls.Endpoints;
import io.genericark.aws.calls.Role;
import io.genericark.aws.identity.NodeSettings;
import io.genericark.aws.identity.ParameterReader;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.Vips;
import io.genericark.aws.vip.observe.ObservationRequest;
import io.genericark.aws.vip.observe.ObservationRequest.Account;
import io.genericark.aws.vip.observe.ObservationRequest.NodeNames;
import io.genericark.aws.vip.observe.RegionAccess;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.plan.Scope.Missing;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.PortRange;
import io.genericark.aws.vip.topology.TableId;
import io.genericark.aws.vip.walk.Clients;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The parameters of one resource, parsed.
 *
 * @param vips single addresses, without duplicates
 * @param regions the regions to cover besides this node's own; if empty, those that the peerings reach
 * @param accounts the roles of other accounts
 * @param scope the tables that the operator allows to be written
 * @param directConnect where to call the API of Direct Connect
 */
record CrossRegionSettings(
        List<CidrBlock> vips,
        Set<String> regions,
        List<Account> accounts,
        NodeNames nodes,
        Scope scope,
        Clients clients,
        Endpoints directConnect,
        NodeSettings node) {

    private static final Pattern REGION = Pattern.compile("[a-z]{2}[a-z0-9-]*-[0-9]+");
    private static final Pattern IN_A_REGION = Pattern.compile("(" + REGION + ")=(arn:.*)");
    private static final String TAG = "ark:node";

    static final List<ParameterSpec> SPECS = NodeSettings.specsWith(
            ParameterSpec.required(
                    "vip",
                    ParameterType.LIST,
                    "the VIPs: IPv4 or IPv6 addresses outside the CIDR blocks of all VPCs, such as 10.99.0.10"),
            ParameterSpec.optional(
                    "regions",
                    ParameterType.LIST,
                    "other regions whose tables route the VIPs; default: all regions that peerings reach"),
            ParameterSpec.optional(
                    "roles",
                    ParameterType.LIST,
                    "ARNs of roles to assume in other accounts with route tables; REGION=ARN for one region only"),
            ParameterSpec.optional(
                    "role-external-id", ParameterType.TEXT, "external id that the trust policies of the roles require"),
            Endpoints.parameter("sts-endpoint", "STS"),
            ParameterSpec.optional(
                    "node-tag",
                    ParameterType.TEXT,
                    TAG,
                    "tag that marks the nodes' network interfaces; its value is the node's name"),
            ParameterSpec.optional(
                    "nodes", ParameterType.LIST, "the nodes' network interfaces as NODE=eni-..., instead of the tag"),
            ParameterSpec.optional(
                    "create-missing",
                    ParameterType.FLAG,
                    "false",
                    "create routes for the VIP in tables that have none"),
            ParameterSpec.optional(
                    "include-tables",
                    ParameterType.LIST,
                    "the only route tables to write, rtb-... or tgw-rtb-...; default: all"),
            ParameterSpec.optional("exclude-tables", ParameterType.LIST, "route tables that are never written"),
            ParameterSpec.optional(
                    "ports",
                    ParameterType.LIST,
                    "ports of the service, such as 5432 or udp/514: checks then include security groups and network ACLs"),
            ParameterSpec.optional(
                    "clients",
                    ParameterType.LIST,
                    "CIDR blocks of the clients, in AWS or on premises: checks then follow these, and no others"),
            Endpoints.parameter("direct-connect-endpoint", "Direct Connect"));

    static CrossRegionSettings of(Parameters given) throws KitException {
        return ParameterReader.read(() -> new CrossRegionSettings(
                Vips.of(given.list("vip")),
                given.list("regions").stream().map(CrossRegionSettings::region).collect(Collectors.toSet()),
                accounts(given),
                nodes(given),
                new Scope(
                        Set.of(),
                        tables(given.list("include-tables")),
                        tables(given.list("exclude-tables")),
                        given.flag("create-missing") ? Missing.CREATE : Missing.LEAVE),
                new Clients(each(given, "clients", CidrBlock::parse), each(given, "ports", PortRange::ofService)),
                Endpoints.of(given, "direct-connect-endpoint"),
                NodeSettings.of(given)));
    }

    private static <T> List<T> each(Parameters given, String name, Function<String, T> read) {
        try {
            return given.list(name).stream().map(read).toList();
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("parameter " + name + ": " + e.getMessage(), e);
        }
    }

    /** The access rules that walks for these clients depend on. */
    Set<AccessRules.Kind> accessRules() {
        return clients.ports().isEmpty()
                ? EnumSet.of(AccessRules.Kind.ALLOWED_PREFIXES)
                : EnumSet.allOf(AccessRules.Kind.class);
    }

    /** What to observe for this node. */
    ObservationRequest request(EniId own, String node, String home) {
        return new ObservationRequest(vips, own, node, home, regions, accounts, nodes);
    }

    /** The credentials for writing in a place: a role of its account, or else this node's own. */
    RegionAccess rights(Place place) {
        return new RegionAccess(
                place.region(),
                accounts.stream()
                        .filter(account -> account.role().account().equals(place.account()))
                        .filter(account ->
                                account.region().map(place.region()::equals).orElse(true))
                        .map(Account::role)
                        .findFirst());
    }

    private static String region(String text) {
        if (!REGION.matcher(text).matches()) {
            throw new IllegalArgumentException(
                    "parameter regions: \"" + text + "\" is not a region, such as eu-west-1");
        }
        return text;
    }

    private static Set<TableId> tables(List<String> ids) {
        return ids.stream().map(TableId::new).collect(Collectors.toSet());
    }

    private static List<Account> accounts(Parameters given) {
        Endpoints endpoints = Endpoints.of(given, "sts-endpoint");
        Optional<String> externalId = given.find("role-external-id");
        if (externalId.isPresent() && given.list("roles").isEmpty()) {
            throw new IllegalArgumentException(
                    "parameter role-external-id: it has no effect without the parameter roles");
        }
        return given.list("roles").stream()
                .map(text -> account(text, externalId, endpoints))
                .toList();
    }

    private static Account account(String text, Optional<String> externalId, Endpoints endpoints) {
        Matcher one = IN_A_REGION.matcher(text);
        return one.matches()
                ? new Account(
                        new Role(String.valueOf(one.group(2)), externalId, endpoints),
                        Optional.ofNullable(one.group(1)))
                : new Account(new Role(text, externalId, endpoints), Optional.empty());
    }

    private static NodeNames nodes(Parameters given) {
        List<String> listed = given.list("nodes");
        if (listed.isEmpty()) {
            return new NodeNames.Tagged(given.text("node-tag"));
        }
        Map<EniId, String> nodes = new HashMap<>();
        for (String text : listed) {
            int equals = text.indexOf('=');
            if (equals < 1) {
                throw new IllegalArgumentException(
                        "parameter nodes: \"" + text + "\" is not a node's network interface; set NODE=eni-...");
            }
            nodes.put(new EniId(text.substring(equals + 1)), text.substring(0, equals));
        }
        return new NodeNames.Listed(nodes);
    }
}
