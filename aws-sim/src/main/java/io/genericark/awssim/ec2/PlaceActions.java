package io.genericark.awssim.ec2;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.world.Zone;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** DescribeRegions, DescribeAvailabilityZones and DescribeImages. */
final class PlaceActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "DescribeImages", PlaceActions::images,
            "DescribeRegions", PlaceActions::regions,
            "DescribeAvailabilityZones", PlaceActions::zones);

    private static final String NO_OPT_IN = "opt-in-not-required";
    /** The account of Amazon's own images. */
    private static final String AMAZON = "137112412989";

    private PlaceActions() {}

    private static void regions(Ec2Call call) {
        Filters<String> filters = new Filters<String>()
                .one("region-name", name -> name)
                .one("endpoint", PlaceActions::endpoint)
                .one("opt-in-status", name -> NO_OPT_IN);
        List<String> wanted = chosen(call, "RegionName", call.world().regionNames(), name -> name);
        call.xml()
                .set(
                        "regionInfo",
                        filters.apply(call.parameters(), wanted),
                        name -> call.xml()
                                .text("regionName", name)
                                .text("regionEndpoint", endpoint(name))
                                .text("optInStatus", NO_OPT_IN));
    }

    private static String endpoint(String region) {
        return "ec2." + region + ".amazonaws.com";
    }

    private static void zones(Ec2Call call) {
        String region = call.region().name();
        String group = region + "-zg-1";
        Filters<Zone> filters = new Filters<Zone>()
                .one("zone-name", Zone::name)
                .one("zone-id", Zone::id)
                .one("zone-type", zone -> "availability-zone")
                .one("region-name", zone -> region)
                .one("group-name", zone -> group)
                .one("state", zone -> "available")
                .one("opt-in-status", zone -> NO_OPT_IN);
        List<Zone> named = chosen(call, "ZoneName", call.zones(), Zone::name);
        List<Zone> wanted = chosen(call, "ZoneId", named, Zone::id);
        call.xml()
                .set(
                        "availabilityZoneInfo",
                        filters.apply(call.parameters(), wanted),
                        zone -> call.xml()
                                .text("zoneName", zone.name())
                                .text("zoneId", zone.id())
                                .text("zoneState", "available")
                                .text("regionName", region)
                                .text("groupName", group)
                                .text("networkBorderGroup", region)
                                .text("zoneType", "availability-zone")
                                .text("optInStatus", NO_OPT_IN));
    }

    private static void images(Ec2Call call) {
        Filters<Image> filters = new Filters<Image>()
                .one("image-id", Image::id)
                .one("name", Image::name)
                .one("owner-alias", image -> "amazon")
                .one("owner-id", image -> AMAZON)
                .one("state", image -> "available")
                .one("architecture", image -> "x86_64")
                .one("image-type", image -> "machine")
                .one("is-public", image -> "true")
                .one("root-device-type", image -> "ebs")
                .one("virtualization-type", image -> "hvm")
                .one("hypervisor", image -> "xen");
        List<String> ids = call.parameters().list("ImageId");
        List<String> owners = call.parameters().list("Owner");
        boolean owned = owners.isEmpty() || owners.stream().anyMatch(Set.of("amazon", AMAZON)::contains);
        List<Image> asked =
                ids.isEmpty() ? Image.ALL : ids.stream().map(Image::of).toList();
        Page<Image> page = Page.of(call, filters.apply(call.parameters(), owned ? asked : List.of()));
        call.xml()
                .set(
                        "imagesSet",
                        page.items(),
                        image -> call.xml()
                                .text("imageId", image.id())
                                .text("name", image.name())
                                .text("imageState", "available")
                                .text("imageOwnerId", AMAZON)
                                .text("imageOwnerAlias", "amazon")
                                .text("isPublic", true)
                                .text("imageType", "machine")
                                .text("architecture", "x86_64")
                                .text("rootDeviceType", "ebs")
                                .text("virtualizationType", "hvm")
                                .text("hypervisor", "xen"));
        page.writeToken(call);
    }

    /** The objects that the call names by this parameter, each of which must exist; all if it names none. */
    private static <T> List<T> chosen(Ec2Call call, String parameter, List<T> all, Function<T, String> field) {
        List<String> names = call.parameters().list(parameter);
        for (String name : names) {
            if (all.stream().map(field).noneMatch(name::equals)) {
                throw AwsError.invalidValue("Invalid value '" + name + "' for " + parameter + ".");
            }
        }
        return all.stream()
                .filter(it -> names.isEmpty() || names.contains(field.apply(it)))
                .toList();
    }
}
