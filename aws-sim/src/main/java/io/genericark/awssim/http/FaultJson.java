package io.genericark.awssim.http;

import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.faults.Fault.Scope;
import io.genericark.awssim.faults.FaultEffect;
import io.genericark.awssim.faults.FaultEffect.When;
import io.genericark.awssim.faults.Faults.FaultId;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** A fault as JSON. Defaults: any region, action and caller; always; until cleared. Unknown fields are rejected. */
record FaultJson(
        @Nullable Integer id,
        @Nullable String region,
        @Nullable String action,
        @Nullable String caller,
        String effect,
        @Nullable Double probability,
        @Nullable Integer times,
        @Nullable String code,
        @Nullable Integer status,
        @Nullable Long millis,
        @Nullable String attachment,
        @Nullable String resource) {
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.ACCEPT_SINGLE_VALUE_AS_ARRAY)
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    FaultJson {
        Objects.requireNonNull(effect, "a fault needs an effect");
    }

    /** Reads one fault or a list of them. */
    static List<Fault> read(String json) {
        return List.of(JSON.readValue(json, FaultJson[].class)).stream()
                .map(FaultJson::toFault)
                .toList();
    }

    static FaultJson of(FaultId id, Fault fault) {
        Scope scope = fault.scope();
        Integer times = fault.isUnlimited() ? null : fault.times();
        FaultEffect effect = fault.effect();
        FaultEffect.@Nullable ErrorAnswer error = effect instanceof FaultEffect.ErrorAnswer e ? e : null;
        return new FaultJson(
                id.value(),
                scope.region(),
                scope.action(),
                scope.caller(),
                nameOf(effect),
                fault.probability(),
                times,
                error == null ? null : error.code(),
                error == null ? null : error.status(),
                millisOf(effect),
                effect instanceof FaultEffect.Cut cut ? cut.attachment() : null,
                fault.resource());
    }

    private static @Nullable Long millisOf(FaultEffect effect) {
        return switch (effect) {
            case FaultEffect.Latency latency -> latency.delay().toMillis();
            case FaultEffect.Late late -> late.delay().toMillis();
            case FaultEffect.Doubled doubled -> doubled.delay().toMillis();
            case FaultEffect.SlowRoutes slow -> slow.delay().toMillis();
            case FaultEffect.Stale stale -> stale.lag().toMillis();
            case FaultEffect.SlowLists slow -> slow.perObject().toMillis();
            case FaultEffect.ShortPages pages -> null;
            case FaultEffect.ErrorAnswer error -> null;
            case FaultEffect.LostReply lost -> null;
            case FaultEffect.Refused refused -> null;
            case FaultEffect.Hang hang -> null;
            case FaultEffect.Isolated isolated -> null;
            case FaultEffect.Cut cut -> null;
        };
    }

    private Fault toFault() {
        Scope scope = new Scope(or(region, Fault.ANY), or(action, Fault.ANY), or(caller, Fault.ANY));
        Fault fault = withEffect(scope).withProbability(or(probability, 1.0)).about(or(resource, Fault.ANY));
        return times == null ? fault : fault.times(times);
    }

    private Fault withEffect(Scope scope) {
        return switch (effect) {
            case "throttle" -> scope.throttle();
            case "denied" -> scope.denied();
            case "error" -> scope.error(or(code, "InternalError"), or(status, 500));
            case "error-afterwards" -> scope.errorAfterwards(or(code, "InternalError"), or(status, 500));
            case "latency" -> scope.latency(Duration.ofMillis(or(millis, 1000L)));
            case "stale" -> scope.stale(Duration.ofMillis(or(millis, 1000L)));
            case "short-pages" -> scope.shortPages();
            case "slow-lists" -> scope.slowLists(Duration.ofMillis(or(millis, 3L)));
            case "lost-reply" -> scope.lostReply();
            case "late" -> scope.late(Duration.ofMillis(or(millis, 1000L)));
            case "doubled" -> scope.doubled(Duration.ofMillis(or(millis, 1000L)));
            case "refused" -> scope.refused();
            case "hang" -> scope.hang();
            case "isolated" -> scope.isolated();
            case "cut" ->
                scope.cut(Optional.ofNullable(attachment)
                        .orElseThrow(() -> new IllegalArgumentException("the effect cut needs an attachment")));
            case "slow-routes" -> scope.slowRoutes(Duration.ofMillis(or(millis, 1000L)));
            default ->
                throw new IllegalArgumentException("effect '" + effect + "' is unknown; use throttle, denied, error,"
                        + " error-afterwards, latency, stale, short-pages, slow-lists,"
                        + " lost-reply, late, doubled, refused, hang, isolated, cut or slow-routes");
        };
    }

    private static String nameOf(FaultEffect effect) {
        return switch (effect) {
            case FaultEffect.ErrorAnswer error -> error.when() == When.AFTER ? "error-afterwards" : "error";
            case FaultEffect.Latency latency -> "latency";
            case FaultEffect.Stale stale -> "stale";
            case FaultEffect.ShortPages pages -> "short-pages";
            case FaultEffect.SlowLists slow -> "slow-lists";
            case FaultEffect.LostReply lost -> "lost-reply";
            case FaultEffect.Late late -> "late";
            case FaultEffect.Doubled doubled -> "doubled";
            case FaultEffect.Refused refused -> "refused";
            case FaultEffect.Hang hang -> "hang";
            case FaultEffect.Isolated isolated -> "isolated";
            case FaultEffect.Cut cut -> "cut";
            case FaultEffect.SlowRoutes slow -> "slow-routes";
        };
    }

    private static <T> T or(@Nullable T value, T otherwise) {
        return Optional.ofNullable(value).orElse(otherwise);
    }
}
