package io.genericark.testing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** A loop device on an image. Two of them on one image are a shared disk, each with its own cache. Closing it detaches it. */
public record LoopDevice(String path) implements AutoCloseable {
    /** Needs root and loop devices. */
    public static LoopDevice on(Path image) throws IOException {
        Prerequisites.requireRoot();
        Prerequisites.require(Files.exists(Path.of("/dev/loop-control")), "this machine has no loop devices");
        return new LoopDevice(run("/sbin/losetup", "--find", "--show", image.toString()));
    }

    /** Whether the kernel has an ext4 file system on it, even one that no mount table shows. */
    public boolean isMounted() {
        return Files.exists(Path.of("/sys/fs/ext4").resolve(path.substring("/dev/".length())));
    }

    /** How much the kernel has written to the image through this device. */
    public long sectorsWritten() throws IOException {
        var statistics = Path.of("/sys/block", path.substring("/dev/".length()), "stat");
        return Long.parseLong(Files.readString(statistics).strip().split(" +", -1)[6]);
    }

    @Override
    public void close() throws IOException {
        run("/sbin/losetup", "--detach", path);
    }

    @Override
    public String toString() {
        return path;
    }

    private static String run(String... command) throws IOException {
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(String.join(" ", command) + " failed: " + output);
        }
        return output.strip();
    }
}
