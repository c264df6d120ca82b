package io.genericark.testbed;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/** What the guests of {@code drbd-guest} need for the kit {@code drbd}: its executables, DRBD's configuration, and a stand-in for the cluster. */
final class DrbdFiles {
    private static final String RESOURCE = """
            resource %s {
              device minor %d; disk %s; meta-disk internal;
              disk { fencing resource-and-stonith; c-min-rate 0; resync-rate 100M; }
              net { timeout 60; ping-int 7; ping-timeout 50; connect-int 7; }
              handlers { fence-peer "/drbd/handler fence-peer"; split-brain "/drbd/handler split-brain"; }
              on node-1 { address 10.9.0.1:%4$d; }
              on node-2 { address 10.9.0.2:%4$d; }
            }
            """;

    /** {@code kit ACTION [RESOURCE]}, as a kit-host calls it. */
    private static final String KIT = """
            #!/bin/sh
            export ARK_TAG=disk-${2:-r0} ARK_NODE=$(hostname) ARK_DEADLINE_MILLIS=60000 ARK_PARAM_RESOURCE=${2:-r0}
            export ARK_PEERS=$(hostname | tr 12 21)
            exec "/drbd/$1" -t "$ARK_TAG" -i "$ARK_TAG"
            """;

    /** A stand-in for {@code ark} that accepts every command, unless the test has taken the cluster away. */
    private static final String ARK = """
            #!/bin/sh
            echo "$*" >>/tmp/asked
            [ ! -e /tmp/refuse ] || { echo 'NO QUORUM'; exit 5; }
            """;

    private DrbdFiles() {}

    /** Writes the files into the directory of the guests. */
    static void install(Path directory) throws IOException {
        var kit = Files.createDirectories(directory.resolve("files/drbd"));
        try (var files = Files.list(Machines.SCRIPTS.resolve("../../scripts/drbd"))) {
            for (var file : files.toList()) {
                Files.copy(file, kit.resolve(String.valueOf(file.getFileName())), StandardCopyOption.COPY_ATTRIBUTES);
            }
        }
        write(directory, "usr/bin/kit", KIT);
        write(directory, "usr/bin/ark", ARK);
        write(directory, "etc/drbd.d/global_common.conf", "global { usage-count no; }\n");
        write(directory, "etc/drbd.d/r0.res", RESOURCE.formatted("r0", 0, "/dev/vda", 7789));
        write(directory, "etc/drbd.d/thin.res", RESOURCE.formatted("thin", 1, "/dev/loop0", 7790));
    }

    private static void write(Path directory, String name, String text) throws IOException {
        var file = directory.resolve("files").resolve(name);
        Files.createDirectories(file.resolveSibling("."));
        Files.setPosixFilePermissions(Files.writeString(file, text), PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
