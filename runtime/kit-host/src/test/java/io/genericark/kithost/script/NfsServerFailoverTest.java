package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.FreePort;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.Python;
import io.genericark.process.Signals;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The kernel's NFS client, in a QEMU guest, keeps its open file and its lock while the server moves. Each node has its own host name, run
 * directory and device number for the disk, which the kit {@code filesystem} mounts.
 */
@Tag("long")
class NfsServerFailoverTest {

    /** $1 the export, $2 the port. 10.0.2.2 is the host's loopback. After a lost lock, Linux fails each write. */
    private static final String CLIENT = """
            export PATH=/usr/sbin:/usr/bin
            mount -t proc proc /proc
            mount -t sysfs sys /sys
            modprobe -a virtio_pci virtio_net nfsv4
            ip link set eth0 up
            ip address add 10.0.2.15/24 dev eth0
            mount -t nfs4 -o "port=$2" "10.0.2.2:$1" /mnt
            exec 7>/mnt/file
            flock 7
            for ((line = 1; ; line++)); do
              echo $line | dd conv=fsync status=none >&7
              sleep 0.3
            done
            """;

    /** $0 the test's directory, $1 the guest, $2 the export, $3 the port. The guest ends with its script. */
    private static final String BOOT = """
            cd "$0"
            tar -c -f files client
            exec qemu-system-x86_64 -accel tcg -M q35 -m 256 -nodefaults -no-reboot -display none -serial stdio -kernel "$1/vmlinuz" \
              -drive "file=$1/disk,format=raw,if=none,id=a,snapshot=on" -drive file=files,format=raw,if=none,id=b \
              -device nvme,serial=disks -device nvme-ns,drive=a,nsid=1 -device nvme-ns,drive=b,nsid=2 \
              -netdev user,id=net,ipv6=off -device virtio-net-pci,netdev=net,romfile= \
              -append "console=ttyS0 quiet panic=1 mitigations=off root=/dev/nvme0n1 rootwait rw init=/bin/sh -- -c \
                \\"mount -t devtmpfs dev /dev; tar -x -f /dev/nvme0n2 && exec bash -e /client $2 $3\\""
            """;

    private final RecoveryKit kit = RunningClock.inRemoveOf(SampleKitContract.load("nfs-server", Python.SYSTEM));
    private final String port = Integer.toString(FreePort.next());

    @TempDir
    private Path directory;

    private String lastOwner = "";
    private int epoch;

    private record Node(String name, String device, ContractContext resource) {}

