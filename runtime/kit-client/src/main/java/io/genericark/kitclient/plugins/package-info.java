/**
 * The files of plugins, which a node installs and a kit-host loads. Read first: {@link PluginFiles}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kitclient.plugins;
