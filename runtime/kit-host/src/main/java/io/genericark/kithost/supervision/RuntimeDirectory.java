package io.genericark.kithost.supervision;

import io.genericark.kithost.child.PrivateDirectory;
import io.genericark.process.Account;
import io.genericark.process.CommandRun;
import io.genericark.process.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;

/**
 * The directory of a daemon in {@code /run}. ark deletes only one that it has created, and only when the last resource that uses it has stopped.
 * Thread-safe; blocks.
 *
 * @param users exists if ark has created the directory, and has an empty file for each resource that uses it
 */
record RuntimeDirectory(Path path, Path users, String tag) {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final ReentrantLock LOCK = new ReentrantLock();

    static RuntimeDirectory of(Path path, Path work, String tag) {
        return new RuntimeDirectory(
                path, work.resolve("runtime-directories").resolve(String.valueOf(path.getFileName())), tag);
    }

    /** Also deletes what a forced stop has left, such as a pid file. */
    void create(Optional<Account> owner) throws IOException, InterruptedException {
        LOCK.lockInterruptibly();
        try {
            delete();
            if (!Files.exists(path, LinkOption.NOFOLLOW_LINKS)) {
                PrivateDirectory.make(users);
                Files.createDirectory(path);
                FileAccess.CURRENT.setMode(path, "rwxr-xr-x");
            }
            if (Files.exists(users)) {
                Files.write(use(), new byte[0]);
            }
            if (owner.isPresent()) {
                run(
                        "chown",
                        "--no-dereference",
                        owner.get().uid() + ":" + owner.get().gid(),
                        path.toString());
            }
        } finally {
            LOCK.unlock();
        }
    }

    /** {@code rm} follows no link that the daemon's user puts there meanwhile, and enters no mount. */
    void delete() throws IOException, InterruptedException {
        LOCK.lockInterruptibly();
        try {
            Files.deleteIfExists(use());
            if (users.toFile().delete()) { // refused if there is another user, or none at all
                run("rm", "-rf", "--one-file-system", path.toString());
            }
        } finally {
            LOCK.unlock();
        }
    }

    private Path use() {
        return users.resolve(FileAccess.CURRENT.nameFor(tag));
    }

    private static void run(String... command) throws IOException, InterruptedException {
        CommandRun run = CommandRun.of(List.of(command), PATIENCE);
        if (run.exitCode().orElse(1) != 0) {
            throw new IOException(command[0] + " has failed: " + CommandRun.lastLines(run.err()));
        }
    }
}
