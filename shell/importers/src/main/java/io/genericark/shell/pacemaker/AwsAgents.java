package io.genericark.shell.pacemaker;

import static io.genericark.shell.migration.TranslatedResource.BLANK;

import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.TranslatedResource;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Translates one primitive with an AWS agent of resource-agents into the kits that do the same. For one use. */
final class AwsAgents {
    /** The parameters that only say how the agent calls AWS. */
    private static final Set<String> CLIENT_SETTINGS = Set.of(
            "awscli", "auth_type", "profile", "api_delay", "monapi", "lookup_type", "curl_retries", "curl_sleep");

    private static final String DEFAULT_TTL = "10";

    private final Cib cib;
    private final XmlElement primitive;
    private final Attributes given;

    AwsAgents(Cib cib, XmlElement primitive) {
        this.cib = cib;
        this.primitive = primitive;
        given = cib.parameters(primitive);
    }

    /** The resources in the order of starting; none for any other agent. */
    List<TranslatedResource> translate() {
        var agent = cib.agent(primitive);
        List<TranslatedResource> resources = switch (agent.get("class").equals("ocf") ? agent.get("type") : "") {
            case "aws-vpc-move-ip" -> routes();
            case "awsvip" -> List.of(privateIp());
            case "awseip" -> List.of(elasticIp());
            // the kit cannot look up an instance's public address
            case "aws-vpc-route53" -> given.get("ip").equals(Optional.of("public")) ? List.of() : List.of(dnsRecord());
            default -> List.of();
        };
        if (!resources.isEmpty()) {
            finish(resources.getFirst());
        }
        return resources;
    }

    /** The agent also adds the address to the interface. */
    private List<TranslatedResource> routes() {
        var ip = given.get("ip", "address").orElse(BLANK);
        var link = given.get("interface").orElse("eth0");
        var label = given.get("iflabel");
        var routes = add("ec2-routetable");
        routes.parameters.put("vip", ip);
        routes.parameters.put(
                "tables", given.get("routing_table").orElse(BLANK).strip().replaceAll("[,\\s]+", ","));
        routes.parameters.put("eni", link);
        given.copy("routing_table_role", "role", routes);
        if (isAddedByAnother(ip)) {
            return List.of(routes);
        }
        var address = cib.draft.addExtra(primitive.id() + "-address", "ip-address", primitive.line());
        address.parameters.put("ip", ip + "/32");
        address.parameters.put("interface", link);
        label.ifPresent(value -> address.parameters.put("label", value));
        address.parameters.put("duplicate-check", "false");
        address.parameters.put("announce", "0");
        if (ip.equals(BLANK)) {
            cib.draft.leaveIncomplete(address, "Add the missing parameters of " + routes.tag);
        }
        return List.of(routes, address);
    }

    private boolean isAddedByAnother(String ip) {
        return cib.primitives()
                .anyMatch(other -> cib.agent(other).get("type").startsWith("IPaddr")
                        && ip.equals(cib.parameters(other).peek().get("ip")));
    }

    private TranslatedResource privateIp() {
        var resource = add("private-ip");
        resource.parameters.put("ip", given.get("secondary_private_ip").orElse(BLANK));
        return resource;
    }

    private TranslatedResource elasticIp() {
        var resource = add("elastic-ip");
        resource.parameters.put("eip", given.get("allocation_id", "elastic_ip").orElse(BLANK));
        given.copy("private_ip_address", "private-ip", resource);
        return resource;
    }

    private TranslatedResource dnsRecord() {
        var resource = add("route53");
        resource.parameters.put("name", given.get("fullname").orElse(BLANK));
        resource.parameters.put("zone", given.get("hostedzoneid").orElse(BLANK));
        given.get("ip").filter(ip -> !ip.equals("local")).ifPresent(ip -> resource.parameters.put("address", ip));
        given.get("ttl")
                .filter(ttl -> !ttl.equals(DEFAULT_TTL))
                .ifPresent(ttl -> cib.draft.step(Step.setup(
                        primitive.line(),
                        "Set ROUTE53_TTL=" + ttl + " for " + resource.tag + " on each node: docs/kits/route53.md")));
        return resource;
    }

    private void finish(TranslatedResource resource) {
        given.get("region")
                .filter(_ -> !resource.kit.equals("route53")) // it is global
                .ifPresent(region -> resource.parameters.put("region", region));
        given.ignore(CLIENT_SETTINGS);
        if (resource.parameters.containsValue(BLANK)) {
            cib.draft.leaveIncomplete(resource, "Add the missing parameters of " + resource.tag);
        }
        var first = cib.draft.resources().stream()
                .filter(each -> each.kit.equals(resource.kit))
                .findFirst();
        cib.draft.step(Step.permissions(first.orElse(resource).line, resource.kit));
    }

    private TranslatedResource add(String kit) {
        return cib.draft.add(primitive.id(), kit, primitive.line());
    }
}
