/**
 * The kit {@code elastic-ip}: an Elastic IP address that is associated with the network interface of the active node.
 *
 * <p>Read {@code EipPlan} first: it defines the desired state, what is refused, and when a remove ends the association.
 *
 * <ul>
 *   <li>{@link io.genericark.elasticip.ElasticIpKit}: the kit.
 *   <li>{@code EipSettings}: the parameters. {@code EipName}: how the address is named. {@code ObservedAddresses}: the observed state.
 *       {@code EipChange}: the possible writes.
 *   <li>{@code EipPlan}: plans the changes; pure.
 *   <li>{@code EipExamination}: what a preflight checks besides.
 *   <li>{@code KnownAddresses}: the addresses for which tags stood.
 *   <li>{@code AddressApi}: the five API calls; {@code AddressApi}: their implementation, the only class here that
 *       uses the AWS SDK.
 * </ul>
 */
@NullMarked
package io.genericark.elasticip;

import org.jspecify.annotations.NullMarked;
