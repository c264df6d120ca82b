package io.genericark.shell.migration;

import java.util.List;

/**
 * The commands that make an empty cluster do what another product's cluster did.
 *
 * @param commands those that can be applied as they are
 * @param remarks everything that has no exact counterpart, in the order of lines
 * @param steps the remarks that ask a person to do something, in the same order
 * @param incomplete commands that a person has to complete or confirm; they come after {@code commands}
 * @param held the hierarchies that {@code commands} do not start
 */
public record Translation(
        List<String> commands, List<Remark> remarks, List<Step> steps, List<String> incomplete, List<Held> held) {
    /**
     * A hierarchy that lacks something that it needs.
     *
     * @param tags the resources to start
     * @param steps the numbers of the steps to do first, from 1
     * @param commands what starts it then
     */
    public record Held(List<String> tags, List<Integer> steps, List<String> commands) {
        public Held {
            tags = List.copyOf(tags);
            steps = List.copyOf(steps);
            commands = List.copyOf(commands);
        }
    }

    public Translation {
        commands = List.copyOf(commands);
        remarks = List.copyOf(remarks);
        steps = List.copyOf(steps);
        incomplete = List.copyOf(incomplete);
        held = List.copyOf(held);
    }
}
