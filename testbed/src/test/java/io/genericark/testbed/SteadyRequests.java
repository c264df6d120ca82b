package io.genericark.testbed;

import io.genericark.codec.SubmitResult;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import java.io.IOException;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;

/** Changes the cluster's configuration without a pause, each time through the next node. The first failure ends it. */
final class SteadyRequests implements AutoCloseable {
    private final List<TestNode> nodes;
    private final AtomicBoolean enough = new AtomicBoolean();
    private final CompletableFuture<Integer> accepted;

    private SteadyRequests(List<TestNode> nodes) {
        this.nodes = nodes;
        accepted =
                CompletableFuture.supplyAsync(this::change, Thread.ofPlatform().name("requests")::start);
    }

    static SteadyRequests through(List<TestNode> nodes) {
        return new SteadyRequests(nodes);
    }

    private int change() {
        var count = 0;
        while (!enough.get()) {
            var tag = new Tag("request-" + count);
            submit(count++, new Command.CreateResource(Resource.of(tag, SampleService.KIT, "id", new TreeMap<>())));
            submit(count++, new Command.DeleteResource(tag));
        }
        return count;
    }

    private void submit(int number, Command command) {
        var node = nodes.get(number % nodes.size());
        try {
            var outcome = node.submit(command);
            if (!(outcome instanceof SubmitResult.Accepted)) {
                throw new AssertionError("request " + number + " through " + node.id() + ": " + outcome);
            }
        } catch (IOException e) {
            throw new AssertionError("request " + number + " through " + node.id() + " was missed", e);
        }
    }

    /** Stops after the request under way; how many were made, all of them accepted. */
    int end() {
        enough.set(true);
        return accepted.join();
    }

    @Override
    public void close() {
        enough.set(true);
    }
}
