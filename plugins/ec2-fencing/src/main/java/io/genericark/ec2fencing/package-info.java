/**
 * The kit {@code ec2-fencing}: shuts the EC2 instance of a lost node down.
 *
 * <ul>
 *   <li>{@link io.genericark.ec2fencing.Ec2FencingKit}: the kit; read it first.
 *   <li>{@code Ec2FencingSettings}: the parameters.
 *   <li>{@code InstanceApi}: the three API calls, the only class here that uses the AWS SDK.
 * </ul>
 */
@NullMarked
package io.genericark.ec2fencing;

import org.jspecify.annotations.NullMarked;
