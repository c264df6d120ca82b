/**
 * The kit {@code route53}: points a DNS record of Route 53 to the address of the active node or its VIP.
 *
 * <p>Read {@code RecordPlan} first: it defines the desired state and what is never changed.
 *
 * <ul>
 *   <li>{@link io.genericark.route53.Route53Kit}: the kit; its state in memory: {@code KnownZones}, {@code PendingDnsChanges}.
 *   <li>{@code Route53Settings}: the parameters; {@code Tunables}: further settings from a file. {@code ObservedRecords}: the observed state,
 *       with {@code Zone} and {@code RecordSet}. {@code RecordWrite}: the possible writes.
 *   <li>{@code RecordPlan}: plans the changes; pure. {@code ZoneChoice}: finds the zone; pure.
 *       {@code ControlRegion}: finds the region of the API.
 *   <li>{@code DnsApi}: the four API calls; {@code DnsApi}: their implementation, the only class here that uses the AWS SDK.
 * </ul>
 */
@NullMarked
package io.genericark.route53;

import org.jspecify.annotations.NullMarked;
