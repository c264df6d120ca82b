package io.genericark.shell.command;

import io.genericark.crossregion.plan.Scope;
import io.genericark.crossregion.plan.Scope.Missing;
import io.genericark.crossregion.snapshot.Snapshot;
import io.genericark.crossregion.snapshot.UnreadableSnapshotException;
import io.genericark.crossregion.topology.TableId;
import io.genericark.shell.rehearsal.VipRehearsal;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.text.TextFile;
import io.genericark.text.UnknownEncodingException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** A stored topology to rehearse on, without a node or AWS. The other options are like the kit's parameters. */
final class SnapshotOptions {
    @Option(
            names = "--from-snapshot",
            paramLabel = "FILE",
            description = "use this stored topology of several regions, and contact neither a node nor AWS")
    private @Nullable Path file;

    @Option(
            names = "--to",
            paramLabel = "NODE",
            description = "the node to move the VIPs to, or the id of its interface")
    private @Nullable String to;

    @Option(names = "--create-missing", description = "create a route for the VIP in tables that have none")
    private boolean createMissing;

    @Option(
            names = "--regions",
            paramLabel = "REGION,...",
            split = ",",
            description = "change only tables in these regions; default: all")
    private Set<String> regions = new LinkedHashSet<>();

    @Option(
            names = "--tables-include",
            paramLabel = "TABLE,...",
            split = ",",
            description = "change only these tables; default: all")
    private Set<String> include = new LinkedHashSet<>();

    @Option(
            names = "--tables-exclude",
            paramLabel = "TABLE,...",
            split = ",",
            description = "do not change these tables")
    private Set<String> exclude = new LinkedHashSet<>();

    boolean areGiven() {
        return file != null;
    }

    VipRehearsal rehearsal() {
        if (file == null || to == null) {
            throw new CommandFailure(Exit.USAGE, "a rehearsal needs both --from-snapshot FILE and --to NODE");
        }
        try {
            return VipRehearsal.of(Snapshot.read(TextFile.read(file)), to, scope());
        } catch (UnknownEncodingException e) {
            throw new CommandFailure(Exit.FAILED, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw new CommandFailure(Exit.NOT_FOUND, file + " cannot be read: " + e);
        } catch (UnreadableSnapshotException e) {
            throw new CommandFailure(Exit.FAILED, file + ": " + e.getMessage());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(Exit.NOT_FOUND, String.valueOf(e.getMessage()));
        }
    }

    private Scope scope() {
        return new Scope(regions, tables(include), tables(exclude), createMissing ? Missing.CREATE : Missing.LEAVE);
    }

    private static Set<TableId> tables(Set<String> ids) {
        try {
            return ids.stream().map(TableId::new).collect(Collectors.toSet());
        } catch (IllegalArgumentException e) {
            throw new CommandFailure(Exit.USAGE, String.valueOf(e.getMessage()));
        }
    }
}
