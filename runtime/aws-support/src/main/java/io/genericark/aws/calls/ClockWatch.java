package io.genericark.aws.calls;

import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.http.SdkHttpRequest;

/**
 * Compares this node's clock with the {@code Date} header of every reply. AWS refuses requests whose signature is more than five
 * minutes off, with errors that look like wrong credentials; these are marked with {@link WrongTime}. Thread-safe.
 */
final class ClockWatch implements ExecutionInterceptor {

    /** The smallest clock difference that is reported. A smaller one can come from rounding to whole seconds and from a slow reply. */
    private static final Duration DOUBTFUL = Duration.ofSeconds(30);

    private static final Duration REFUSED = Duration.ofMinutes(5);
    /** The clock difference from which the SDK corrects the time of the next request. */
    private static final Duration CORRECTED = Duration.ofMinutes(4);

    private static final DateTimeFormatter SIGNED =
            DateTimeFormatter.ofPattern("yyyyMMdd'T'HHmmss'Z'").withZone(ZoneOffset.UTC);
    private static final ExecutionAttribute<Instant> SENT = new ExecutionAttribute<>("io.genericark.aws.Sent");
    private static final ExecutionAttribute<Boolean> SIGNED_WRONG =
            new ExecutionAttribute<>("io.genericark.aws.SignedWrong");

    private final InstantSource clock;
    private final Map<String, Duration> ahead = new ConcurrentSkipListMap<>();

    ClockWatch(InstantSource clock) {
        this.clock = clock;
    }

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        attributes.putAttribute(SENT, clock.instant());
    }

    @Override
    public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
        SdkHttpRequest request = context.httpRequest();
        Optional<Instant> there = context.httpResponse()
                .firstMatchingHeader("Date")
                .flatMap(date -> parsed(DateTimeFormatter.RFC_1123_DATE_TIME, date));
        Optional<Instant> signed = request.firstMatchingHeader("X-Amz-Date").flatMap(date -> parsed(SIGNED, date));
        attributes.putAttribute(
                SIGNED_WRONG, there.isPresent() && signed.isPresent() && isOff(signed.get(), there.get()));
        there.ifPresent(
                time -> ahead.put(request.host(), Duration.between(time, middle(attributes.getAttribute(SENT)))));
    }

    @Override
    public Throwable modifyException(Context.FailedExecution context, ExecutionAttributes attributes) {
        Throwable failure = context.exception();
        if (failure instanceof AwsServiceException refusal
                && refusal.statusCode() < 500
                && Boolean.TRUE.equals(attributes.getAttribute(SIGNED_WRONG))) {
            failure.addSuppressed(new WrongTime());
        }
        return failure;
    }

    private static boolean isOff(Instant signed, Instant there) {
        return Duration.between(signed, there).abs().compareTo(CORRECTED) >= 0;
    }

    /** Assumes that AWS read its clock in the middle of the request. */
    private Instant middle(Instant sent) {
        return sent.plus(Duration.between(sent, clock.instant()).dividedBy(2));
    }

    private static Optional<Instant> parsed(DateTimeFormatter format, String date) {
        try {
            return Optional.of(format.parse(date, Instant::from));
        } catch (DateTimeException unreadable) {
            return Optional.empty();
        }
    }

    /** The latest result for each endpoint. */
    List<Finding> findings() {
        return ahead.entrySet().stream()
                .map(each -> finding(each.getKey(), each.getValue()))
                .toList();
    }

    private static Finding finding(String host, Duration ahead) {
        Duration off = ahead.abs();
        String what = "clock against " + host;
        if (off.compareTo(DOUBTFUL) < 0) {
            return new Finding(Severity.OK, what, "less than " + DOUBTFUL.toSeconds() + " s apart", "");
        }
        return new Finding(
                off.compareTo(REFUSED) < 0 ? Severity.WARNING : Severity.ERROR,
                what,
                "this node's clock is " + off.toSeconds() + " s " + (ahead.isNegative() ? "behind" : "ahead")
                        + "; AWS refuses requests from " + REFUSED.toSeconds() + " s on",
                "set the clock, and run a time service such as chrony");
    }
}
