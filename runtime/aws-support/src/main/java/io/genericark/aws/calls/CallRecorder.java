package io.genericark.aws.calls;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import software.amazon.awssdk.awscore.AwsExecutionAttribute;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.core.SdkPojo;
import software.amazon.awssdk.core.SdkRequest;
import software.amazon.awssdk.core.interceptor.Context;
import software.amazon.awssdk.core.interceptor.ExecutionAttribute;
import software.amazon.awssdk.core.interceptor.ExecutionAttributes;
import software.amazon.awssdk.core.interceptor.ExecutionInterceptor;
import software.amazon.awssdk.core.interceptor.SdkExecutionAttribute;

/** Appends each call of a client to a file, as a {@link MeasuredCall}. Thread-safe. */
final class CallRecorder implements ExecutionInterceptor {

    private static final String TOKEN = "NextToken";
    private static final String RAW = "AsString";
    /** A value that is not reported as unknown: EC2 documents this state, although its API model lacks it. */
    private static final String DOCUMENTED = "InternetGatewayAttachment.state = available";

    private static final ExecutionAttribute<Long> BEGAN = new ExecutionAttribute<>("io.genericark.aws.Began");
    private static final ExecutionAttribute<List<String>> ATTEMPTS =
            new ExecutionAttribute<>("io.genericark.aws.Attempts");

    private final Path file;
    private final Map<String, Integer> pageOfToken = new ConcurrentHashMap<>();

    CallRecorder(Path file) {
        this.file = file;
    }

    @Override
    public void beforeExecution(Context.BeforeExecution context, ExecutionAttributes attributes) {
        attributes.putAttribute(BEGAN, System.nanoTime()).putAttribute(ATTEMPTS, new ArrayList<>());
    }

    @Override
    public void beforeTransmission(Context.BeforeTransmission context, ExecutionAttributes attributes) {
        attributes.getAttribute(ATTEMPTS).add("no answer");
    }

    @Override
    public void afterTransmission(Context.AfterTransmission context, ExecutionAttributes attributes) {
        List<String> attempts = attributes.getAttribute(ATTEMPTS);
        attempts.set(attempts.size() - 1, "HTTP " + context.httpResponse().statusCode());
    }

    @Override
    public void afterExecution(Context.AfterExecution context, ExecutionAttributes attributes) {
        SdkRequest request = context.request();
        context.response()
                .getValueForField(TOKEN, String.class)
                .ifPresent(next -> pageOfToken.put(next, page(request) + 1));
        append(
                request,
                attributes,
                isDryRun(request)
                        ? Stream.of("answered as a real call")
                        : Stream.of(context.response()).flatMap(CallRecorder::unknownValues));
    }

    @Override
    public void onExecutionFailure(Context.FailedExecution context, ExecutionAttributes attributes) {
        append(context.request(), attributes, describe(context.exception()).stream());
    }

    /**
     * Describes a failure by its status and code, or its class; empty for a successful dry run. The message is left out,
     * because it names accounts and resources.
     */
    private static Optional<String> describe(Throwable failure) {
        if (failure instanceof AwsServiceException answer && answer.awsErrorDetails() != null) {
            String code = Objects.requireNonNullElse(answer.awsErrorDetails().errorCode(), "without a code");
            return code.equals(DryRuns.WOULD_SUCCEED)
                    ? Optional.empty()
                    : Optional.of("HTTP " + answer.statusCode() + " " + code);
        }
        return Optional.of(Objects.requireNonNullElse(failure.getCause(), failure)
                .getClass()
                .getSimpleName());
    }

    private void append(SdkRequest request, ExecutionAttributes attributes, Stream<String> unexpected) {
        List<String> attempts = attributes.getAttribute(ATTEMPTS);
        Stream<String> repeated =
                attempts.stream().limit(Math.max(0, attempts.size() - 1)).map(it -> "repeated after " + it);
        MeasuredCall call = new MeasuredCall(
                attributes.getAttribute(SdkExecutionAttribute.OPERATION_NAME)
                        + (isDryRun(request) ? MeasuredCall.DRY_RUN : ""),
                attributes.getAttribute(AwsExecutionAttribute.AWS_REGION).id(),
                page(request),
                Duration.ofNanos(attributes.getAttribute(BEGAN)).toMillis(),
                Duration.ofNanos(System.nanoTime() - attributes.getAttribute(BEGAN))
                        .toMillis(),
                request.overrideConfiguration()
                        .flatMap(it -> it.apiCallTimeout())
                        .orElse(Duration.ZERO)
                        .toMillis(),
                Stream.concat(repeated, unexpected).distinct().toList());
        // unlike a channel, this stream also writes for a thread that a timeout has interrupted
        try (FileOutputStream out = new FileOutputStream(file.toFile(), true)) {
            out.write(call.line().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private int page(SdkRequest request) {
        return request.getValueForField(TOKEN, String.class)
                .map(token -> pageOfToken.getOrDefault(token, 1))
                .orElse(1);
    }

    private static boolean isDryRun(SdkRequest request) {
        return request.getValueForField("DryRun", Boolean.class).orElse(false);
    }

    /** The values in an answer that the enums of the SDK lack. It has two getters for each: {@code state} and {@code stateAsString}. */
    static Stream<String> unknownValues(@Nullable Object part) {
        if (part instanceof List<?> list) {
            return list.stream().flatMap(CallRecorder::unknownValues);
        }
        if (!(part instanceof SdkPojo pojo)) {
            return Stream.empty();
        }
        return Stream.concat(
                Stream.of(pojo.getClass().getMethods())
                        .map(Method::getName)
                        .filter(name -> name.endsWith(RAW))
                        .map(name -> name.substring(0, name.length() - RAW.length()))
                        .filter(name -> get(pojo, name) instanceof Enum<?> value
                                && value.name().equals("UNKNOWN_TO_SDK_VERSION"))
                        .map(name -> pojo.getClass().getSimpleName() + "." + name + " = " + get(pojo, name + RAW))
                        .filter(value -> !value.equals(DOCUMENTED)),
                pojo.sdkFields().stream().flatMap(field -> unknownValues(field.getValueOrDefault(pojo))));
    }

    private static @Nullable Object get(SdkPojo pojo, String getter) {
        try {
            return pojo.getClass().getMethod(getter).invoke(pojo);
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot call " + getter + " of " + pojo.getClass(), e);
        }
    }
}
