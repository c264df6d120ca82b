package io.genericark.guard;

import io.genericark.process.NetworkAdapters;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Processes;
import io.genericark.release.HeldFiles;
import io.genericark.release.Release;
import io.genericark.release.ReleaseFiles;
import io.genericark.release.ReleaseSteps;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Loads all code that a release needs, so that a real release does not depend on the disk: releases a mark that no process carries, and
 * steps that do nothing.
 */
final class ReleaseWarmUp {
    private static final long FENCE_MILLIS = 1_000;

    private ReleaseWarmUp() {}

    static void perform(Path releaseDirectory) throws IOException {
        String name = "rehearsal-" + ProcessHandle.current().pid();
        Path directory = releaseDirectory.resolve(name);
        ReleaseFiles files = new ReleaseFiles(directory);
        files.write(name, new ReleaseSteps(idleSteps(), 0));
        Release release = new Release(new HeldFiles(files), _ -> {});
        Optional<ProcessMarker> nobody = Optional.of(new ProcessMarker(Release.GUARD, name));
        release.all(nobody, FENCE_MILLIS);
        release.one(nobody, name, FENCE_MILLIS);
        DatagramChannel.open().close(); // for the last will
        try (var left = Files.list(directory)) {
            for (Path file : left.toList()) {
                Files.delete(file);
            }
        }
        Files.delete(directory);
    }

    /** Release steps that change nothing. One removes the broadcast address, which no adapter can have. */
    private static List<List<String>> idleSteps() {
        List<String> command = Processes.CURRENT.idleCommand();
        return NetworkAdapters.ofMachine().isPresent()
                ? List.of(command, NetworkAdapters.releaseStep(InetAddress.ofLiteral("255.255.255.255")))
                : List.of(command);
    }
}
