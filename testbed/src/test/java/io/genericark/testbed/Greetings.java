package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** What {@code testbed/machines/greeted.py}, a client of an SSH server, has written to a file. */
record Greetings(Path file) {

    /** From the first to the last of a series of failed attempts. */
    record Outage(Instant from, Instant until) {}

    /** Starts the client, which ends with the machines. */
    void start(Machines machines, String address, int port) throws IOException {
        machines.startOutside(
                "exec python3 '%s' %s %d".formatted(Machines.SCRIPTS.resolve("greeted.py"), address, port), file);
        awaitNext();
    }

    void awaitNext() {
        var now = Instant.now();
        eventually().alias("a greeting").until(() -> attempts().tailMap(now).containsValue(true));
    }

    /** Those that have ended. */
    List<Outage> outages() throws IOException {
        var outages = new ArrayList<Outage>();
        var failed = new ArrayList<Instant>();
        attempts().forEach((began, isGreeted) -> {
            if (!isGreeted) {
                failed.add(began);
            } else if (!failed.isEmpty()) {
                outages.add(new Outage(failed.getFirst(), failed.getLast()));
                failed.clear();
            }
        });
        return outages;
    }

    private SortedMap<Instant, Boolean> attempts() throws IOException {
        var text = Files.readString(file);
        var attempts = new TreeMap<Instant, Boolean>();
        text.substring(0, text.lastIndexOf('\n') + 1)
                .lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> attempts.put(Instant.ofEpochMilli(Long.parseLong(words[0])), words[1].equals("ok")));
        return attempts;
    }
}
