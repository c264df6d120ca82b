package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * The management board of a test node: OpenIPMI's simulator on a loopback address. When it switches the power off, it kills the processes
 * of that node.
 */
final class ManagementBoard implements AutoCloseable {
    static final String USER = "ark";
    static final String PASSWORD = "right-4711";

    private static final String COMMANDS = """
            mc_setbmc 0x20
            mc_add 0x20 0 no-device-sdrs 1 1 1 0x9f 1 1
            mc_enable 0x20
            """;

    /** The simulator calls it with {@code get power} or {@code set power 0|1}. */
    private static final String CHASSIS = """
            #!/bin/sh
            cd "$(dirname "$0")" || exit 1
            case "$*" in
              'get power') echo "power:$(cat power)" ;;
              'set power 0')
                while read -r pid; do grep -qsxzF "$(cat mark)" "/proc/$pid/environ" && kill -KILL "$pid"; done < processes
                echo 0 > power; echo off >> switched ;;
              'set power 1') echo 1 > power; echo on >> switched ;;
              *) exit 1 ;;
            esac
            """;

    private final Path directory;
    private final InetSocketAddress address = ScriptCluster.freeAddress();
    private final Process simulator;

    /** Returns when it answers. Its machine is on. */
    ManagementBoard(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        var chassis = Files.writeString(directory.resolve("chassis"), CHASSIS);
        Files.setPosixFilePermissions(chassis, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(directory.resolve("switched"), "");
        Files.writeString(directory.resolve("processes"), "");
        showPower(1);
        Files.writeString(directory.resolve("lan.conf"), configuration(chassis));
        Files.writeString(directory.resolve("commands"), COMMANDS);
        simulator = new ProcessBuilder("ipmi_sim", "-n", "-c", "lan.conf", "-f", "commands", "-s", ".")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        try {
            eventually().failFast(() -> !simulator.isAlive()).until(this::answers);
        } catch (RuntimeException e) {
            close();
            throw new IOException("ipmi_sim does not answer: " + Files.readString(directory.resolve("log")), e);
        }
    }

    private String configuration(Path chassis) {
        return """
                name "board"
                set_working_mc 0x20
                startlan 1
                  addr %s %d
                  priv_limit admin
                  allowed_auths_admin md5
                  guid 000102030405060708090a0b0c0d0e0f
                endlan
                chassis_control "%s"
                user 2 true "%s" "%s" admin 10 md5
                """.formatted(host(), port(), chassis, USER, PASSWORD);
    }

    private boolean answers() throws IOException, InterruptedException {
        var command = "ipmitool -I lanplus -C 3 -H %s -p %d -U %s -P %s chassis power status"
                .formatted(host(), port(), USER, PASSWORD);
        var ipmitool = new ProcessBuilder(command.split(" ", -1))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        return ipmitool.waitFor() == 0;
    }

    String host() {
        return address.getHostString();
    }

    int port() {
        return address.getPort();
    }

    /** Makes the processes that this node runs now the machine that the board powers. */
    void powers(TestNode node) throws IOException {
        Files.writeString(directory.resolve("mark"), "ARK_GUARD=" + node.mark());
        Files.write(
                directory.resolve("processes"),
                node.marked().stream().map(String::valueOf).toList());
    }

    /** Makes the board report 1 for on or 0 for off, and changes nothing else. */
    void showPower(int state) throws IOException {
        Files.writeString(directory.resolve("power"), state + "\n");
    }

    /** What the board was told to do: {@code off} or {@code on}. */
    List<String> switched() throws IOException {
        return Files.readAllLines(directory.resolve("switched"));
    }

    @Override
    public void close() {
        simulator.destroyForcibly().onExit().join();
    }
}
