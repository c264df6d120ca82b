package io.genericark.ebsvolume;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Plannable.Step;
import io.genericark.aws.Change;
import io.genericark.aws.Wait;
import io.genericark.aws.calls.KeyAccess;
import io.genericark.ebsvolume.ObservedVolume.Attachment;
import io.genericark.ebsvolume.ObservedVolume.Volume;

/** One step of a plan of this kit. An action writes each target once, so each write has its own. */
sealed interface VolumeChange extends Change {

    /** Whether a detachment waits for the operating system. */
    enum Force {
        NO,
        YES
    }

    /** Attaches the volume to this node's instance. EC2 refuses while any instance has it. */
    record Attach(String region, Volume volume, String instance, String deviceName) implements VolumeChange {
        @Override
        public Step step() {
            return new Step(
                    region + " " + volume.id(),
                    "attach to " + instance + " as " + deviceName,
                    volume.id() + " is not attached to this node's " + instance
                            + volume.key()
                                    .map(key ->
                                            " (a customer managed key needs " + KeyAccess.GRANT + " on " + key + ")")
                                    .orElse(""));
        }
    }

    /** Ends one attachment. The call names the instance, so it cannot end an attachment to another one. */
    record Detach(String region, String volume, Attachment attachment, Force force) implements VolumeChange {
        @Override
        public Step step() {
            String target = region + " " + volume + " on " + attachment.instance() + " since " + attachment.since();
            return switch (force) {
                case NO -> new Step(target, "detach", volume + " is attached to " + attachment.instance());
                case YES ->
                    new Step(
                            target + " (stuck)",
                            "detach by force",
                            attachment.instance() + " does not release " + volume);
            };
        }
    }

    /**
     * Waits for EC2 or for this node's operating system.
     *
     * @param next what an operator should do if it takes too long
     */
    record Transition(String region, String volume, String until, String why, String next)
            implements VolumeChange, Wait {
        @Override
        public Step step() {
            return new Step(region + " " + volume, "wait until " + until, why);
        }

        @Override
        public KitException overdue() {
            return new KitException(
                    Kind.INDETERMINATE, volume + " did not become usable on this node in time", why, next);
        }
    }
}
