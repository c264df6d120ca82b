package io.genericark.awssim.world.elb;

import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.world.elb.TargetGroup.TargetType;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The attributes of a target group by their keys. Only the deregistration delay does anything. */
public record GroupAttributes(Map<String, String> values) {
    private static final String DELAY = "deregistration_delay.timeout_seconds";
    private static final int LONGEST_DELAY = 3600;

    public GroupAttributes {
        values = Map.copyOf(values);
    }

    /** The attributes of a new target group, as AWS sets them for Network Load Balancers. */
    public static GroupAttributes of(String protocol, TargetType type) {
        boolean datagrams = Set.of("UDP", "TCP_UDP").contains(protocol);
        return new GroupAttributes(Map.ofEntries(
                Map.entry(DELAY, "300"),
                Map.entry("deregistration_delay.connection_termination.enabled", String.valueOf(datagrams)),
                Map.entry("load_balancing.cross_zone.enabled", "use_load_balancer_configuration"),
                Map.entry("preserve_client_ip.enabled", String.valueOf(datagrams || type == TargetType.INSTANCE)),
                Map.entry("proxy_protocol_v2.enabled", "false"),
                Map.entry("stickiness.enabled", "false"),
                Map.entry("stickiness.type", "source_ip"),
                Map.entry("target_group_health.dns_failover.minimum_healthy_targets.count", "1"),
                Map.entry("target_group_health.dns_failover.minimum_healthy_targets.percentage", "off"),
                Map.entry("target_group_health.unhealthy_state_routing.minimum_healthy_targets.count", "1"),
                Map.entry("target_group_health.unhealthy_state_routing.minimum_healthy_targets.percentage", "off"),
                Map.entry("target_health_state.unhealthy.connection_termination.enabled", String.valueOf(!datagrams)),
                Map.entry("target_health_state.unhealthy.draining_interval_seconds", "0")));
    }

    /** How long a deregistered target is draining. */
    public Duration deregistrationDelay() {
        return Duration.ofSeconds(Long.parseLong(String.valueOf(values.get(DELAY))));
    }

    /** A copy with these changes. Throws AWS's error for a key or value that it does not know. */
    public GroupAttributes with(Map<String, String> changes) {
        Map<String, String> all = new TreeMap<>(values);
        changes.forEach((key, value) -> {
            if (all.put(key, value) == null) {
                throw invalid("Target group attribute key '" + key + "' is not recognized");
            }
            if (key.endsWith(".enabled") && !value.matches("true|false|use_load_balancer_configuration")) {
                throw invalid("Target group attribute '" + key + "' cannot be '" + value + "'");
            }
        });
        String delay = String.valueOf(all.get(DELAY));
        if (!delay.matches("\\d{1,4}") || Integer.parseInt(delay) > LONGEST_DELAY) {
            throw invalid("'" + DELAY + "' must be between 0 and " + LONGEST_DELAY);
        }
        return new GroupAttributes(all);
    }

    private static AwsError invalid(String text) {
        return AwsError.badRequest("ValidationError", text);
    }
}
