/**
 * Tools for authors of kits. Nothing here runs in a node.
 *
 * <ul>
 *   <li>{@code conformance}: tests a kit in its own kit-host, without a cluster.
 *   <li>{@code lint}: finds mistakes in a kit, with file and line.
 *   <li>{@code template}: writes the files of a new kit.
 *   <li>{@link io.genericark.authoring.KitPage}: the documentation of a kit.
 *   <li>{@link io.genericark.authoring.KitTypes}: the types of {@code ctx}, for editors and for lint.
 * </ul>
 *
 * <p>Uses kithost, guard, release and process; the {@code ark kit} commands of the shell use this package.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.authoring;
