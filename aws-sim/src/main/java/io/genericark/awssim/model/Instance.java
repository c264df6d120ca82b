package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.model.ResourceId.VpcId;
import java.time.Instant;

/**
 * An EC2 instance. There is no pending; {@code stopping} and {@code shutting-down} last as long as {@code AwsWorld.stopDelay} says.
 *
 * @param reservation the id that all instances of one launch have in common
 * @param stopped when a stopping instance is stopped, or when it is terminated
 */
public record Instance(
        InstanceId id,
        String reservation,
        VpcId vpc,
        SubnetId subnet,
        String zone,
        String imageId,
        String type,
        String roleName,
        Instant launchTime,
        State state,
        Instant stopped,
        StopProtection protection,
        Market market,
        Tags tags)
        implements Resource {

    /** The instance states that this world knows, with AWS's codes. */
    public enum State {
        RUNNING("running", 16),
        SHUTTING_DOWN("shutting-down", 32),
        TERMINATED("terminated", 48),
        STOPPING("stopping", 64),
        STOPPED("stopped", 80);

        private final String wireName;
        private final int code;

        State(String wireName, int code) {
            this.wireName = wireName;
            this.code = code;
        }

        public String wireName() {
            return wireName;
        }

        public int code() {
            return code;
        }
    }

    /** Whether StopInstances is refused: the attribute {@code disableApiStop}. */
    public enum StopProtection {
        ON,
        OFF
    }

    /** How it was bought. */
    public enum Market {
        ON_DEMAND,
        /** EC2 cannot stop it. */
        ONE_TIME_SPOT
    }

    public boolean isRunning() {
        return state == State.RUNNING;
    }

    public Instance withState(State changed) {
        return with(changed, stopped, protection, tags);
    }

    public Instance terminatedAt(Instant now) {
        return state == State.TERMINATED ? this : with(State.TERMINATED, now, protection, tags);
    }

    public Instance shuttingDownUntil(Instant then) {
        return with(State.SHUTTING_DOWN, then, protection, tags);
    }

    /** Whether the instance is terminated, or about to be. */
    public boolean isEnding() {
        return state == State.SHUTTING_DOWN || state == State.TERMINATED;
    }

    /** Stopping until then. */
    public Instance stoppingUntil(Instant then) {
        return with(State.STOPPING, then, protection, tags);
    }

    public Instance with(StopProtection changed) {
        return with(state, stopped, changed, tags);
    }

    private Instance with(State itsState, Instant itsStop, StopProtection itsProtection, Tags itsTags) {
        return new Instance(
                id,
                reservation,
                vpc,
                subnet,
                zone,
                imageId,
                type,
                roleName,
                launchTime,
                itsState,
                itsStop,
                itsProtection,
                market,
                itsTags);
    }

    public Instance with(Market changed) {
        return new Instance(
                id,
                reservation,
                vpc,
                subnet,
                zone,
                imageId,
                type,
                roleName,
                launchTime,
                state,
                stopped,
                protection,
                changed,
                tags);
    }

    @Override
    public Instance withTags(Tags changed) {
        return with(state, stopped, protection, changed);
    }
}
