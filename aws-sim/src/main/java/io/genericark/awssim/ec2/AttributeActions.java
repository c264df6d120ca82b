package io.genericark.awssim.ec2;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.model.Instance;
import io.genericark.awssim.model.Instance.StopProtection;
import io.genericark.awssim.model.NetworkInterface;
import io.genericark.awssim.model.NetworkInterface.Attachment;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.ResourceId.AttachmentId;
import io.genericark.awssim.model.ResourceId.EniId;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.SourceDestCheck;
import io.genericark.awssim.world.operations.InterfaceOperations;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The attributes of interfaces and instances: above all the source/dest check. */
final class AttributeActions {
    static final Map<String, Ec2Action> ALL = Map.of(
            "ModifyNetworkInterfaceAttribute", AttributeActions::modifyInterface,
            "DescribeNetworkInterfaceAttribute", AttributeActions::describeInterface,
            "ModifyInstanceAttribute", AttributeActions::modifyInstance,
            "DescribeInstanceAttribute", AttributeActions::describeInstance);

    private AttributeActions() {}

    /** EC2 changes one attribute in a call. */
    private static void modifyInterface(Ec2Call call) {
        EniId eni = new EniId(call.get("NetworkInterfaceId"));
        List<String> given = Stream.of(
                        "SourceDestCheck.Value",
                        "Description.Value",
                        "SecurityGroupId.1",
                        "Attachment.DeleteOnTermination")
                .filter(name -> call.parameters().find(name).isPresent())
                .toList();
        if (given.size() != 1) {
            throw AwsError.badRequest(
                    "InvalidParameterCombination",
                    given.isEmpty()
                            ? "No attributes specified. Source/dest check, description, groups and attachment are simulated."
                            : "Fields for multiple attribute types specified: " + String.join(", ", given));
        }
        InterfaceOperations interfaces = call.region().networking();
        switch (given.getFirst()) {
            case "SourceDestCheck.Value" -> interfaces.setSourceDestCheck(eni, requestedCheck(call));
            case "Description.Value" -> interfaces.describe(eni, call.get("Description.Value"));
            case "SecurityGroupId.1" -> SecurityGroupActions.assign(call, eni, "SecurityGroupId");
            default -> interfaces.set(new AttachmentId(call.get("Attachment.AttachmentId")), onTermination(call));
        }
        call.done();
    }

    private static OnTermination onTermination(Ec2Call call) {
        return call.parameters().isTrue("Attachment.DeleteOnTermination") ? OnTermination.DELETE : OnTermination.KEEP;
    }

    private static void modifyInstance(Ec2Call call) {
        if (call.parameters().find("DisableApiStop.Value").isPresent()) {
            boolean on = call.parameters().isTrue("DisableApiStop.Value");
            call.region()
                    .compute()
                    .protect(new InstanceId(call.get("InstanceId")), on ? StopProtection.ON : StopProtection.OFF);
            call.done();
            return;
        }
        NetworkInterface eni = onlyInterface(call);
        call.region().networking().setSourceDestCheck(eni.id(), requestedCheck(call));
        call.done();
    }

    private static void describeInterface(Ec2Call call) {
        NetworkInterface eni = call.region().interfaces().get(new EniId(call.get("NetworkInterfaceId")));
        call.xml().text("networkInterfaceId", eni.id());
        switch (call.get("Attribute")) {
            case "sourceDestCheck" -> writeCheck(call, eni);
            case "description" ->
                call.xml().element("description", () -> call.xml().text("value", eni.text()));
            case "attachment" -> writeAttachment(call, eni.attachment());
            default -> throw unknownAttribute(call);
        }
    }

    private static void describeInstance(Ec2Call call) {
        Instance instance = call.region().instances().get(new InstanceId(call.get("InstanceId")));
        call.xml().text("instanceId", instance.id());
        switch (call.get("Attribute")) {
            case "sourceDestCheck" -> writeCheck(call, onlyInterface(call));
            case "disableApiStop" ->
                call.xml()
                        .element(
                                "disableApiStop",
                                () -> call.xml().text("value", instance.protection() == StopProtection.ON));
            case "instanceType" ->
                call.xml().element("instanceType", () -> call.xml().text("value", instance.type()));
            default -> throw unknownAttribute(call);
        }
    }

    private static SourceDestCheck requestedCheck(Ec2Call call) {
        return SourceDestCheck.ofWire(call.parameters()
                .find("SourceDestCheck.Value")
                .orElseThrow(() -> AwsError.badRequest(
                        "InvalidParameterCombination", "No attributes specified. Only SourceDestCheck is simulated.")));
    }

    /** EC2 refuses the instance's attribute when it has several interfaces. */
    private static NetworkInterface onlyInterface(Ec2Call call) {
        return call.region().onlyInterfaceOf(new InstanceId(call.get("InstanceId")));
    }

    private static void writeCheck(Ec2Call call, NetworkInterface eni) {
        call.xml()
                .element(
                        "sourceDestCheck",
                        () -> call.xml().text("value", eni.sourceDestCheck().enabled()));
    }

    private static void writeAttachment(Ec2Call call, @Nullable Attachment attachment) {
        if (attachment != null) {
            call.xml().element("attachment", () -> {
                InterfaceXml.writeAttachment(call.xml(), attachment);
                call.xml().text("instanceId", attachment.instance());
            });
        }
    }

    private static AwsError unknownAttribute(Ec2Call call) {
        return AwsError.invalidValue("Value (" + call.get("Attribute") + ") for parameter attribute is invalid.");
    }
}
