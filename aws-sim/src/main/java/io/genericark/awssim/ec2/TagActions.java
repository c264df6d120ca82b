package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.ElasticIp;
import io.genericark.awssim.model.FirewallEndpoint;
import io.genericark.awssim.model.Gateway;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.NetworkAcl;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.PrefixList;
import io.genericark.awssim.model.ResolverEndpoint;
import io.genericark.awssim.model.Resource;
import io.genericark.awssim.model.ResourceId;
import io.genericark.awssim.model.RouteTable;
import io.genericark.awssim.model.SecurityGroup;
import io.genericark.awssim.model.Subnet;
import io.genericark.awssim.model.TransitAttachment;
import io.genericark.awssim.model.TransitGateway;
import io.genericark.awssim.model.TransitTable;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.model.Vpc;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** CreateTags, DeleteTags and DescribeTags, for resources of every kind. */
final class TagActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "CreateTags", TagActions::create,
            "DeleteTags", TagActions::delete,
            "DescribeTags", TagActions::describe);

    /** One tag of one resource. */
    private record Tagged(String id, String type, String key, String value) {}

    private TagActions() {}

    private static void create(Ec2Call call) {
        Map<String, String> tags = TagParameters.of(call.parameters());
        if (tags.isEmpty()) {
            throw AwsError.missingParameter("Tag");
        }
        ids(call).forEach(id -> call.region().tag(id, tags));
        call.done();
    }

    /** Answers DeleteTags. Without tags, all are deleted; a tag without a value is deleted whatever its value is. */
    private static void delete(Ec2Call call) {
        List<QueryParameters> given = call.parameters().structures("Tag");
        Predicate<Map.Entry<String, String>> unwanted = tag -> given.isEmpty()
                || given.stream()
                        .anyMatch(it -> it.get("Key").equals(tag.getKey())
                                && it.find("Value").orElse(tag.getValue()).equals(tag.getValue()));
        ids(call).forEach(id -> call.region().untag(id, unwanted));
        call.done();
    }

    /** The resources to tag, each of which must exist. */
    private static List<String> ids(Ec2Call call) {
        List<String> ids = call.parameters().list("ResourceId");
        if (ids.isEmpty()) {
            throw AwsError.missingParameter("ResourceId");
        }
        Set<String> known = call.region().ids().stream().map(ResourceId::value).collect(Collectors.toSet());
        ids.stream().filter(id -> !known.contains(id)).findFirst().ifPresent(id -> {
            throw IdForms.missing(id);
        });
        return ids;
    }

    private static void describe(Ec2Call call) {
        List<Tagged> all = call.region().resources().stream()
                .filter(call.boundary()::sees)
                .flatMap(it -> it.tags().sorted().entrySet().stream()
                        .map(tag -> new Tagged(it.id().value(), type(it), tag.getKey(), tag.getValue())))
                .toList();
        Filters<Tagged> filters = new Filters<Tagged>()
                .one("resource-id", Tagged::id)
                .one("resource-type", Tagged::type)
                .one("key", Tagged::key)
                .one("value", Tagged::value);
        Page<Tagged> page = Page.of(call, filters.apply(call.parameters(), all));
        call.xml()
                .set(
                        "tagSet",
                        page.items(),
                        it -> call.xml()
                                .text("resourceId", it.id())
                                .text("resourceType", it.type())
                                .text("key", it.key())
                                .text("value", it.value()));
        page.writeToken(call);
    }

    private static String type(Resource resource) {
        return switch (resource) {
            case Vpc it -> "vpc";
            case Subnet it -> "subnet";
            case RouteTable it -> "route-table";
            case NetworkInterface it -> "network-interface";
            case Instance it -> "instance";
            case Volume it -> "volume";
            case Gateway it -> "internet-gateway";
            case ElasticIp it -> "elastic-ip";
            case PrefixList it -> "prefix-list";
            case SecurityGroup it -> "security-group";
            case NetworkAcl it -> "network-acl";
            case FirewallEndpoint it -> "vpc-endpoint";
            case ResolverEndpoint it -> "resolver-endpoint";
            case TransitGateway it -> "transit-gateway";
            case TransitTable it -> "transit-gateway-route-table";
            case TransitAttachment it -> "transit-gateway-attachment";
        };
    }
}
