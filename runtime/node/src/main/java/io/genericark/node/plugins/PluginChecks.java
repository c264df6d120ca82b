package io.genericark.node.plugins;

import io.genericark.api.Preflight;
import io.genericark.kitclient.PluginTrial.Origin;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.PluginFiles.PluginFile;
import io.genericark.kitclient.plugins.PluginFiles.State;
import io.genericark.kitclient.protocol.FindingText;
import io.genericark.kitclient.protocol.KitInfo;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds out whether a change of this node's plugins would do harm, and refuses it then. Changes nothing; blocks while a jar is tried. */
final class PluginChecks {
    private final PluginFiles files;
    private final PluginPorts.Hosts hosts;

    /**
     * What must keep working.
     *
     * @param isForced a resource that is out of service need not fit, and a new jar may have errors in its code
     */
    record Demands(List<KitUse> uses, boolean isForced) {
        /** No demands, which applies to a jar that the cluster has already agreed on. */
        static final Demands NONE = new Demands(List.of(), false);
    }

    /**
     * The change may be made.
     *
     * @param kits those that the plugin has afterwards
     */
    record Approval(List<KitInfo> kits, List<String> warnings) {
        String kitsText() {
            return kits.stream()
                    .map(kit -> kit.descriptor().name() + " " + kit.descriptor().version())
                    .collect(Collectors.joining(", ", kits.size() == 1 ? "kit " : "kits ", ""));
        }
    }

    PluginChecks(PluginFiles files, PluginPorts.Hosts hosts) {
        this.files = files;
        this.hosts = hosts;
    }

    /** Checks that the file may be used from now on, in place of any other with its id. */
    Approval toUse(PluginFile file, Origin origin, Demands demands)
            throws RefusedChangeException, IOException, InterruptedException {
        var all = files.list();
        var replaced = all.stream()
                .filter(other -> other.id().equals(file.id()))
                .map(PluginFile::path)
                .toList();
        requireFreeFileName(file, all);
        var kits = hosts.tryOut(file, origin, all);
        var names = names(kits);
        requireNewNames(names, replaced);
        var lost = loadedFrom(replaced).stream()
                .filter(name -> !names.contains(name))
                .toList();
        requireUnused(lost, demands, "be replaced by one without it");
        var warnings = new ArrayList<>(warningsOfCode(file, kits, origin, demands));
        warnings.addAll(warningsOfFit(file, kits, demands));
        return new Approval(kits, warnings);
    }

    /**
     * The warnings about a jar's code. Errors refuse only a new jar: one that was installed before stays usable, as the
     * faulty part may never run here.
     */
    private static List<String> warningsOfCode(PluginFile file, List<KitInfo> kits, Origin origin, Demands demands)
            throws RefusedChangeException {
        var findings =
                kits.stream().flatMap(kit -> kit.findings().stream()).distinct().toList();
        var errors = findings.stream()
                .filter(finding -> finding.severity() == Preflight.Severity.ERROR)
                .toList();
        if (!errors.isEmpty() && origin == Origin.NEW && !demands.isForced()) {
            throw new RefusedChangeException(file.fileName() + " cannot be used: " + FindingText.of(errors)
                    + "; if that code never runs, repeat with --force");
        }
        return findings.stream().map(FindingText::of).toList();
    }

    /**
     * Checks that a plugin may be uninstalled. If it has replaced a jar of the program, that jar takes over, so resources
     * may use its kits meanwhile.
     */
    Approval toUninstall(PluginFile file, Demands demands)
            throws RefusedChangeException, IOException, InterruptedException {
        if (files.cameWithProgram(file)) {
            throw new RefusedChangeException(
                    file.words() + " came with the program, so it cannot be uninstalled. To stop using it: ark"
                            + " plugin disable " + file.id());
        }
        var replaced = files.replacedBy(file);
        if (replaced.isPresent()) {
            return toUse(replaced.get(), Origin.KNOWN, demands);
        }
        toUnload(file, demands, "be uninstalled");
        return new Approval(List.of(), List.of());
    }

