package io.genericark.store.directory;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.store.ReadAnswer;
import io.genericark.store.SharedObject;
import io.genericark.store.StampedContent;
import io.genericark.store.WriteAnswer;
import io.genericark.store.directory.NumberedFiles.Numbered;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An object in a shared directory. Thread-safe.
 *
 * <p>A file system may hang for as long as its server is away. So one thread does all the work, and nobody waits for it longer than allowed.
 * What it was doing may still be done; what waits behind that is given up.
 */
public final class DirectoryObject implements SharedObject {
    private static final Logger LOG = LoggerFactory.getLogger(DirectoryObject.class);
    /** The number of writes between two clean-ups. Each clean-up lists the directory twice, which is slow on a file server. */
    private static final int CLEAN_UP_EVERY = 30;

    private final Path directory;
    private final NumberedFiles files;
    private final Duration within;
    private final ExecutorService worker = new ThreadPoolExecutor(
            1,
            1,
            0,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("ark-shared-directory").factory(),
            new ThreadPoolExecutor.DiscardPolicy()); // what comes after close() is not answered

    /** The number of the write with which the next clean-up is due. Only the worker thread uses it. */
    private long nextCleanUp;

    /**
     * Touches no file yet.
     *
     * @param within the longest time that a call may take
     */
    public DirectoryObject(Path directory, Duration within) {
        this.directory = directory;
        this.files = new NumberedFiles(directory);
        this.within = within;
    }

    @Override
    public String location() {
        return directory.toString();
    }

    @Override
    public boolean isInFileSystem() {
        return true;
    }

    @Override
    public ReadAnswer read() {
        return call(this::newest, e -> new ReadAnswer.Unreachable(problem(Access.READ, e)));
    }

    private ReadAnswer newest() throws IOException {
        Optional<Numbered> newest = files.newest();
        return newest.isEmpty()
                ? new ReadAnswer.Missing()
                : new ReadAnswer.Found(
                        newest.get().version(), newest.get().content().content());
    }

    @Override
    public WriteAnswer create(ByteBuffer content) {
        return write(
                () -> files.newest().isPresent() ? new WriteAnswer.Conflict() : add(1, StampedContent.first(content)));
    }

    @Override
    public WriteAnswer replace(String version, ByteBuffer content) {
        return write(() -> {
            Optional<Numbered> newest = files.newest();
            if (newest.isEmpty()) {
                return new WriteAnswer.Missing();
            }
            return newest.get().version().equals(version)
                    ? add(newest.get().number() + 1, StampedContent.over(version, content))
                    : new WriteAnswer.Conflict();
        });
    }

    private WriteAnswer write(Callable<WriteAnswer> work) {
        return call(work, e -> {
            Diagnostic problem = problem(Access.WRITE, e);
            // Both show before anything is written.
            return e instanceof AccessDeniedException || e instanceof NoSuchFileException
                    ? new WriteAnswer.Denied(problem)
                    : new WriteAnswer.Unknown(problem);
        });
    }

    private WriteAnswer add(long number, StampedContent stamped) throws IOException {
        if (!files.add(number, stamped)) {
            return new WriteAnswer.Conflict();
        }
        if (number >= nextCleanUp) {
            nextCleanUp = number + CLEAN_UP_EVERY;
            worker.execute(() -> deleteOlderThan(number));
        }
        return new WriteAnswer.Written(stamped.version(Long.toString(number)));
    }

    private void deleteOlderThan(long number) {
        try {
            files.deleteOlderThan(number);
        } catch (IOException e) {
            LOG.warn(
                    "Old files in {} were not deleted: {}. They do no harm, but take up space.",
                    directory,
                    e.toString());
        }
    }

    private <T> T call(Callable<T> work, Function<Exception, T> failed) {
        Future<T> future = worker.submit(work);
        try {
            return future.get(within.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException e) {
            future.cancel(false);
            return failed.apply(e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                return failed.apply(cause);
            }
            throw new IllegalStateException("the shared directory " + directory, e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return failed.apply(e);
        }
    }

    private enum Access {
        READ,
        WRITE
    }

    private Diagnostic problem(Access access, Exception failure) {
        var what = access == Access.READ
                ? Message.of("the shared directory {} cannot be read", directory)
                : Message.of("the shared directory {} cannot be written", directory);
        return switch (failure) {
            case TimeoutException e ->
                Diagnostic.error(
                        what,
                        Message.of("no answer within {} ms", within.toMillis()),
                        Message.of("check the file server and the way to it: findmnt --target {}", directory));
            case NoSuchFileException e ->
                Diagnostic.error(
                        what,
                        Message.of("there is no {}", e.getFile()),
                        Message.of(
                                "mount it, or make it on the file server; to try it on one machine: mkdir -p {}",
                                directory));
            case AccessDeniedException e ->
                Diagnostic.error(
                        what,
                        Message.of("the user of this node may not use {}", e.getFile()),
                        Message.of("let that user read and write the directory; on NFS, check root_squash"));
            case FileSystemException e
            when e.getReason() != null ->
                Diagnostic.error(
                        what,
                        Message.literal(e.getReason()),
                        Message.of(
                                "check that it is mounted for writing and has space: findmnt --target {}", directory));
            default ->
                Diagnostic.error(
                        what,
                        Message.literal(String.valueOf(failure)),
                        Message.of("check: findmnt --target {}", directory));
        };
    }

    @Override
    public void close() {
        worker.shutdown();
    }
}
