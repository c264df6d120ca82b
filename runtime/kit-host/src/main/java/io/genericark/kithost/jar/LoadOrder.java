package io.genericark.kithost.jar;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.pf4j.PluginDependency;
import org.pf4j.PluginDescriptor;
import org.pf4j.PluginWrapper;

/**
 * Decides which jar to load next, so that each comes after those that it depends on, whatever their names. PF4J itself refuses every
 * later jar once a dependency is missing, so that it must never see such a jar. Used by one thread.
 */
final class LoadOrder {

    /**
     * A jar that has not been loaded.
     *
     * @param file the jar or zip
     */
    record Jar(Path file, JarContent content, PluginDescriptor descriptor) {}

    private final KitPlugins plugins;
    private final List<Jar> waiting;
    private final Set<String> known;

    /** @param jars all jars of a directory, in the preferred order */
    LoadOrder(KitPlugins plugins, List<Jar> jars) {
        this.plugins = plugins;
        this.waiting = new ArrayList<>(jars);
        this.known = jars.stream().map(jar -> jar.descriptor().getPluginId()).collect(Collectors.toSet());
    }

    /** Takes the next jar whose dependencies have been started; optional ones come first if possible. */
    Optional<Jar> next() {
        Optional<Jar> next = waiting.stream()
                .filter(jar -> unmet(jar).isEmpty() && !awaitsOptional(jar))
                .findFirst()
                .or(() -> waiting.stream().filter(jar -> unmet(jar).isEmpty()).findFirst());
        next.ifPresent(waiting::remove);
        return next;
    }

    /** The jars that cannot be loaded, once there is no next one. */
    List<Jar> left() {
        return List.copyOf(waiting);
    }

    /** Why a jar cannot be loaded now. */
    Optional<String> unmet(Jar jar) {
        return jar.descriptor().getDependencies().stream()
                .filter(needed -> !needed.isOptional())
                .flatMap(needed -> unmet(needed).stream())
                .findFirst();
    }

    List<String> unmetIds(Jar jar) {
        return jar.descriptor().getDependencies().stream()
                .filter(needed -> !needed.isOptional() && unmet(needed).isPresent())
                .map(PluginDependency::getPluginId)
                .toList();
    }

    private Optional<String> unmet(PluginDependency needed) {
        String id = needed.getPluginId();
        PluginWrapper plugin = plugins.getPlugin(id);
        if (plugin == null || !plugin.getPluginState().isStarted()) {
            return Optional.of("it needs the plugin " + id
                    + (known.contains(id)
                            ? ", which cannot be used"
                            : ", which is missing; copy both files into the node's plugins directory"));
        }
        String version = plugin.getDescriptor().getVersion();
        return plugins.getVersionManager().checkVersionConstraint(version, needed.getPluginVersionSupport())
                ? Optional.empty()
                : Optional.of("it needs the plugin " + id + " in version " + needed.getPluginVersionSupport() + ", but "
                        + version + " is installed; install matching versions");
    }

    private boolean awaitsOptional(Jar jar) {
        return jar.descriptor().getDependencies().stream()
                .filter(PluginDependency::isOptional)
                .anyMatch(needed -> waiting.stream()
                        .anyMatch(other -> other.descriptor().getPluginId().equals(needed.getPluginId())));
    }
}