    /**
     * Checks that nothing needs the plugin or its kits.
     *
     * @param fate completes the refusal "so its plugin cannot"
     */
    void toUnload(PluginFile file, Demands demands, String fate) throws RefusedChangeException, IOException {
        requireUnused(loadedFrom(List.of(file.path())), demands, fate);
        for (var other : files.list()) {
            if (other.state() == State.ENABLED && other.needs().contains(file.id())) {
                throw new RefusedChangeException(other.words() + " needs it. Next: ark plugin disable " + other.id());
            }
        }
    }

    /** The names of the kits that the kit-host has from these files. */
    List<String> loadedFrom(List<Path> sources) {
        return names(hosts.kits().kits().stream()
                .filter(kit -> sources.contains(Path.of(kit.source())))
                .toList());
    }

    static List<String> names(List<KitInfo> kits) {
        return kits.stream().map(kit -> kit.descriptor().name()).toList();
    }

    /**
     * Refuses a file whose name belongs to another installed plugin. A file without a version is damaged or no plugin, and
     * may be overwritten.
     */
    private void requireFreeFileName(PluginFile file, List<PluginFile> all) throws RefusedChangeException {
        for (var other : all) {
            if (other.fileName().equals(file.fileName())
                    && !other.id().equals(file.id())
                    && !other.version().isEmpty()
                    && !files.isInProgram(other)) {
                throw new RefusedChangeException(
                        "the installed " + other.fileName() + " is " + other.words() + ". Next: rename the new file");
            }
        }
    }

    /** Refuses kits whose names exist already: kits with the same name disable each other, and one of them may be in use. */
    private void requireNewNames(List<String> names, List<Path> replaced) throws RefusedChangeException {
        for (var kit : hosts.kits().kits()) {
            if (!replaced.contains(Path.of(kit.source()))
                    && names.contains(kit.descriptor().name())) {
                throw new RefusedChangeException(
                        "kit " + kit.descriptor().name() + " already exists, from " + kit.source());
            }
        }
    }

    /** Refuses the change if one of these kits is in use: without its kit, a resource could be neither checked nor removed. */
    private static void requireUnused(List<String> kits, Demands demands, String fate) throws RefusedChangeException {
        for (var kit : kits) {
            var uses =
                    demands.uses().stream().filter(use -> use.kit().equals(kit)).toList();
            if (!uses.isEmpty()) {
                throw new RefusedChangeException("kit " + kit + " is used by "
                        + uses.stream().map(KitUse::user).collect(Collectors.joining(", ")) + ", so its plugin cannot "
                        + fate + ". Next: " + uses.getFirst().howToEnd());
            }
        }
    }

    private static List<String> warningsOfFit(PluginFile file, List<KitInfo> kits, Demands demands)
            throws RefusedChangeException {
        var warnings = new ArrayList<String>();
        for (var use : demands.uses()) {
            var misfits = kitOf(use, kits).map(use::misfits).orElse(List.of());
            if (!misfits.isEmpty()) {
                var text = file.words() + " does not fit " + use.user() + ": " + String.join("; ", misfits);
                if (!demands.isForced() || use.kind() != KitUse.Kind.OUT_OF_SERVICE) {
                    throw new RefusedChangeException(text + ". Next: " + wayOut(use));
                }
                warnings.add(text + ". Next, before it is restored: ark resource set " + use.user()
                        + " NAME=VALUE, ark resource unset " + use.user() + " NAME");
            }
        }
        return warnings;
    }

    private static Optional<KitInfo> kitOf(KitUse use, List<KitInfo> kits) {
        return kits.stream()
                .filter(kit -> kit.descriptor().name().equals(use.kit()))
                .findFirst();
    }

    private static String wayOut(KitUse use) {
        return switch (use.kind()) {
            case ACTIVE ->
                "use a version that fits; or ark resource stop " + use.user()
                        + ", repeat with --force, and correct the parameters";
            case OUT_OF_SERVICE -> "use a version that fits; or repeat with --force, and correct the parameters";
            case FENCING -> "use a version that fits; or " + use.howToEnd() + ", and set fencing again afterwards";
        };
    }
}
