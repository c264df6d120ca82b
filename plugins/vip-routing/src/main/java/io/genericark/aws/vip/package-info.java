/**
 * The paths of packets to a VIP, for the kits {@code ec2-routetable} and {@code cross-region-tgw} and for {@code ark vip}. Each
 * subpackage uses only those above it:
 *
 * <ul>
 *   <li>{@code topology}: the network as plain values.
 *   <li>{@code observe}: reads it from AWS. The only one that does I/O or uses the AWS SDK.
 *   <li>{@code plan}: the changes that move a VIP.
 *   <li>{@code walk}: follows packets there and back.
 *   <li>{@code snapshot}: all of that as a file.
 * </ul>
 */
@NullMarked
package io.genericark.aws.vip;

import org.jspecify.annotations.NullMarked;
