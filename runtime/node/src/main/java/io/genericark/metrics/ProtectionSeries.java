package io.genericark.metrics;

import io.genericark.core.protection.Protection;
import io.genericark.core.protection.Protections;
import java.util.List;

/** The verdict on each service that should run: the same on every node. */
record ProtectionSeries(Protections protections, Series series) {
    private static final String PROTECTED = "protected";
    private static final String NOT_PROTECTED = "not-protected";
    private static final String IN_PLACE = "restarts-in-place";
    private static final String UNKNOWN = "unknown";
    private static final List<String> VERDICTS = List.of(PROTECTED, NOT_PROTECTED, IN_PLACE, UNKNOWN);

    void add() {
        for (var service : protections.services().values()) {
            var name = service.name();
            series.addChoice(Metric.PROTECTION, word(service.verdict()), VERDICTS, name);
            if (service.verdict() instanceof Protection.NotProtected verdict) {
                series.add(Metric.PROTECTION_REASON, 1, name, verdict.reason().word());
            }
        }
    }

    private static String word(Protection verdict) {
        return switch (verdict) {
            case Protection.Protected _ -> PROTECTED;
            case Protection.NotProtected _ -> NOT_PROTECTED;
            case Protection.RestartsInPlace _ -> IN_PLACE;
            case Protection.Unknown _ -> UNKNOWN;
        };
    }
}
