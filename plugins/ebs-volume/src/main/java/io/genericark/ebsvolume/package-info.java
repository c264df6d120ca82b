/**
 * The kit {@code ebs-volume}: an EBS volume that is attached to the instance of the active node.
 *
 * <p>Read {@code VolumePlan} first: it defines the desired state, and why a move is safe.
 *
 * <ul>
 *   <li>{@link io.genericark.ebsvolume.EbsVolumeKit}: the kit.
 *   <li>{@code VolumeSettings}: the parameters. {@code ObservedVolume}: the observed state. {@code VolumeChange}: the steps of a plan.
 *   <li>{@code VolumePlan}: plans the steps; {@code Refusals}: what prevents them; both pure.
 *   <li>{@code VolumeExamination}: what a preflight checks in addition.
 *   <li>{@code VolumeApi}: the EC2 calls, the only class here that uses the AWS SDK. {@code VolumeWarmUp}: their warm-up.
 *   <li>{@code BlockDevices}: the volume in this node's operating system. {@code DetachmentClock}: how long a detachment has taken.
 * </ul>
 */
@NullMarked
package io.genericark.ebsvolume;

import org.jspecify.annotations.NullMarked;
