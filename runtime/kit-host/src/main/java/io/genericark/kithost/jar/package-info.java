/**
 * Kits in PF4J jars. Read {@link io.genericark.kithost.jar.JarKits} first, then {@link io.genericark.kitclient.plugins.PluginFiles}, which decides
 * which jars of a node are used. {@link io.genericark.kithost.jar.SharedClasses} and
 * {@link io.genericark.kithost.jar.KitClassLoader} define which classes of this process a jar can see.
 * {@link io.genericark.kithost.jar.TrustedJars} checks signatures, and
 * {@link io.genericark.kithost.jar.JarInspection} finds mistakes before a jar is installed. Depends on plugin-api and PF4J.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.jar;
