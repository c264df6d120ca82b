package io.genericark.node.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.kit.KitTrait;
import io.genericark.core.resource.ImpliedDependencies;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.KitTraits;
import java.net.URLDecoder;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the mount points of a service. Pure. */
final class OwnDisks {
    private static final Pattern MOUNT_UNIT = Pattern.compile("systemd:(.+)\\.mount");

    private OwnDisks() {}

    static List<Path> of(ClusterState state, Tag tag, NodeId node) {
        return Hierarchies.of(state, tag).members().stream()
                .flatMap(member -> Stream.ofNullable(state.resources().get(member)))
                .flatMap(member -> mountPoint(state, member, node).stream())
                .map(directory -> Path.of(directory).normalize())
                .filter(Path::isAbsolute)
                .toList();
    }

    private static Optional<String> mountPoint(ClusterState state, Resource resource, NodeId node) {
        return KitTraits.has(state, resource, KitTrait.MOUNT)
                ? ImpliedDependencies.mountPoint(resource, node)
                : ofUnit(resource.kit());
    }

    /** A mount unit is named after its mount point, with {@code -} for a slash and {@code \xNN} for other bytes: systemd.unit(5). */
    private static Optional<String> ofUnit(String kit) {
        return Optional.of(MOUNT_UNIT.matcher(kit))
                .filter(Matcher::matches)
                .map(unit -> Objects.requireNonNull(unit.group(1))
                        .replace('-', '/')
                        .replace("%", "%25")
                        .replaceAll("\\\\x(?=\\p{XDigit}{2})", "%"))
                .map(escaped -> "/" + URLDecoder.decode(escaped, UTF_8));
    }
}
