/**
 * The kit {@code private-ip}: a secondary private address that is assigned to the network interface of the active node.
 *
 * <p>Read {@code AddressPlan} first: it defines the desired state and what is refused.
 *
 * <ul>
 *   <li>{@link io.genericark.privateip.PrivateIpKit}: the kit.
 *   <li>{@code PrivateIpSettings}: the parameters. {@code ObservedInterface}: the observed state. {@code AddressChange}: the steps of a plan.
 *   <li>{@code InterfaceApi}: the EC2 calls, the only class here that uses the AWS SDK. {@code AddressWarmUp}: their warm-up.
 * </ul>
 */
@NullMarked
package io.genericark.privateip;

import org.jspecify.annotations.NullMarked;
