package io.genericark.ebsvolume;

import io.genericark.ebsvolume.ObservedVolume.Attachment;
import io.genericark.ebsvolume.ObservedVolume.Phase;
import io.genericark.ebsvolume.ObservedVolume.Volume;
import io.genericark.ebsvolume.VolumeChange.Force;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;

/**
 * Measures for how long volumes have been detaching, which EC2 does not report. In memory only: losing it delays a forced detachment.
 * Thread-safe.
 */
final class DetachmentClock {

    private record Start(Attachment attachment, long nanos, Force force) {}

    private final Map<String, Start> starts = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    DetachmentClock(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** The time since this detachment was first seen; empty if the volume is not detaching, or there is nothing left to force. */
    Optional<Duration> elapsed(Volume volume) {
        Optional<Attachment> detaching = volume.attachments().stream()
                .filter(it -> it.phase() == Phase.DETACHING)
                .findFirst();
        if (detaching.isEmpty()) {
            starts.remove(volume.id());
            return Optional.empty();
        }
        long now = nanos.getAsLong();
        Start start = starts.get(volume.id());
        if (start == null || !start.attachment().equals(detaching.get())) {
            start = new Start(detaching.get(), now, Force.NO);
            starts.put(volume.id(), start);
        }
        return start.force() == Force.YES ? Optional.empty() : Optional.of(Duration.ofNanos(now - start.nanos()));
    }

    /** Records that EC2 has accepted a forced detachment. */
    void forced(String volume) {
        starts.computeIfPresent(volume, (_, start) -> new Start(start.attachment(), start.nanos(), Force.YES));
    }
}
