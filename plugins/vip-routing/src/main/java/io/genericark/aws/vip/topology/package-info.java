/**
 * The observed network as plain values, independent of the AWS SDK. The AWS calls produce it; planning and walking start from it.
 *
 * <p>Read {@link io.genericark.aws.vip.topology.Topology} first.
 *
 * <ul>
 *   <li>VPCs: {@link io.genericark.aws.vip.topology.Vpc}, {@link io.genericark.aws.vip.topology.Subnet},
 *       {@link io.genericark.aws.vip.topology.RouteTable}, {@link io.genericark.aws.vip.topology.Route},
 *       {@link io.genericark.aws.vip.topology.Eni}.
 *   <li>Transit gateways: {@link io.genericark.aws.vip.topology.Tgw}, {@link io.genericark.aws.vip.topology.Attachment},
 *       {@link io.genericark.aws.vip.topology.TgwTable}, {@link io.genericark.aws.vip.topology.TgwRoute}.
 *   <li>{@link io.genericark.aws.vip.topology.AccessRules}: security groups, network ACLs and allowed prefixes.
 *   <li>{@link io.genericark.aws.vip.topology.Firewalls}: finds firewalls, and where packets go on after them.
 *   <li>What could not be observed: {@link io.genericark.aws.vip.topology.UnreadPlace}.
 *   <li>{@link io.genericark.aws.vip.topology.TopologyIndex}: finds objects by id, and the route that a packet takes.
 * </ul>
 *
 * <p>Depends only on the addresses and ids of {@code io.genericark.aws}.
 */
@NullMarked
package io.genericark.aws.vip.topology;

import org.jspecify.annotations.NullMarked;
