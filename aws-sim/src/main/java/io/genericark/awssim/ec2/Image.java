package io.genericark.awssim.ec2;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.world.operations.InstanceOperations;
import java.util.List;

/** An image that instances can be launched from. */
record Image(String id, String name) {
    /** The images of every region; the second one has the id that many examples use. */
    static final List<Image> ALL = List.of(
            new Image(InstanceOperations.IMAGE, "al2023-ami-2023.0.20260101.0-kernel-6.1-x86_64"),
            new Image("ami-12345678", "aws-sim"));

    /** The image of that id, or AWS's error. */
    static Image of(String id) {
        return ALL.stream()
                .filter(image -> image.id().equals(id))
                .findFirst()
                .orElseThrow(() ->
                        AwsError.badRequest("InvalidAMIID.NotFound", "The image id '[" + id + "]' does not exist"));
    }
}
