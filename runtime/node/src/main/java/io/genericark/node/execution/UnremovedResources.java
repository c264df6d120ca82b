package io.genericark.node.execution;

import io.genericark.core.Tag;
import io.genericark.durable.AtomicFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The resources that this node has run and may not have stopped. A file keeps them for the next node process. For one thread at a time. */
final class UnremovedResources {
    private static final Logger LOG = LoggerFactory.getLogger(UnremovedResources.class);

    private final Path file;
    private final Set<Tag> tags = new TreeSet<>();

    UnremovedResources(Path runDir) {
        file = runDir.resolve("unremoved");
        try {
            if (Files.exists(file)) {
                Files.readAllLines(file).stream().map(Tag::new).forEach(tags::add);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("cannot read {}, so a copy that a forced stop has missed is not reported: {}", file, e.toString());
        }
    }

    List<Tag> tags() {
        return List.copyOf(tags);
    }

    void add(Tag tag) {
        if (tags.add(tag)) {
            save();
        }
    }

    void remove(Tag tag) {
        if (tags.remove(tag)) {
            save();
        }
    }

    private void save() {
        try {
            AtomicFile.replace(file, tags.stream().map(Tag::value).collect(Collectors.joining("\n")));
        } catch (IOException e) {
            LOG.warn("cannot write {}: {}", file, e.toString());
        }
    }
}
