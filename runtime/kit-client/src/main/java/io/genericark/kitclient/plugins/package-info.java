/**
 * The files of plugins and script kits, which a node installs and a kit-host loads. Read first: {@link PluginFiles} for jars, and
 * {@link KitSources} for scripts.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kitclient.plugins;
