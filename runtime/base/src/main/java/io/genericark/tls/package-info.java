/**
 * Which servers a process trusts when it connects to them. Each process installs {@link io.genericark.tls.DefaultTls} at its start.
 * Nodes trust each other by the cluster key instead, in {@code io.genericark.keys}.
 */
@NullMarked
package io.genericark.tls;

import org.jspecify.annotations.NullMarked;
