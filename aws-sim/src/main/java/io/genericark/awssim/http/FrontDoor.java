package io.genericark.awssim.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import io.genericark.awssim.faults.CallLog;
import io.genericark.awssim.faults.CallLog.CallNumber;
import io.genericark.awssim.faults.CallLog.Outcome;
import io.genericark.awssim.faults.Fault.Scope;
import io.genericark.awssim.faults.FaultEffect;
import io.genericark.awssim.faults.FaultEffect.When;
import io.genericark.awssim.faults.Faults;
import io.genericark.awssim.faults.Faults.Verdict;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.world.SimClock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles every signed API request: parses it, applies the faults, calls the service, logs, and replies. */
public final class FrontDoor implements HttpHandler {
    private static final Logger LOG = LoggerFactory.getLogger(FrontDoor.class);

    private final Map<String, AwsService> services;
    private final AwsService fallback;
    private final Faults faults;
    private final CallLog log;
    private final InstantSource clock;

    /** {@code services} by the name in the credential scope; {@code fallback} words the errors of all others. */
    public FrontDoor(
            Map<String, AwsService> services, AwsService fallback, Faults faults, CallLog log, InstantSource clock) {
        this.services = Map.copyOf(services);
        this.fallback = fallback;
        this.faults = faults;
        this.log = log;
        this.clock = clock;
    }

    @Override
    public void handle(HttpExchange exchange) throws IOException {
        String requestId = UUID.randomUUID().toString();
        AwsService speaker = fallback;
        try {
            SigV4Scope scope = SigV4Scope.of(exchange.getRequestHeaders());
            speaker = service(scope);
            Optional<Answer> answer = answer(read(exchange, scope, requestId));
            if (answer.isPresent()) {
                answer.get().sendTo(exchange);
            }
        } catch (AwsError e) {
            speaker.error(e, requestId).sendTo(exchange);
        } finally {
            exchange.close();
        }
    }

    private ApiCall read(HttpExchange exchange, SigV4Scope scope, String requestId) throws IOException {
        String query = exchange.getRequestURI().getRawQuery();
        ByteBuffer content = ByteBuffer.wrap(exchange.getRequestBody().readAllBytes());
        ApiRequest request = new ApiRequest(
                exchange.getRequestMethod(),
                String.valueOf(exchange.getRequestURI().getPath()),
                QueryParameters.parse(form(exchange, content) + "&" + (query == null ? "" : query)),
                headers(exchange),
                content);
        return new ApiCall(scope, service(scope).actionOf(request), request, requestId, new ReadFaults());
    }

    /** The body if it is a form: only POST sends one, and XML and JSON are none. */
    private static String form(HttpExchange exchange, ByteBuffer content) {
        String text = exchange.getRequestMethod().equals("POST")
                ? StandardCharsets.UTF_8.decode(content.duplicate()).toString()
                : "";
        return text.startsWith("<") || text.startsWith("{") ? "" : text;
    }

    private static Map<String, String> headers(HttpExchange exchange) {
        Map<String, String> headers = new TreeMap<>();
        exchange.getRequestHeaders()
                .forEach((name, values) -> headers.put(name.toLowerCase(Locale.ROOT), values.getFirst()));
        return headers;
    }

    private AwsService service(SigV4Scope scope) {
        AwsService service = services.get(scope.service());
        if (service == null) {
            throw new AwsError("InvalidAction", 400, "This endpoint does not simulate '" + scope.service() + "'.");
        }
        return service;
    }

