package io.genericark.shell.command.common;

import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command below {@code ark}. */
public abstract class Subcommand {
    @Spec
    private @Nullable CommandSpec own;

    /** The root command: the shared options, the console, and the node. */
    protected final Ark ark() {
        return (Ark)
                Objects.requireNonNull(own, "not part of a command line").root().userObject();
    }
}
