package io.genericark.shell.render;

import io.genericark.core.Message;
import io.genericark.shell.view.Assumption;
import io.genericark.shell.view.AwsRecord;
import java.util.stream.Collectors;

/** The record of a drill's calls to AWS: the calls, the steps, and last the assumptions. */
public final class AwsRecordText {
    private final Page page;

    public AwsRecordText(Page page) {
        this.page = page;
    }

    public String text(AwsRecord record) {
        return line(Message.of("Calls to AWS during a drill, by ark {}", String.join(", ", record.versions())))
                + line(
                        Message.of(
                                "This record names no account or resource. Please send it with the issue template \"AWS record\"."))
                + (record.isComplete() ? "" : line(Message.of("Some calls are missing from this record.")))
                + "\n"
                + (record.calls().isEmpty() ? line(Message.of("No kit has called AWS.")) : calls(record))
                + "\n" + steps(record) + "\n" + assumptions(record);
    }

    private String calls(AwsRecord record) {
        var table = new Table("TIME", "CALL", "REGION", "DURATION", "LIMIT", "RESULT");
        for (var call : record.calls()) {
            table.row(
                    millis(Math.max(0, call.atMillis())),
                    call.action(),
                    call.region(),
                    millis(call.millis()),
                    call.limitMillis() == 0 ? "-" : millis(call.limitMillis()),
                    call.code()
                            + call.unexpected().stream()
                                    .filter(remark -> !remark.equals(call.code()))
                                    .map(remark -> ", " + remark)
                                    .collect(Collectors.joining()));
        }
        return table.text(page);
    }

    private String steps(AwsRecord record) {
        var table = new Table("TIME", "STEP", "OUTAGE", "WRITES", "UNTIL READ", "UNTIL PROBE");
        for (var step : record.steps()) {
            table.row(
                    millis(Math.max(0, step.atMillis())),
                    step.name(),
                    millis(step.outageMillis()),
                    step.writes(),
                    (step.isShown() ? "" : "> ") + millis(step.readMillis()),
                    millis(step.probeMillis()));
        }
        return table.text(page);
    }

    private String assumptions(AwsRecord record) {
        var table = new Table("RESULT", "SAMPLES", "ASSUMPTION");
        for (var each : record.assumptions()) {
            var statement = each.assumption().statement();
            table.row(
                    page.translate(
                            switch (each.verdict()) {
                                case CONFIRMED -> "confirmed";
                                case CONTRADICTED -> "contradicted";
                                case NOT_SEEN -> "not seen";
                            }),
                    each.cases(),
                    page.translate(
                            each.verdict() == Assumption.Verdict.CONTRADICTED
                                    ? Message.of("{}. Seen: {}. Next: {}", statement, each.evidence(), each.next())
                                    : statement));
        }
        return table.text(page);
    }

    private String line(Message message) {
        return page.wrapped(page.translate(message), 0);
    }

    private static String millis(long millis) {
        return millis == AwsRecord.NOT_MEASURED ? "-" : millis + " ms";
    }
}
