package io.genericark.testbed;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/** A second hierarchy, which does nothing. */
final class AnotherService {
    static final String KIT = "nothing";
    static final Tag TAG = new Tag("second");

    private AnotherService() {}

    static void install(TestNode node) throws IOException {
        var kit = Files.createDirectories(node.home().resolve("scripts").resolve(KIT));
        for (var action : List.of("restore", "remove", "quickCheck")) {
            var file = kit.resolve(action);
            Files.writeString(file, "#!/bin/sh\nexit 0\n");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
    }

    static boolean isInService(TestNode by, NodeId owner) throws IOException {
        var state = by.snapshot().state();
        return owner.equals(state.placementOf(TAG).owner())
                && state.statusOf(TAG, owner).state().inService();
    }
}
