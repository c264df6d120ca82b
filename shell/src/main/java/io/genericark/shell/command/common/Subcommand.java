package io.genericark.shell.command.common;

import io.genericark.core.Message;
import io.genericark.shell.render.Page;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.ClusterSnapshot;
import java.time.ZoneId;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/** A command below {@code ark}, with short names for what most commands need of {@link Ark}. */
public abstract class Subcommand {
    @Spec
    private @Nullable CommandSpec own;

    /** This command without its options and subcommands, as the parent of a single one. */
    public final CommandSpec bareSpec() {
        var spec = CommandSpec.wrapWithoutInspection(this);
        own = spec;
        return spec;
    }

    /** The root command: the shared options, the console, and the node. */
    protected final Ark ark() {
        return (Ark) spec().root().userObject();
    }

    protected final CommandSpec spec() {
        return Objects.requireNonNull(own, "not part of a command line");
    }

    /** Refuses each argument that this form of the command would ignore; {@code names} are those that it takes. */
    protected final void allowOnly(String form, String... names) {
        for (var name : given(spec())) {
            if (!List.of(names).contains(name)) {
                throw Exit.USAGE.failure("{} does not go with {}. Next: {} --help", name, form, spec().qualifiedName());
            }
        }
    }

    /** Refuses arguments before the name of this command. Its parent has taken them, so they would be ignored. */
    protected final void refuseArgumentsOfParent() {
        var names = given(spec().parent());
        if (!names.isEmpty()) {
            throw Exit.USAGE.failure(
                    "{} must not come before {}. Next: {} --help",
                    names.getFirst(),
                    spec().name(),
                    spec().qualifiedName());
        }
    }

    private static List<String> given(CommandSpec command) {
        return command.commandLine().getParseResult().matchedArgs().stream()
                .filter(each -> !each.inherited())
                .map(each -> each instanceof OptionSpec option ? option.longestName() : each.paramLabel())
                .toList();
    }

    protected final ClusterSnapshot snapshot() {
        return ark().node().snapshot();
    }

    protected final CommandSubmitter submitter() {
        return new CommandSubmitter(ark());
    }

    protected final Plans plans() {
        return new Plans(ark());
    }

    protected final Page page() {
        return ark().page();
    }

    protected final ZoneId zone() {
        return ark().console().time().zone();
    }

    protected final long nowMillis() {
        return ark().console().time().nowMillis();
    }

    protected final String banner(ClusterSnapshot snapshot) {
        return ark().banner(snapshot);
    }

    protected final void print(Supplier<String> table, Supplier<String> json, Supplier<Collection<String>> names) {
        ark().print(table, json, names);
    }

    protected final String translate(Message message) {
        return ark().translate(message);
    }

    protected final String translate(String template, @Nullable Object... values) {
        return ark().translate(template, values);
    }

    protected final void printErr(Message message) {
        ark().printErr(message);
    }

    protected final void printErr(String template, @Nullable Object... values) {
        ark().printErr(template, values);
    }
}
