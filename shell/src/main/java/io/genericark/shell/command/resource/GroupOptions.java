package io.genericark.shell.command.resource;

import io.genericark.core.Tag;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.definition.Group;
import picocli.CommandLine.Option;

/** Whether a command includes the members of a group. */
final class GroupOptions {
    @Option(names = "--only", description = "if TAG is a group, leave out its members")
    private boolean only;

    /** Warns of members that the command does not reach. */
    Group resolve(Ark ark, Tag tag) {
        var group = only ? Group.only(tag) : Group.of(ark.node().bareSnapshot().state(), tag);
        if (!group.strays().isEmpty()) {
            ark.printErr(
                    "warning: skipping {}, because the group {} does not depend on them. Next: ark resource depend {} TAG,"
                            + " or ark resource set {} members=TAGS",
                    String.join(", ", group.strays()),
                    tag,
                    tag,
                    tag);
        }
        return group;
    }
}
