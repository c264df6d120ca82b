package io.genericark.kithost.child;

import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Processes;
import io.genericark.process.linux.ControlGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The control group of a child, one per node, resource and action. Unlike a mark, a child cannot lose it by changing its
 * environment.
 */
final class Containment {

    private static final List<String> INNER = List.of("ARK_TAG", "ARK_SHARED_BY", "ARK_RUN");

    private Containment() {}

    /** Whether the child had a group, and no process is in it now. */
    static boolean isEmpty(Children.Command command) {
        return marks(command).filter(ControlGroups::isEmpty).isPresent();
    }

    /** The marks of its groups, the outermost first; empty when the child must stay in the group of this process. */
    static Optional<List<ProcessMarker>> marks(Children.Command command) {
        Optional<ProcessMarker> node = MarkedContext.nodeMark();
        if (node.isEmpty()
                || !Processes.CURRENT.canGroup(command.environment().keySet())
                || !Processes.CURRENT.canGroup(command.secretEnvironment().keySet())) {
            return Optional.empty();
        }
        List<ProcessMarker> marks = new ArrayList<>(List.of(node.get()));
        for (String name : INNER) {
            String value = command.environment().get(name);
            if (value != null) {
                marks.add(new ProcessMarker(name, value));
            }
        }
        return Optional.of(marks);
    }
}
