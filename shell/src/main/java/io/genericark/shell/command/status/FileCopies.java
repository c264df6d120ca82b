package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.diff.FileCopy;
import io.genericark.diff.FileEntry;
import io.genericark.diff.FileListing;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.RemoteChecks;
import io.genericark.shell.render.Table;
import io.genericark.shell.session.Exit;
import io.genericark.text.Printable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Gatherers;

/** {@code ark diff --copy}: plans which files the standbys take from the owner, and has them do it. */
final class FileCopies {
    /** Keeps a request well below the longest line that a node reads. */
    private static final int FILES_PER_REQUEST = 200;

    private final Ark ark;
    private final List<Transfer> transfers = new ArrayList<>();

    private record Transfer(Tag tag, NodeId from, NodeId to, List<FileCopy> files) {}

    private record Plan(List<Step> steps) {}

    private record Step(Tag tag, NodeId from, NodeId node, String path, String change) {}

    FileCopies(Ark ark) {
        this.ark = ark;
    }

    void add(ClusterState state, Resource resource, Map<NodeId, FileListing> listings) {
        var tag = resource.tag();
        var owner = state.placementOf(tag).owner();
        var reference = owner == null ? null : listings.get(owner);
        if (owner == null || reference == null || !FileCopy.isSource(state, tag, owner)) {
            throw Exit.REFUSED.failure(
                    "files are copied from the owner, but {} runs on no node that answers; nothing was done. Next: ark why {}",
                    tag,
                    tag);
        }
        listings.forEach((node, listing) -> {
            var files = listing.isComparableWith(reference) ? FileCopy.plan(reference, listing) : List.<FileCopy>of();
            if (!files.isEmpty()) {
                transfers.add(new Transfer(tag, owner, node, files));
            }
        });
    }

    boolean isEmpty() {
        return transfers.isEmpty();
    }

    String json() {
        return Json.document("ark.diff-plan/1", new Plan(steps()));
    }

    String text() {
        var table = new Table("NODE", "FILE", "CHANGE");
        steps().forEach(step -> table.row(
                Table.cell(step.node().value()), Table.cell(Printable.of(step.path())), Table.cell(step.change())));
        return table.text(ark.page());
    }

    List<String> paths() {
        return steps().stream()
                .map(step -> Printable.of(step.path()))
                .distinct()
                .toList();
    }

    private List<Step> steps() {
        return transfers.stream()
                .flatMap(each -> each.files().stream()
                        .map(FileCopy::wanted)
                        .map(file -> new Step(
                                each.tag(),
                                each.from(),
                                each.to(),
                                file.path(),
                                ark.translate(change(file, each.from())))))
                .toList();
    }

    private static Message change(FileEntry file, NodeId from) {
        return switch (file.kind()) {
            case MISSING, SKIPPED, UNKNOWN -> Message.of("deleted");
            case LINK -> Message.of("copied from {}", from);
            case FILE, PROGRAM, DIRECTORY ->
                Message.of("copied from {}, mode {}, uid:gid {}", from, file.modeText(), file.ownerText());
        };
    }

    /** Returns whether all files were copied. */
    boolean carryOut() throws InterruptedException {
        var isComplete = true;
        for (var transfer : transfers) {
            for (var files : transfer.files().stream()
                    .gather(Gatherers.windowFixed(FILES_PER_REQUEST))
                    .toList()) {
                var request = new AdminRequest.CopyFiles(
                        transfer.to(), RemoteChecks.newId(), transfer.tag(), transfer.from(), files);
                var copied = RemoteChecks.await(ark, request, AdminReply.CopiedFiles.class);
                if (!copied.keptIn().isEmpty()) {
                    ark.printErr("note: {} keeps what was replaced in {}", transfer.to(), copied.keptIn());
                }
                copied.failures()
                        .forEach((path, why) ->
                                ark.printErr("{} was not copied to {}: {}", Printable.of(path), transfer.to(), why));
                isComplete &= copied.failures().isEmpty();
            }
        }
        return isComplete;
    }
}
