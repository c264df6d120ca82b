package io.genericark.shell.ui;

import java.util.List;
import java.util.stream.Stream;

/** All that the page may change. */
enum PageAction {
    APPLY(List.of("apply", "--no-wait"), List.of()),
    CLEAR(List.of("resource", "clear"), List.of()),
    RESOURCE_MAINTENANCE_ON(List.of("resource", "maintenance"), List.of("on")),
    RESOURCE_MAINTENANCE_OFF(List.of("resource", "maintenance"), List.of("off")),
    NODE_MAINTENANCE_ON(List.of("node", "maintenance"), List.of("on")),
    NODE_MAINTENANCE_OFF(List.of("node", "maintenance"), List.of("off"));

    @SuppressWarnings("ImmutableEnumChecker") // List.of
    private final List<String> before;

    @SuppressWarnings("ImmutableEnumChecker")
    private final List<String> after;

    PageAction(List<String> before, List<String> after) {
        this.before = before;
        this.after = after;
    }

    /** The command for a resource, node or plan. After {@code --}, no name is taken for an option. */
    List<String> words(String subject) {
        return Stream.of(before, List.of("--", subject), after)
                .flatMap(List::stream)
                .toList();
    }
}
