/**
 * The kit {@code ip-address}: assigns an IP address to an interface of the active node, or watches the node's own address.
 *
 * <p>Read {@code IpPlan} first: it defines the desired state, what is refused, and what a remove deletes.
 *
 * <ul>
 *   <li>{@link io.genericark.ipaddress.IpAddressKit}: the kit and its actions. {@code RestoreRun}: its restore.
 *       {@code Examination}: its preflight.
 *   <li>{@code IpSettings}: the parameters. {@code ObservedLinks}: the observed state. {@code IpChange}: the possible writes.
 *   <li>{@code IpPlan}: plans the changes and returns a {@code Decision}; {@code Placement}: finds the interface. Pure.
 *   <li>{@code IpStack}: access to the network. {@code WindowsStack} implements it, and so does {@code IpRoute2}, with {@code Commands},
 *       {@code LinksJson}, {@code Announcers} and {@code NeighbourDiscovery}.
 *   <li>{@code LostNodes}: tells a lost node that still has the address from any other host. {@code LostHolders} and
 *       {@code LostHolderWatch} warn and announce for as long as it answers.
 * </ul>
 *
 * <p>Depends on plugin-api, and on Jackson and {@code NetworkAdapters}, which the kit-host provides.
 */
@NullMarked
package io.genericark.ipaddress;

import org.jspecify.annotations.NullMarked;
