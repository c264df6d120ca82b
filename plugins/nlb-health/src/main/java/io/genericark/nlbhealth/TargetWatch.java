package io.genericark.nlbhealth;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.CallBounds;
import io.genericark.aws.identity.InstanceMetadata;
import io.genericark.nlbhealth.NlbHealthSettings.Group;
import io.genericark.nlbhealth.TargetApi.TargetState;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Checks from time to time how the load balancer sees this node. The result is a warning at most: a load balancer that waits for its
 * next probe, or an API that cannot be reached, is not a failure of the service. Thread-safe.
 */
final class TargetWatch {

    private static final Duration CHECK_EVERY = Duration.ofSeconds(30);

    private record Reading(Group group, Instant at, Optional<String> warning) {}

    private final Map<String, Reading> readings = new ConcurrentHashMap<>();
    private final AwsClients clients;
    private final InstanceMetadata metadata = new InstanceMetadata();
    private final Map<String, String> environment;
    private final InstantSource clock;

    TargetWatch(AwsClients clients, Map<String, String> environment, InstantSource clock) {
        this.clients = clients;
        this.environment = environment;
        this.clock = clock;
    }

    /** The current warning, if any; cached for half a minute. Blocks for one API call at most. */
    Optional<String> warning(KitContext ctx, Group group) {
        Reading before = readings.get(ctx.tag());
        if (before != null
                && before.group().equals(group)
                && clock.instant().isBefore(before.at().plus(CHECK_EVERY))) {
            return before.warning();
        }
        Optional<String> warning = read(ctx, group);
        readings.put(ctx.tag(), new Reading(group, clock.instant(), warning));
        return warning;
    }

    /** Drops the cached result. */
    void forget(String tag) {
        readings.remove(tag);
    }

    /** The targets that stand for this node. */
    List<TargetState> own(KitContext ctx, Group group) throws KitException {
        String target = target(group);
        return api(ctx, group).health(group).stream()
                .filter(it -> it.id().equals(target))
                .toList();
    }

    /** The API with a third of the action's time: a failed read is only a warning, and a restore waits for its check. */
    TargetApi api(KitContext ctx, Group group) throws KitException {
        return TargetApi.of(
                clients,
                new AwsClients.Place(group.region(), group.endpoint()),
                CallBounds.of(ctx).leaving(ctx.timeLeft().multipliedBy(2).dividedBy(3)));
    }

    /** The id under which this node is registered. */
    String target(Group group) throws KitException {
        return group.target().isPresent()
                ? group.target().get()
                : metadata.identity(InstanceMetadata.endpoint(group.imds(), environment))
                        .instance();
    }

    private Optional<String> read(KitContext ctx, Group group) {
        try {
            List<TargetState> own = own(ctx, group);
            if (own.isEmpty()) {
                return Optional.of(target(group) + " is not registered in target group " + group
                        + ", so it gets no clients; register it, or correct the parameters target-group and target");
            }
            return own.stream()
                    .filter(it -> !it.state().equals("healthy") && !it.state().equals("initial"))
                    .findFirst()
                    .map(it ->
                            "the load balancer does not send clients to this node: target " + it.id() + ":" + it.port()
                                    + " of " + group + " is " + it.state() + " (" + it.reason()
                                    + "). After a failover, wait for its next probes; otherwise check security groups"
                                    + " and the group's health check with `ark doctor " + ctx.tag() + "`");
        } catch (KitException e) {
            return Optional.of("it is unknown whether the load balancer sends clients to this node: " + e.getMessage());
        }
    }
}
