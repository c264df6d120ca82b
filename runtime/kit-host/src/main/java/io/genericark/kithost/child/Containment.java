package io.genericark.kithost.child;

import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.process.ControlGroups;
import io.genericark.process.ProcessMarker;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The control group of a child, one per node, resource and action. Unlike a mark, a child cannot lose it by changing its
 * environment.
 */
final class Containment {

    private static final List<String> INNER = List.of("ARK_TAG", "ARK_RUN");
    private static final Pattern SHELL_NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private Containment() {}

    /**
     * Returns the group in which to start a child.
     *
     * @return empty when the child must stay in the group of this process: no group can be created, or the environment has names
     *     that the shell which enters the group would drop, such as {@code http.port}
     */
    static Optional<Path> of(Children.Command command) {
        return marks(command).flatMap(ControlGroups::make);
    }

    /** Whether the child had a group, and no process is in it now. */
    static boolean isEmpty(Children.Command command) {
        return marks(command).filter(ControlGroups::isEmpty).isPresent();
    }

    private static Optional<List<ProcessMarker>> marks(Children.Command command) {
        Optional<ProcessMarker> node = MarkedContext.nodeMark();
        boolean survivesTheShell = Stream.of(command.environment(), command.secretEnvironment())
                .map(Map::keySet)
                .flatMap(Set::stream)
                .allMatch(name -> SHELL_NAME.matcher(name).matches());
        if (node.isEmpty() || !survivesTheShell) {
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
