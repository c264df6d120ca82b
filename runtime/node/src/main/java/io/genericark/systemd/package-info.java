/**
 * What a process says to systemd, and asks it. Without systemd nothing happens.
 *
 * <ul>
 *   <li>{@link io.genericark.systemd.ServiceManager}: readiness, status and signs of life, as sd_notify(3) describes them.
 *   <li>{@link io.genericark.systemd.OwnUnit}: settings of this process's unit that would harm a node.
 *   <li>{@link io.genericark.systemd.Systemctl}: questions about units.
 * </ul>
 *
 * <p>Knows nothing of nodes: {@code io.genericark.node} decides what to say.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.systemd;
