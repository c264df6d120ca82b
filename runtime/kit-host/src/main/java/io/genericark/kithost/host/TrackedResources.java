package io.genericark.kithost.host;

import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.HostSettings;
import io.genericark.kithost.child.Children;
import io.genericark.kithost.data.DataMarks;
import io.genericark.kithost.supervision.Declaration;
import io.genericark.kithost.supervision.SupervisedResource;
import io.genericark.kithost.supervision.Supervision;
import io.genericark.process.Boottime;
import io.genericark.process.Threads;
import io.genericark.release.ReleaseFiles;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a kit-host keeps of each resource between its actions. The release steps and the copy of the kit outlast a remove until the node says
 * that the resource has stopped, because a check may still find it running. Thread-safe.
 */
final class TrackedResources {
    private static final Logger LOG = LoggerFactory.getLogger(TrackedResources.class);

    private final HostSettings settings;
    private final Catalogue catalogue;

    private final Map<String, SupervisedResource> supervised = new ConcurrentHashMap<>();
    private final DataMarks marks = new DataMarks(Boottime::nanos);
    private final Set<String> stopping = ConcurrentHashMap.newKeySet();
    private final Map<String, CompletableFuture<?>> discarding = new ConcurrentHashMap<>();

    TrackedResources(HostSettings settings, Catalogue catalogue) {
        this.settings = settings;
        this.catalogue = catalogue;
    }

    /** The supervision of one action by one version of a kit. */
    Supervision supervision(ActionRequest request, Declaration declaration) {
        return supervised
                .computeIfAbsent(request.tag(), tag -> new SupervisedResource(settings, tag))
                .supervision(declaration);
    }

    DataMarks marks() {
        return marks;
    }

    Children children() {
        return catalogue.children();
    }

    // ---- what outlasts a remove -----------------------------------------------------------------------------------

    /** Call it before each action that may change something: it waits until what an earlier run has left is discarded. */
    void beforeChange(ActionRequest request) {
        CompletableFuture<?> earlier = discarding.remove(request.tag());
        if (earlier != null) {
            earlier.join();
        }
        if (request.isConfirmedLater()) {
            stopping.add(request.tag());
        } else {
            stopping.remove(request.tag());
        }
    }

    /** The node has decided that the resource has stopped. Does not block. */
    void stopped(String tag) {
        if (stopping.remove(tag)) {
            discarding.put(
                    tag, CompletableFuture.runAsync(() -> discard(tag), work -> Threads.start("discard." + tag, work)));
        }
    }

    /** Discards the release steps and the copy of the kit of a resource that does not run. */
    void discard(String tag) {
        try {
            new ReleaseFiles(settings.releaseDir()).remove(tag);
        } catch (IOException e) {
            LOG.warn("cannot delete the release steps of {}, which are no longer needed: {}", tag, e.toString());
        }
        catalogue.inService().forget(tag);
    }
}
