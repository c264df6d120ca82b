package io.genericark.shell.command.common;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;

/** The initial values of required parameters, until the command line is parsed. */
public final class Placeholders {
    public static final Tag TAG = new Tag("?");
    public static final NodeId NODE = new NodeId("?");

    private Placeholders() {}
}
