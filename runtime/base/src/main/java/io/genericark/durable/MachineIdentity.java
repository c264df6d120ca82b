package io.genericark.durable;

import io.genericark.process.Platform;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Identifies this machine.
 *
 * @param product the firmware's UUID, which only root may read; empty when it is unknown or a placeholder
 * @param system the machine id of the operating system, which carelessly cloned machines share; may be empty
 */
public record MachineIdentity(String product, String system) {
    /** Matches product UUIDs that identify no machine: all zeros, all ones, and the default of some boards. */
    private static final Pattern PLACEHOLDER = Pattern.compile("[0-]*|[f-]*|03000200-0400-0500-0006-000700080009");

    /** Reads the identity of this machine. Never fails. */
    public static MachineIdentity ofThisMachine() {
        return Platform.isWindows() ? new MachineIdentity("", Platform.CURRENT.machineId()) : read(Path.of("/"));
    }

    /** Reads the identity of the Linux machine with this root directory. Never fails: what cannot be read is empty. */
    public static MachineIdentity read(Path root) {
        var product = line(root.resolve("sys/class/dmi/id/product_uuid"));
        return new MachineIdentity(
                PLACEHOLDER.matcher(product).matches() ? "" : product, line(root.resolve("etc/machine-id")));
    }

    private static String line(Path file) {
        try {
            return Files.readString(file).strip().toLowerCase(Locale.ROOT);
        } catch (IOException unreadable) {
            return "";
        }
    }

    /** Merges in a newer reading of the same machine, which may know less if its user may read less. */
    MachineIdentity with(MachineIdentity newer) {
        return new MachineIdentity(
                newer.product.isEmpty() ? product : newer.product, newer.system.isEmpty() ? system : newer.system);
    }

    /** Whether both may be the same machine: false only if the best identifier that both have differs. */
    boolean mayBe(MachineIdentity other) {
        if (!product.isEmpty() && !other.product.isEmpty()) {
            return product.equals(other.product);
        }
        return system.isEmpty() || other.system.isEmpty() || system.equals(other.system);
    }
}
