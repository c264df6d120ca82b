package io.genericark.process.linux;

import io.genericark.process.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Why a node cannot use {@link ControlGroups}, and what to do about it. Sources: cgroups(7), proc_pid_mountinfo(5). */
public record ControlGroupObstacle(String why, String next) {
    /** What follows from any obstacle. */
    public static final String WHAT = "the guard cannot stop a service that clears its environment or changes its user";

    private static final int OPTIONS = 5;

    /** What keeps this process from creating groups; empty when it can. */
    public static Optional<ControlGroupObstacle> ofProcess() {
        return Platform.isWindows() || ControlGroups.areUsable()
                ? Optional.empty()
                : ofMachine()
                        .or(() -> Optional.of(new ControlGroupObstacle(
                                "ark may not create control groups",
                                "run ark as root, or as a systemd unit with Delegate=yes")));
    }

    /** What keeps even root from it. */
    public static Optional<ControlGroupObstacle> ofMachine() {
        if (Platform.isWindows()) {
            return Optional.empty(); // it has job objects instead
        }
        try {
            return among(Files.readAllLines(Path.of("/proc/self/mountinfo")));
        } catch (IOException e) {
            return Optional.of(new ControlGroupObstacle("the mounts cannot be read: " + e, "mount /proc"));
        }
    }

    /** @param mounts the lines of mountinfo */
    static Optional<ControlGroupObstacle> among(List<String> mounts) {
        var unified =
                mounts.stream().filter(line -> line.contains(" - cgroup2 ")).toList();
        if (unified.isEmpty()) {
            return Optional.of(
                    mounts.stream().anyMatch(line -> line.contains(" - cgroup "))
                            ? new ControlGroupObstacle(
                                    "this machine has only version 1 of control groups",
                                    "add systemd.unified_cgroup_hierarchy=1 to the kernel's command line, and reboot")
                            : new ControlGroupObstacle(
                                    "control groups are not mounted", "mount -t cgroup2 none /sys/fs/cgroup"));
        }
        return unified.stream().allMatch(line -> line.split(" ", -1)[OPTIONS].startsWith("ro"))
                ? Optional.of(new ControlGroupObstacle(
                        "control groups are mounted read-only",
                        "give the container a writable /sys/fs/cgroup, or set ProtectControlGroups=no in the unit"))
                : Optional.empty();
    }
}
