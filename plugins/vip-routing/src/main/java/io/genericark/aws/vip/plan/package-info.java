/**
 * Plans the changes that route a VIP to one node's interface from everywhere: takes the observed topology and a request, and returns
 * changes and findings. Pure.
 *
 * <p>Read {@link io.genericark.aws.vip.plan.Plan} first, then {@code RoutePlanner}, which decides the target of
 * each table and the order of writing.
 *
 * <ul>
 *   <li>The request: {@link io.genericark.aws.vip.plan.PlanRequest}, {@link io.genericark.aws.vip.plan.Scope}.
 *   <li>The route that a table has for a VIP, and whether it may be changed: {@code ExistingRoute}.
 *   <li>What the network's design allows: {@code RoutingRules}, from the {@code DesignedPaths} to the node's own address.
 *   <li>Who must not reach the node, and who reaches the VIP all the same: {@link io.genericark.aws.vip.plan.Isolation}.
 *   <li>The result: {@link io.genericark.aws.vip.plan.VipChange}, {@link io.genericark.aws.vip.plan.NextHop},
 *       {@link io.genericark.aws.vip.plan.PlanFinding}; as text: {@link io.genericark.aws.vip.plan.PlanText}; the number
 *       of API calls: {@link io.genericark.aws.vip.plan.Calls}; the topology afterwards:
 *       {@link io.genericark.aws.vip.plan.AppliedPlan}.
 * </ul>
 *
 * <p>Depends on {@code topology} only.
 */
@NullMarked
package io.genericark.aws.vip.plan;

import org.jspecify.annotations.NullMarked;
