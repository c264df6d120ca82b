/**
 * The kit {@code ec2-routetable}: route tables of one VPC route VIPs to the network interface of the active node.
 *
 * <p>Read {@code VipPlan} first: it defines the desired state and what is never changed.
 *
 * <ul>
 *   <li>{@link io.genericark.routetable.RouteTableKit}: the kit.
 *   <li>{@code RouteTableSettings}: the parameters. {@code ObservedRoutes}: the observed state. {@code RouteChange}: the possible writes.
 *   <li>{@code RoutePlan}, {@code VipPlan}: plan the changes, in total and for one VIP; pure.
 *       {@code TableChoice}: selects the tables. {@code RouteTrace}: where packets to the VIPs go; pure.
 *   <li>{@code VpcApi}: the six API calls; {@code VpcApi}: their implementation, the only class here that uses the AWS SDK.
 *   <li>{@code RouteSnapshot}: the network for {@code ark vip plan}, {@code verify} and {@code trace}.
 * </ul>
 */
@NullMarked
package io.genericark.routetable;

import org.jspecify.annotations.NullMarked;
