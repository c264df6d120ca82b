package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.world.operations.InstanceOperations.Launch;
import io.genericark.awssim.world.operations.InstanceOperations.Launch.Device;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** What RunInstances asks for, with EC2's checks of what belongs together. */
record LaunchParameters(Launch launch, int count) {

    static LaunchParameters of(Ec2Call call) {
        QueryParameters parameters = call.parameters();
        Image image = Image.of(call.get("ImageId"));
        Launch launch = new Launch(
                devices(parameters),
                image.id(),
                parameters.find("InstanceType").orElse("t3.micro"),
                parameters.find("IamInstanceProfile.Name").orElse("ark-node"),
                call.newTags("instance", "volume", "network-interface", "spot-instances-request"));
        return new LaunchParameters(launch, count(parameters, launch));
    }

    /** How many instances to launch: always the largest number that is asked for. */
    private static int count(QueryParameters parameters, Launch launch) {
        Stream.of("MinCount", "MaxCount").forEach(parameters::get);
        int min = parameters.integer("MinCount", 0);
        int max = parameters.integer("MaxCount", 0);
        if (min < 1 || max < min) {
            throw AwsError.invalidValue(
                    "Value (" + min + ") for parameter minCount is invalid with maxCount " + max + ".");
        }
        if (max > 1 && launch.devices().stream().anyMatch(LaunchParameters::isForOneInstance)) {
            throw AwsError.badRequest(
                    "InvalidParameterCombination",
                    "A private address or an existing interface may not be specified for several instances.");
        }
        return max;
    }

    private static boolean isForOneInstance(Device device) {
        return switch (device) {
            case Device.Created created -> created.privateIp() != null;
            case Device.Existing existing -> true;
        };
    }

    private static List<Device> devices(QueryParameters parameters) {
        Optional<String> subnet = parameters.find("SubnetId");
        Optional<String> ip = parameters.find("PrivateIpAddress");
        List<Device> devices = parameters.structures("NetworkInterface").stream()
                .map(LaunchParameters::device)
                .sorted(Comparator.comparingInt(Device::index))
                .toList();
        if (devices.isEmpty()) {
            SubnetId id = new SubnetId(subnet.orElseThrow(LaunchParameters::noSubnet));
            return List.of(Launch.primary(id, ip.orElse(null)));
        }
        if (subnet.isPresent() || ip.isPresent()) {
            throw AwsError.badRequest(
                    "InvalidParameterCombination",
                    "Network interfaces and an instance-level " + (subnet.isPresent() ? "subnet ID" : "private address")
                            + " may not be specified on the same request");
        }
        if (devices.getFirst().index() != 0) {
            throw AwsError.invalidValue("The request must contain the network interface with device index 0.");
        }
        return devices;
    }

    private static Device device(QueryParameters given) {
        given.get("DeviceIndex");
        int index = given.integer("DeviceIndex", 0);
        Optional<String> existing = given.find("NetworkInterfaceId");
        if (existing.isPresent()) {
            return new Device.Existing(index, new EniId(existing.get()));
        }
        boolean kept = given.find("DeleteOnTermination")
                .filter("false"::equalsIgnoreCase)
                .isPresent();
        return new Device.Created(
                index,
                new SubnetId(given.find("SubnetId").orElseThrow(LaunchParameters::noSubnet)),
                given.find("PrivateIpAddress").orElse(null),
                given.find("Description").orElse(""),
                kept ? OnTermination.KEEP : OnTermination.DELETE);
    }

    private static AwsError noSubnet() {
        return AwsError.badRequest("MissingInput", "No subnets found for the default VPC. Please specify a subnet.");
    }
}
