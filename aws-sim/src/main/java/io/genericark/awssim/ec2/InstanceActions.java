package io.genericark.awssim.ec2;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.world.Region;
import io.genericark.awssim.world.operations.InstanceOperations;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** DescribeInstances, RunInstances, and stopping, starting and terminating. */
final class InstanceActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "DescribeInstances",
            InstanceActions::describe,
            "DescribeInstanceStatus",
            InstanceActions::describeStatus,
            "RunInstances",
            InstanceActions::run,
            "StopInstances",
            call -> change(call, (compute, id) -> compute.stop(id, call.world().stopDelay())),
            "StartInstances",
            call -> change(call, InstanceOperations::start),
            "TerminateInstances",
            call -> change(
                    call, (compute, id) -> compute.terminate(id, call.world().stopDelay())));

    private InstanceActions() {}

    private static void describe(Ec2Call call) {

        call.region().storage().settle();
        List<Instance> asked =
                call.asked("InstanceId", InstanceId::new, call.region().instances());
        Page<Instance> page = Page.of(call, filters(call).apply(call.parameters(), asked));
        Map<String, List<Instance>> reservations = page.items().stream()
                .collect(Collectors.groupingBy(Instance::reservation, LinkedHashMap::new, Collectors.toList()));
        call.xml().set("reservationSet", reservations.values(), instances -> {
            writeReservation(call, instances.getFirst());
            call.xml().set("instancesSet", instances, i -> InstanceXml.write(call, i));
        });
        page.writeToken(call);
    }

    /** Answers DescribeInstanceStatus, for running instances only unless all are asked for. Status checks always succeed. */
    private static void describeStatus(Ec2Call call) {
        boolean all = call.parameters().isTrue("IncludeAllInstances");
        List<Instance> asked = call
                .asked("InstanceId", InstanceId::new, call.region().instances())
                .stream()
                .filter(it -> all || it.isRunning())
                .toList();
        Page<Instance> page = Page.of(call, filters(call).apply(call.parameters(), asked));
        call.xml().set("instanceStatusSet", page.items(), it -> {
            String status = it.isRunning() ? "ok" : "not-applicable";
            call.xml()
                    .text("instanceId", it.id())
                    .text("availabilityZone", call.zone(it.zone()).name());
            InstanceXml.writeState(call.xml(), "instanceState", it.state());
            List.of("systemStatus", "instanceStatus")
                    .forEach(name -> call.xml().element(name, () -> call.xml().text("status", status)));
        });
        page.writeToken(call);
    }

    private static void run(Ec2Call call) {
        LaunchParameters asked = LaunchParameters.of(call);
        List<Instance> launched = call.region().compute().run(asked.launch(), asked.count());
        for (Instance instance : launched) {
            List<NetworkInterface> interfaces = call.region().interfacesOf(instance.id());
            SecurityGroupActions.assign(call, interfaces.getFirst().id(), "SecurityGroupId");
            for (int i = 0; i < interfaces.size(); i++) {
                SecurityGroupActions.assign(
                        call, interfaces.get(i).id(), "NetworkInterface." + (i + 1) + ".SecurityGroupId");
            }
        }
        writeReservation(call, launched.getFirst());
        call.xml().set("instancesSet", launched, i -> InstanceXml.write(call, i));
    }

    private static void change(Ec2Call call, BiFunction<InstanceOperations, InstanceId, Instance> operation) {

        List<Instance> before = call.parameters().list("InstanceId").stream()
                .map(id -> call.region().instances().get(new InstanceId(id)))
                .toList();
        if (before.isEmpty()) {
            throw AwsError.badRequest("InvalidParameterCombination", "No instances specified");
        }
        call.xml().set("instancesSet", before, old -> {
            Instance changed = operation.apply(call.region().compute(), old.id());
            call.xml().text("instanceId", old.id());
            InstanceXml.writeState(call.xml(), "currentState", changed.state());
            InstanceXml.writeState(call.xml(), "previousState", old.state());
        });
    }

    private static void writeReservation(Ec2Call call, Instance first) {
        call.xml()
                .text("reservationId", first.reservation())
                .text("ownerId", call.ownerOf(first.id()))
                .set("groupSet", List.of(), nothing -> {});
    }

    private static Filters<Instance> filters(Ec2Call call) {
        Region region = call.region();
        return new Filters<Instance>()
                .one("reservation-id", Instance::reservation)
                .one("instance-id", i -> i.id().value())
                .one("instance-state-name", i -> i.state().wireName())
                .one("instance-state-code", i -> String.valueOf(i.state().code()))
                .one("instance-type", Instance::type)
                .one("image-id", Instance::imageId)
                .one("availability-zone", i -> call.zone(i.zone()).name())
                .one("availability-zone-id", i -> call.zone(i.zone()).id())
                .one("vpc-id", i -> i.vpc().value())
                .one("subnet-id", i -> i.subnet().value())
                .many("private-ip-address", i -> primaryIp(region, i))
                .many(
                        "network-interface.network-interface-id",
                        i -> interfaces(region, i).stream()
                                .map(eni -> eni.id().value())
                                .toList())
                .many(
                        "network-interface.addresses.private-ip-address",
                        i -> interfaces(region, i).stream()
                                .flatMap(eni -> eni.privateIps().stream())
                                .toList());
    }

    private static List<String> primaryIp(Region region, Instance instance) {
        return interfaces(region, instance).stream()
                .limit(1)
                .map(NetworkInterface::primaryIp)
                .toList();
    }

    private static List<NetworkInterface> interfaces(Region region, Instance instance) {
        return region.interfacesOf(instance.id());
    }
}
