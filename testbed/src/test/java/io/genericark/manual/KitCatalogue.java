package io.genericark.manual;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.core.rules.candidates.KitCompatibility;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitInfo;
import io.genericark.kitclient.protocol.Wire;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** How kits describe themselves. Loading the shipped ones takes a kit-host, so {@code KitsPageIT} keeps their descriptions in a file. */
public final class KitCatalogue {
    public static final Path FILE =
            Pages.ROOT.resolve("testbed/src/test/resources/io/genericark/manual/shipped-kits.jsonl");

    private static final String SCRIPTS = "/var/lib/ark/scripts/";
    private static final String SYSTEMD = "systemd:";

    private KitCatalogue() {}

    /** The content of {@link #FILE}: one kit a line, without what differs between builds and machines. */
    public static String text(List<KitInfo> kits) {
        return kits.stream()
                .sorted(Comparator.comparing(kit -> kit.descriptor().name()))
                .map(kit -> Wire.line(new FromHost.Ready(
                                List.of(installed(kit, "")), List.of(), List.of(), List.of(), List.of(), List.of()))
                        + "\n")
                .collect(Collectors.joining());
    }

    static List<KitInfo> shipped() {
        try {
            return Files.readAllLines(FILE).stream()
                    .map(line -> installed(
                            ((FromHost.Ready) Wire.fromHost(line)).kits().getFirst(), Pages.VERSION))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static KitInfo installed(KitInfo kit, String release) {
        var said = kit.descriptor();
        var isJar = kit.source().endsWith(".jar");
        var version = isJar ? release : said.version();
        return new KitInfo(
                new KitDescriptor(said.name(), version, said.summary(), said.parameters(), said.timeouts()),
                kit.abilities(),
                isJar
                        ? "/opt/ark/plugins/" + said.name() + "-" + release + ".jar"
                        : "/opt/ark/scripts/" + Path.of(kit.source()).getFileName(),
                hash(said.name(), version),
                kit.needs(),
                kit.policy().isEmpty() ? "" : "{}",
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                kit.leftToArk());
    }

    /** A user's own script, with the default timeouts. */
    static KitInfo script(String file, String version, Set<Ability> abilities, List<ParameterSpec> parameters) {
        var name = KitCompatibility.baseName(file);
        return new KitInfo(
                new KitDescriptor(name, version, "", parameters, ActionTimeouts.DEFAULT),
                new TreeSet<>(abilities),
                SCRIPTS + file,
                hash(name, version),
                List.of(),
                "");
    }

    static boolean isScript(KitInfo kit) {
        return kit.source().startsWith(SCRIPTS);
    }

    /** A node makes the kit of a systemd unit on demand. This unit has the default timeouts of systemd. */
    static Optional<KitInfo> onDemand(String name) {
        if (!name.startsWith(SYSTEMD)) {
            return Optional.empty();
        }
        var action = Duration.ofSeconds(100);
        var timeouts = new ActionTimeouts(action, action, Duration.ofSeconds(10), action.plus(action));
        var abilities = EnumSet.of(
                Ability.QUICK_CHECK,
                Ability.RECOVER,
                Ability.PREFLIGHT,
                Ability.STANDBY_CHECK,
                Ability.COMPARED_FILES,
                Ability.MANAGED);
        return Optional.of(new KitInfo(
                new KitDescriptor(
                        name, "1", "the systemd unit " + name.substring(SYSTEMD.length()), List.of(), timeouts),
                new TreeSet<>(abilities),
                "/usr/bin/systemctl",
                "",
                List.of(),
                ""));
    }

    private static String hash(String name, String version) {
        return "%08x".formatted(Integer.reverse((name + version).hashCode()));
    }
}
