package io.genericark.durable;

import java.nio.file.Path;

/** Intact state that belongs to another node, another cluster or another machine. */
public final class ForeignStateException extends DurableException {
    private static final long serialVersionUID = 1;

    ForeignStateException(Path file, String what, String stored, String configured) {
        super(
                file,
                "State file " + file + " belongs to " + what + " '" + stored + "', but this node is configured as "
                        + what + " '" + configured
                        + "'. Correct the configuration, or give this node an empty ark.node.state-dir.",
                null);
    }

    ForeignStateException(Path directory, Path file, MachineIdentity stored, MachineIdentity here) {
        super(
                file,
                "State directory " + directory + " belongs to another machine (" + stored + ", this one is " + here
                        + "): with a copy, this node could vote again where the other one has voted. Next: move "
                        + directory + " away and start this node; the others add it again. Only if the disk itself was"
                        + " moved here and the other machine will never run again: rm " + file,
                null);
    }
}
