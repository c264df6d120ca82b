package io.genericark.kithost.jar;

import io.genericark.kitclient.plugins.PluginApi;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.pf4j.CompoundPluginDescriptorFinder;
import org.pf4j.CompoundPluginLoader;
import org.pf4j.DefaultPluginLoader;
import org.pf4j.ExtensionFinder;
import org.pf4j.IndexedExtensionFinder;
import org.pf4j.JarPluginLoader;
import org.pf4j.JarPluginManager;
import org.pf4j.ManifestPluginDescriptorFinder;
import org.pf4j.PluginClassLoader;
import org.pf4j.PluginDescriptor;
import org.pf4j.PluginDescriptorFinder;
import org.pf4j.PluginLoader;
import org.pf4j.PluginWrapper;
import org.pf4j.PropertiesPluginDescriptorFinder;

/** PF4J with {@link KitClassLoader}, for jars and unpacked zips. */
final class KitPlugins extends JarPluginManager {

    KitPlugins(Path directory) {
        super(directory);
    }

    /** As in PF4J, a version without an operator is the lowest one that the jar accepts. */
    @Override
    protected boolean isPluginValid(PluginWrapper plugin) {
        String requires = plugin.getDescriptor().getRequires().strip();
        String range = requires.matches("\\d+\\.\\d+\\.\\d+") ? ">=" + requires : requires;
        return PluginApi.COMPATIBLE_VERSIONS.stream()
                .anyMatch(version -> getVersionManager().checkVersionConstraint(version, range));
    }

    /** Reads the description of a jar or unpacked zip without loading it. */
    PluginDescriptor describe(Path content) {
        PluginDescriptor descriptor = getPluginDescriptorFinder().find(content);
        validatePluginDescriptor(descriptor);
        return descriptor;
    }

    @Override
    protected PluginLoader createPluginLoader() {
        ClassLoader host = Objects.requireNonNull(KitPlugins.class.getClassLoader(), "application class loader");
        return new CompoundPluginLoader()
                .add(new JarPluginLoader(this) {
                    @Override
                    protected PluginClassLoader createPluginClassLoader(Path path, PluginDescriptor descriptor) {
                        return new KitClassLoader(KitPlugins.this, descriptor, host);
                    }
                })
                .add(new DefaultPluginLoader(this) {
                    @Override
                    protected PluginClassLoader createPluginClassLoader(Path path, PluginDescriptor descriptor) {
                        return new KitClassLoader(KitPlugins.this, descriptor, host);
                    }
                });
    }

    /**
     * Without PF4J's check of optional dependencies. It begins with the first jar that has one, applies to all others, too, and needs
     * another library.
     */
    @Override
    protected ExtensionFinder createExtensionFinder() {
        IndexedExtensionFinder finder = new IndexedExtensionFinder(this);
        finder.setCheckForExtensionDependencies(false);
        addPluginStateListener(finder);
        return finder;
    }

    /** A jar is described in its manifest, an unpacked zip there or in plugin.properties. */
    @Override
    protected PluginDescriptorFinder createPluginDescriptorFinder() {
        return new CompoundPluginDescriptorFinder()
                .add(new PropertiesPluginDescriptorFinder())
                .add(new ManifestPluginDescriptorFinder() {
                    // Signing gives a zip a second manifest, which does not describe the plugin.
                    @Override
                    protected Manifest readManifestFromDirectory(Path zip) {
                        Path classes = zip.resolve("classes");
                        return super.readManifestFromDirectory(
                                describesPlugin(classes.resolve(JarFile.MANIFEST_NAME)) ? classes : zip);
                    }
                });
    }

    private static boolean describesPlugin(Path manifest) {
        if (!Files.isRegularFile(manifest)) {
            return false;
        }
        try (InputStream in = Files.newInputStream(manifest)) {
            return new Manifest(in).getMainAttributes().getValue("Plugin-Id") != null;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
