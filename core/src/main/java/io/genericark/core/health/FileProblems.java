package io.genericark.core.health;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.state.ClusterState;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** The problem with which a standby reports that its files differ from the owner's. It leaves the protection unknown, and decides no placement. Pure. */
public final class FileProblems {
    private FileProblems() {}

    /** It names neither a file nor the owner: a problem is known by its title, and one whose title changes counts as solved. */
    public static Message title(Tag tag) {
        return Message.of(MessageId.FILES_DIFFER, tag);
    }

    /** What a node has reported about the files of these resources. */
    public static List<Diagnostic> reported(ClusterState state, NodeId node, Collection<Tag> tags) {
        var titles = tags.stream().map(tag -> title(tag).text()).toList();
        return Stream.ofNullable(state.nodes().get(node))
                .flatMap(found -> found.problems().stream())
                .filter(problem -> titles.contains(problem.what()))
                .toList();
    }

    static boolean includes(Problem problem) {
        return problem.what().parts().anyMatch(part -> part.id() == MessageId.FILES_DIFFER);
    }
}
