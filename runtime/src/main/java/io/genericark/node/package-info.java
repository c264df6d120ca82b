/**
 * The running node: one thread that feeds events to the pure core and performs its effects in order.
 *
 * <p>{@link io.genericark.node.NodeLoop} is that thread. It acts through ports ({@link io.genericark.node.Ports});
 * {@link io.genericark.node.ArkNode} puts the real ones behind them: UDP heartbeats, Ratis, guard, kit-host. Nothing
 * here decides anything; decisions belong in {@code io.genericark.core}.
 *
 * <p>{@code ClusterBootstrap} finds or founds the log. {@code FoundingStore} and {@code NodeStore} are the third vote of two nodes;
 * {@code StoreMaker} and {@code StoreChanger} give a running cluster another one.
 *
 * <p>{@link io.genericark.node.AgentMain} is the process. {@code ServiceNotices} tells systemd how the node is, {@code GracefulStop} ends it,
 * and {@code RebootTurn} lets machines reboot one after the other. {@code RebootEscalation} reboots this one for a service that cannot be restarted.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node;