    @Test
    void aClientKeepsItsLockOverASwitchoverACrashAndASecondMoveInTheGracePeriod() throws Exception {
        Services.need(Path.of("/usr/bin/qemu-system-x86_64"), "qemu-system-x86");
        Services.need(Path.of("/usr/sbin/mkfs.xfs"), "xfsprogs");
        NfsServerKitTest.needGanesha();
        String guest = FilesystemInGuestTest.guest();
        shell("mkdir disk; truncate -s 320M image; mkfs.xfs -q image");
        Files.writeString(directory.resolve("client"), CLIENT);
        Node a = node("a");
        Node b = node("b");
        Process client = null;
        try {
            shell("mount " + a.device() + " disk; mkdir disk/files disk/state; umount disk");
            start(a);
            client = new ProcessBuilder("sh", "-ec", BOOT, directory.toString(), guest, directory + "/disk/files", port)
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve("console").toFile())
                    .start();
            awaitLockedWrites(client);

            shell("mkdir forgotten; mount -o ro,norecovery,nouuid " + b.device() + " forgotten");
            stop(a);
            assertThat(takeDisk(b).said()).contains("may be outdated");
            assertThat(disk(b).run("remove").exitCode()).isZero();
            start(a);
            awaitLockedWrites(client);
            shell("umount forgotten");

            stop(a);
            start(b);
            awaitLockedWrites(client);

            Signals.process(client.pid(), Signals.Signal.STOP); // so that it misses the next node
            Services.kill(directory.resolve("run-b/ganesha.pid"));
            stop(b);
            start(a);
            stop(a);
            start(b);
            shell("kill -CONT " + client.pid());
            awaitLockedWrites(client);
        } finally {
            if (client != null) {
                client.destroyForcibly().waitFor();
            }
            kit.remove(a.resource());
            kit.remove(b.resource());
            shell("! mountpoint -q forgotten || umount forgotten");
            disk(a).run("letgo");
            disk(b).run("letgo");
            shell("losetup -d " + a.device() + " " + b.device());
        }
    }

    private Node node(String name) throws Exception {
        Path program = Files.writeString(directory.resolve("ganesha-" + name), """
                #!/bin/sh
                exec unshare --uts sh -c 'hostname node-%s && exec ganesha.nfsd "$@"' - "$@"
                """.formatted(name));
        String device =
                shell("chmod +x " + program + "; losetup --find --show image").strip();
        Map<String, String> parameters = Map.of(
                "directories",
                directory + "/disk/files",
                "state-directory",
                directory + "/disk/state",
                "run-directory",
                directory + "/run-" + name,
                "clients",
                "127.0.0.1",
                "squash",
                "none",
                "lease",
                "120s",
                "address",
                "127.0.0.1",
                "port",
                port,
                "program",
                program.toString());
        return new Node(name, device, ContractContext.open(kit, "nfs", parameters));
    }

    private void start(Node node) throws Exception {
        assertThat(takeDisk(node)).isEqualTo(new KitFiles.Ending(0, ""));
        lastOwner = node.name();
        kit.restore(node.resource().within(Duration.ofMinutes(1)));
    }

    private KitFiles.Ending takeDisk(Node node) throws Exception {
        epoch++;
        return disk(node).run("restore");
    }

    private KitFiles disk(Node node) {
        return new KitFiles(
                        "nfs-" + port + node.name(), Map.of("device", node.device(), "directory", directory + "/disk"))
                .told(Map.of(
                        "ARK_NODE",
                        node.name(),
                        "ARK_OWNER",
                        node.name(),
                        "ARK_LAST_OWNER",
                        lastOwner,
                        "ARK_CAUSE",
                        "switchover",
                        "ARK_EPOCH",
                        Integer.toString(epoch)));
    }

    /** A backup has just frozen the disk. The release may also name copies of the mount, in namespaces that other tests have made. */
    private void stop(Node node) throws Exception {
        kit.remove(node.resource().within(Duration.ofMinutes(1)));
        shell("fsfreeze --freeze disk");
        KitFiles.Ending removed = disk(node).run("remove");
        assertThat(removed.said()).startsWith("thawed " + directory + "/disk");
        assertThat(removed.exitCode()).as(removed.said()).isZero();
    }

    private void awaitLockedWrites(Process client) throws Exception {
        Path file = directory.resolve("disk/files/file");
        int before = lines(file).size();
        await().atMost(Duration.ofMinutes(4))
                .until(() -> !client.isAlive() || lines(file).size() >= before + 3);

        assertThat(client.isAlive())
                .as(Files.readString(directory.resolve("console"), StandardCharsets.ISO_8859_1))
                .isTrue();
        List<String> lines = lines(file);
        assertThat(lines)
                .isEqualTo(IntStream.rangeClosed(1, lines.size())
                        .mapToObj(Integer::toString)
                        .toList());
        try (FileChannel other = FileChannel.open(file, StandardOpenOption.WRITE)) {
            assertThat(other.tryLock()).as("a second lock").isNull();
        }
    }

    private static List<String> lines(Path file) throws Exception {
        return Files.exists(file) ? Files.readAllLines(file) : List.of();
    }

    private String shell(String commands) throws Exception {
        return Services.run("root", List.of("sh", "-ec", "cd \"$0\"; " + commands, directory.toString()));
    }
}
