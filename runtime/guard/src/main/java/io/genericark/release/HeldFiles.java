package io.genericark.release;

import io.genericark.process.Threads;
import io.genericark.release.ReleaseFiles.Found;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * The release steps of a node, in memory as well as on disk: deleted steps are still run, and are written again. Thread-safe. Only
 * {@link #refresh} and {@link #forget} wait for the disk.
 */
public final class HeldFiles {
    private final ReleaseFiles files;
    private final Object disk = new Object();
    private volatile SortedMap<String, byte[]> held = Collections.emptySortedMap();

    public HeldFiles(ReleaseFiles files) {
        this.files = files;
    }

    /**
     * Reads steps that kits have written since, and restores missing or damaged files.
     *
     * @return the resources whose files had to be written again
     */
    public SortedSet<String> refresh() throws IOException {
        synchronized (disk) {
            SortedMap<String, byte[]> found = files.contents();
            SortedMap<String, byte[]> now = new TreeMap<>(found);
            SortedSet<String> lost = new TreeSet<>();
            held.forEach((name, content) -> {
                byte[] there = found.get(name);
                if (there == null
                        || (!Arrays.equals(there, content)
                                && ReleaseFiles.isDamaged(name, there)
                                && !ReleaseFiles.isDamaged(name, content))) {
                    now.put(name, content);
                    lost.add(name);
                }
            });
            held = now;
            return writeAgain(lost, found);
        }
    }

    private SortedSet<String> writeAgain(SortedSet<String> names, SortedMap<String, byte[]> found) throws IOException {
        SortedSet<String> tags = new TreeSet<>();
        for (String name : names) {
            byte[] content = held.getOrDefault(name, new byte[0]);
            if (found.containsKey(name)) {
                files.replace(name, content);
                tags.add(ReleaseFiles.tag(name));
            } else if (files.writeMissing(name, content)) {
                tags.add(ReleaseFiles.tag(name));
            } else {
                held = files.contents();
            }
        }
        return tags;
    }

    /** All steps as of the last refresh. */
    Found held() {
        return files.parse(held);
    }

    /** Reads all release steps. If the disk does not answer in this time, returns those of the last refresh. */
    Found steps(Duration atMost) {
        CompletableFuture<String> problem = new CompletableFuture<>();
        Threads.start("release-files", () -> problem.complete(problemOfRefresh()));
        String why;
        try {
            why = problem.get(atMost.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException slowDisk) {
            why = "";
        } catch (ExecutionException e) {
            why = e.toString();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            why = "interrupted";
        }
        Found found = held();
        if (!why.isEmpty()) {
            found.unreadable().put(FailedRelease.OF_THE_NODE, why);
        }
        return found;
    }

    private String problemOfRefresh() {
        try {
            refresh();
            return "";
        } catch (IOException | RuntimeException e) {
            return "release steps cannot be read: " + e;
        }
    }

    /** Discards the steps of a resource, damaged ones too. */
    void forget(String tag) throws IOException {
        synchronized (disk) {
            files.remove(tag);
            held = files.contents();
        }
    }

    /** Discards steps that are done, unless a kit has written others since. */
    void forget(SortedMap<String, ReleaseSteps> done) throws IOException {
        synchronized (disk) {
            SortedMap<String, ReleaseSteps> now = files.parse(files.contents()).steps();
            for (var each : done.entrySet()) {
                if (each.getValue().equals(now.get(each.getKey()))) {
                    files.remove(each.getKey());
                }
            }
            held = files.contents();
        }
    }
}
