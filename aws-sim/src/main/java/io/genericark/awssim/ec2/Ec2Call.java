package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.http.ReadFaults;
import io.genericark.awssim.http.Xml;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Resource;
import io.genericark.awssim.model.ResourceId;
import io.genericark.awssim.model.Tags;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.Region;
import io.genericark.awssim.world.Resources;
import io.genericark.awssim.world.Zone;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The input and output of an action: the draft of its region, the parameters, and the reply. */
record Ec2Call(
        AwsWorld world,
        Region region,
        Boundary boundary,
        Set<Variant> variants,
        ReadFaults faults,
        QueryParameters parameters,
        Xml xml) {

    boolean is(Variant variant) {
        return variants.contains(variant);
    }

    String get(String name) {
        return parameters.get(name);
    }

    /** The resources that the call asks for: those of the numbered ids, each of which must exist, or all that the caller may see. */
    <K extends ResourceId, V extends Resource> List<V> asked(
            String parameter, Function<String, K> id, Resources<K, V> resources) {
        List<String> ids = parameters.list(parameter);
        if (ids.isEmpty()) {
            return resources.all().stream().filter(boundary::sees).toList();
        }
        if (parameters.find("MaxResults").isPresent()) {
            throw AwsError.badRequest(
                    "InvalidParameterCombination",
                    "The parameter " + parameter + " cannot be used with the parameter maxResults");
        }
        return ids.stream()
                .distinct()
                .map(value -> resources.get(id.apply(value)))
                .toList();
    }

    /** The account of a resource. */
    String ownerOf(ResourceId id) {
        return region.ownership().of(id);
    }

    /**
     * The tags that a Create call gives to the new resource of this type, such as {@code route-table}. Tags for {@code others}, which the
     * call may create too, are accepted and not kept.
     */
    Tags newTags(String type, String... others) {
        Map<String, String> tags = new TreeMap<>();
        Stream.of("TagSpecification", "TagSpecifications")
                .flatMap(name -> parameters.structures(name).stream())
                .forEach(it -> {
                    String given = it.get("ResourceType");
                    Map<String, String> its = TagParameters.of(it);
                    if (given.equals(type)) {
                        tags.putAll(its);
                    } else if (!List.of(others).contains(given)) {
                        throw AwsError.invalidValue(
                                "'" + given + "' is not a valid taggable resource type for this operation.");
                    }
                });
        return Tags.NONE.plus(tags);
    }

    /** The caller's name and the id of the zone that this world calls so. */
    Zone zone(String name) {
        String id = idOf(region.zonesOf(AwsWorld.ACCOUNT), name);
        return zones().stream().filter(zone -> zone.id().equals(id)).findFirst().orElseThrow();
    }

    /** The zones as the caller knows them. */
    List<Zone> zones() {
        return region.zonesOf(boundary.account());
    }

    private static String idOf(List<Zone> zones, String name) {
        return zones.stream()
                .filter(zone -> zone.name().equals(name))
                .findFirst()
                .orElseThrow()
                .id();
    }

    /** The parameters with the prefix {@code Options.}, by their remaining names. */
    Map<String, String> options() {
        return parameters.structure("Options").values();
    }

    /** Refuses the call unless the resource belongs to the caller. */
    void requireOwner(ResourceId id) {
        if (!ownerOf(id).equals(boundary.account())) {
            throw Boundary.unauthorized();
        }
    }

    void writeTime(Instant created) {
        xml.text("creationTime", created.truncatedTo(ChronoUnit.SECONDS));
    }

    void writeTags(Tags tags) {
        xml.set(
                "tagSet",
                tags.sorted().entrySet(),
                tag -> xml.text("key", tag.getKey()).text("value", tag.getValue()));
    }

    /** The reply of calls without a result. */
    void done() {
        xml.text("return", "true");
    }
}