    /** The answer to a call, after any faults; empty when the connection is to be closed without one. */
    private Optional<Answer> answer(ApiCall call) {
        SigV4Scope scope = call.scope();
        AwsService service = service(scope);
        CallNumber number = received(call);
        Verdict verdict = faults.take(
                scope.service(),
                new Scope(scope.region(), call.action(), scope.accessKeyId()),
                call.parameters().values().values());
        verdict.onRead().forEach(call.readFaults()::add);
        delay(verdict, verdict.delay());
        if (verdict.effect().isEmpty()) {
            Answer answer = perform(service, call, number, Outcome.ANSWERED);
            delay(verdict, call.readFaults().delay());
            return Optional.of(answer);
        }
        return switch (verdict.effect().get()) {
            case FaultEffect.ErrorAnswer error -> Optional.of(fail(service, call, number, error));
            case FaultEffect.LostReply lost -> {
                perform(service, call, number, Outcome.PERFORMED_BUT_LOST);
                yield Optional.empty();
            }
            case FaultEffect.Late late -> {
                later(verdict, late.delay(), () -> perform(service, call, number, Outcome.PERFORMED_BUT_LOST));
                yield Optional.empty();
            }
            case FaultEffect.Doubled doubled -> {
                Answer first = perform(service, call, number, Outcome.ANSWERED);
                CallNumber second = received(call);
                later(verdict, doubled.delay(), () -> perform(service, call, second, Outcome.PERFORMED_BUT_LOST));
                yield Optional.of(first);
            }
            case FaultEffect.Refused refused -> decided(number, Outcome.REFUSED);
            case FaultEffect.Hang hang -> {
                Waiting.until(verdict.cleared());
                yield decided(number, Outcome.HUNG);
            }
            case FaultEffect.Latency _, FaultEffect.OnRead _ ->
                throw new IllegalStateException(
                        "not a final effect: " + verdict.effect().get());
            case FaultEffect.OnTraffic traffic -> throw new IllegalStateException("packet faults do not affect calls");
        };
    }

    private void delay(Verdict verdict, Duration time) {
        if (clock instanceof SimClock simulated) {
            simulated.advance(time);
        } else {
            Waiting.until(verdict.cleared(), time);
        }
    }

    private CallNumber received(ApiCall call) {
        SigV4Scope scope = call.scope();
        return log.received(
                clock.instant(),
                scope.service(),
                scope.region(),
                call.action(),
                scope.accessKeyId(),
                call.parameters().values());
    }

    /** Runs a task in the background after the delay, or as soon as the faults are cleared. */
    private static void later(Verdict verdict, Duration delay, Runnable task) {
        Thread.startVirtualThread(() -> {
            Waiting.until(verdict.cleared(), delay);
            task.run();
        });
    }

    private Answer perform(AwsService service, ApiCall call, CallNumber number, Outcome whenDone) {
        try {
            Answer answer = service.perform(call);
            log.decided(number, clock.instant(), whenDone, "");
            return answer;
        } catch (AwsError e) {
            return refuse(service, call, number, e);
        } catch (RuntimeException e) {
            LOG.error("aws-sim failed in {} {}; this is a bug of the simulator", call.action(), call.requestId(), e);
            return refuse(service, call, number, new AwsError("InternalError", 500, "aws-sim failed: " + e));
        }
    }

    private Answer refuse(AwsService service, ApiCall call, CallNumber number, AwsError error) {
        log.decided(number, clock.instant(), Outcome.ERROR, error.code());
        return service.error(error, call.requestId());
    }

    private Answer fail(AwsService service, ApiCall call, CallNumber number, FaultEffect.ErrorAnswer injected) {
        AwsError error =
                service.inOwnWords(new AwsError(injected.code(), injected.status(), InjectedText.of(injected.code())));
        if (injected.when() == When.AFTER) {
            perform(service, call, number, Outcome.PERFORMED_BUT_ERROR);
        } else {
            log.decided(number, clock.instant(), Outcome.ERROR, error.code());
        }
        return service.error(error, call.requestId());
    }

    private Optional<Answer> decided(CallNumber number, Outcome outcome) {
        log.decided(number, clock.instant(), outcome, "");
        return Optional.empty();
    }

    /** The message of an injected error; AWS's own text for well-known errors. */
    static final class InjectedText {
        private InjectedText() {}

        static String of(String code) {
            return switch (code) {
                case "RequestLimitExceeded" -> "Request limit exceeded.";
                case "UnauthorizedOperation" -> "You are not authorized to perform this operation.";
                case "InternalError" -> "An internal error has occurred";
                case "Unavailable" -> "The service is unavailable. Please try again shortly.";
                case "SlowDown" -> "Please reduce your request rate.";
                case "ConditionalRequestConflict" ->
                    "The conditional request cannot succeed due to a conflicting operation against this resource.";
                case "ExpiredToken", "RequestExpired" -> "The security token included in the request is expired";
                default -> "Injected fault";
            };
        }
    }

    /**
     * Waits, in real time, for a delay to pass or for the faults to be cleared. An interrupt, which means that the simulator
     * ends, ends the wait too.
     */
    static final class Waiting {
        private Waiting() {}

        static void until(CountDownLatch cleared, Duration atMost) {
            try {
                cleared.await(atMost.toNanos(), TimeUnit.NANOSECONDS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        static void until(CountDownLatch cleared) {
            until(cleared, Duration.ofDays(1));
        }
    }
}
