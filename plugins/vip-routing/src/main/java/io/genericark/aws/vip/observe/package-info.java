/**
 * Observes everything that packets to a VIP pass, through the EC2 API of several regions and accounts concurrently. Reads only.
 *
 * <p>Read {@link io.genericark.aws.vip.observe.TopologyObserver} first: what is read, and what happens if a place does not
 * respond. A place is a region as one account sees it.
 *
 * <ul>
 *   <li>{@link io.genericark.aws.vip.observe.ObservationRequest}: what to observe and where, with
 *       {@link io.genericark.aws.vip.observe.RegionAccess}. {@link io.genericark.aws.vip.observe.Observation}: the result.
 *   <li>{@code TopologyDiscovery}: reads all places concurrently. {@code TopologyAssembler}: combines the results.
 *       {@code LastAttachments}: completes routes whose attachment was deleted.
 *   <li>{@code PlaceRead}: one read on its own thread. {@code PlaceMemory}: keeps a slow one running, and its result for later actions.
 *   <li>{@code PlaceReader}: reads one place, with {@code Interfaces}, {@code Gateways}, {@code Vpcs} and {@code RouteDetails}, in few round trips of many calls
 *       each, the {@code CallBatch}es.
 *   <li>{@code Ec2Reads}: the calls. {@code TopologyMapper}: converts their replies to values of the topology.
 *   <li>{@link io.genericark.aws.vip.observe.AccessObserver} and {@code AccessMapper}: the same for the access rules, which only walks need.
 * </ul>
 */
@NullMarked
package io.genericark.aws.vip.observe;

import org.jspecify.annotations.NullMarked;
