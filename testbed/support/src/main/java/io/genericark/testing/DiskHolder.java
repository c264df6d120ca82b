package io.genericark.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The ways to keep a mounted file system in use. In each script, {@code $1} is its directory and {@code $2} an empty one elsewhere. */
public enum DiskHolder {
    BIND_MOUNT(Fate.SURVIVES, "mkdir -p \"$1/www\"; mount --bind \"$1/www\" \"$2\"", ""),
    USED_BIND_MOUNT(Fate.ENDS, "mount --bind \"$1\" \"$2\"; cd \"$2\"", ""),
    PRIVATE_NAMESPACE(Fate.SURVIVES, "", "unshare -m --propagation private"),
    SLAVE_NAMESPACE(Fate.ENDS, "", "unshare -m --propagation slave bash -c 'exec 3>\"$0/open\" \"$@\"' \"$1\""),
    /** A container with its own root and process ids holds the file system as a volume. */
    CONTAINER(Fate.SURVIVES, "", """
            unshare -m -p -f --kill-child bash -ec '
              mount -t tmpfs root "$1"; cd "$1"; mkdir usr volume old proc; ln -s usr/bin usr/lib usr/lib64 .
              mount --bind /usr usr; mount --bind "$0" volume; mount -t proc proc proc
              pivot_root . old; umount -l old; exec "${@:2}"' "$1" "$2"\
            """),
    /** The kernel lets nobody unmount its copy. */
    USER_NAMESPACE(Fate.SURVIVES, "", "unshare -U -r -m"),
    /** A mount namespace that no process is in, so that none shows its mount table. */
    PINNED_NAMESPACE(
            Fate.SURVIVES,
            "exec 3< <(unshare -m bash -c 'echo $$; exec sleep infinity'); read -r pid <&3;"
                    + " exec 4<\"/proc/$pid/ns/mnt\"; kill \"$pid\"",
            ""),
    MOUNT_BELOW(Fate.ENDS, "mkdir -p \"$1/below\"; mount -t tmpfs below \"$1/below\"; cd \"$1/below\"", ""),
    MAPPED_PROGRAM(Fate.ENDS, "cp /bin/bash \"$1/program\"; exec \"$1/program\" -c 'echo ready; read -r'", ""),
    LOOP_DEVICE(
            Fate.SURVIVES,
            "mkfs.ext4 -qF \"$1/image\" 4M >/dev/null; mount \"$(losetup -f --show \"$1/image\")\" \"$2\"",
            ""),
    SWAP_FILE(
            Fate.SURVIVES,
            "umask 077; head -c 1M /dev/zero >\"$1/swap\"; mkswap -q \"$1/swap\"; swapon \"$1/swap\"",
            ""),
    /** A process works in a mount that {@code umount -l} has detached. */
    DETACHED_MOUNT(Fate.ENDS, "mount --bind \"$1\" \"$2\"; cd \"$2\"; umount -l \"$2\"; exec 2>/dev/null", "");

    /** A script for the end of a test that may have failed: swap files and loop devices outlast their namespace. */
    public static final String CLEAN_UP = """
            if [ -e "$1/swap" ]; then swapoff "$1/swap"; fi
            if [ -e "$1/image" ]; then losetup -n -O NAME -j "$1/image" | xargs -r losetup -d; fi
            """;

    private enum Fate {
        SURVIVES,
        ENDS
    }

    private final Fate fate;
    private final String script;

    DiskHolder(Fate fate, String preparation, String wrapper) {
        this.fate = fate;
        this.script = preparation + "\nexec " + wrapper + " bash -c 'echo ready; read -r'";
    }

    /** Whether its process uses the file system, so that a release must end it. Otherwise it must be left running. */
    public boolean isUser() {
        return fate == Fate.ENDS;
    }

    /** Returns when it holds the file system on the directory. Its process answers a line of input by ending with exit code 0. */
    public Process start(MountNamespace machine, Path directory, Path scratch) throws IOException {
        return machine.start(script, directory, Files.createTempDirectory(scratch, "holder "));
    }

    /** Ends the process of a holder, and says whether it was still running. */
    public static boolean wasRunning(Process holder) throws InterruptedException {
        try (var input = holder.getOutputStream()) {
            input.write('\n');
        } catch (IOException brokenPipe) {
            return false;
        }
        return holder.waitFor() == 0;
    }
}
