/**
 * The kit {@code nlb-health}: a port that answers a load balancer's probes on the active node only.
 *
 * <p>Read {@code NlbHealthKit} first: it manages the open ports.
 *
 * <ul>
 *   <li>{@code NlbHealthSettings}: the parameters.
 *   <li>{@code ProbeListener}: an open port; {@code TcpListener} and {@code HttpListener} are the two kinds. {@code Tls} reads the
 *       certificate of HTTPS, {@code PortBinding} opens a port or explains why it cannot, {@code SelfProbe} is the check.
 *   <li>{@code TargetWatch}: how the load balancer sees this node, through {@code TargetApi}: the two API calls, implemented by
 *       {@code TargetApi} with the AWS SDK. Only resources with a target group need AWS at all.
 *   <li>{@code NlbHealthPreflight}: the preflight; {@code NlbHealthWarmUp}: the warm-up.
 * </ul>
 */
@NullMarked
package io.genericark.nlbhealth;

import org.jspecify.annotations.NullMarked;
