package io.genericark.node.checks;

import io.genericark.api.NodeCheck;
import io.genericark.store.aws.AwsAccessException;
import io.genericark.store.aws.InstanceMetadata;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Finds Spot interruptions and scheduled events of this EC2 instance. See AWS, "Spot Instance interruption notices" and "Scheduled events for
 * your instances". Blocks for some seconds at most.
 */
record Ec2EventsCheck(InstanceMetadata metadata, InstantSource clock) implements HealthCheck {
    static final String NAME = "ec2-events";

    /** How long after its end an event is ignored, because the metadata may still keep it. */
    private static final Duration LINGERS = Duration.ofHours(1);

    private static final DateTimeFormatter EVENT_TIME =
            DateTimeFormatter.ofPattern("d MMM uuuu HH:mm:ss 'GMT'", Locale.US).withZone(ZoneOffset.UTC);
    private static final Pattern ENDED = Pattern.compile("\\[?(completed|cancell?ed)\\b", Pattern.CASE_INSENSITIVE);

    @Override
    public NodeCheck.Verdict run() throws IOException, InterruptedException {
        try {
            var spot = read("spot/instance-action").flatMap(this::interruption);
            return spot.isPresent()
                    ? spot.get()
                    : read("events/maintenance/scheduled")
                            .flatMap(this::firstEvent)
                            .orElse(NodeCheck.Verdict.healthy());
        } catch (AwsAccessException e) {
            throw new IOException(e.problem().why(), e);
        } catch (JacksonException | DateTimeParseException e) {
            throw new IOException("the instance metadata has an unknown format: " + e.getMessage(), e);
        }
    }

    private Optional<JsonNode> read(String path) throws AwsAccessException, InterruptedException {
        return metadata.value(path).map(JsonMapper.shared()::readTree);
    }

    private Optional<NodeCheck.Verdict> interruption(JsonNode notice) {
        return Optional.of(Instant.parse(text(notice, "time")))
                .filter(time -> !isLongOver(time))
                .map(time -> NodeCheck.Verdict.leaveBy(time, "Spot interruption, " + text(notice, "action")));
    }

    /** Every kind of event counts: even network maintenance may interrupt a service. */
    private Optional<NodeCheck.Verdict> firstEvent(JsonNode events) {
        return events.valueStream()
                .filter(this::isPending)
                .min(Comparator.comparing(event -> time(event, "NotBefore")))
                .map(event -> NodeCheck.Verdict.leaveBy(time(event, "NotBefore"), text(event, "Code")));
    }

    /** An event without an end, such as a retirement, is pending until it has happened. */
    private boolean isPending(JsonNode event) {
        return !ENDED.matcher(text(event, "State")).lookingAt()
                && !ENDED.matcher(text(event, "Description")).lookingAt()
                && (text(event, "NotAfter").isEmpty() || !isLongOver(time(event, "NotAfter")));
    }

    private boolean isLongOver(Instant time) {
        return time.plus(LINGERS).isBefore(clock.instant());
    }

    private static Instant time(JsonNode event, String field) {
        return EVENT_TIME.parse(text(event, field), Instant::from);
    }

    private static String text(JsonNode object, String field) {
        return object.path(field).asString("");
    }
}
