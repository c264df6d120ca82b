package io.genericark.shell;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.audit.AuditEntry;
import io.genericark.audit.AuditEntry.Result;
import io.genericark.core.Message;
import io.genericark.logging.LogLine;
import io.genericark.timing.Delays;
import java.util.List;
import java.util.stream.LongStream;
import org.slf4j.event.Level;

/** What the nodes of {@link FakeCluster} have logged, and what they were asked for; node-c does not answer. */
final class LogSamples {
    static final String SECRET_IN_LOG = "kit-printed-8Zr";

    private static final long START = 1_000_000;

    private LogSamples() {}

    /** Two lines of each node, in answers of one line. */
    static AdminReply lines(AdminRequest.Logs asked) {
        if (asked.node().equals(FakeCluster.C)) {
            return silent(asked.node().value());
        }
        var shift = asked.node().equals(FakeCluster.A) ? 0 : 5;
        var all = LongStream.of(1, 2)
                .mapToObj(i -> new LogLine(
                        i,
                        START + 10 * i + shift,
                        i == 1 ? Level.INFO : Level.WARN,
                        "KitHosts",
                        "web: line " + i + ", password=" + SECRET_IN_LOG,
                        i == 1 ? "" : "java.io.IOException: no\n    at a.B.c(B.java:1)"))
                .filter(line -> line.number() > asked.after() && line.number() < asked.before())
                .filter(line -> line.level().toInt() >= asked.level().toInt())
                .toList();
        return new AdminReply.LogLines(all.subList(Math.max(0, all.size() - 1), all.size()), all.size() > 1, 2);
    }

    /** One line of node-a, whose number is far above those of its log. node-b does not know the request. */
    static AdminReply output(AdminRequest.DaemonOutput asked) {
        var line = new LogLine(1_000, START + 12, Level.INFO, asked.tag().value(), "listening", "");
        return asked.node().equals(FakeCluster.A)
                ? new AdminReply.LogLines(asked.after() < line.number() ? List.of(line) : List.of(), false, 1_000)
                : new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("an earlier version"));
    }

    static AdminReply audit(AdminRequest.Audit asked) {
        if (asked.node().equals(FakeCluster.C)) {
            return silent(asked.node().value());
        }
        return new AdminReply.Audited(
                asked.node().equals(FakeCluster.A)
                        ? List.of(new AuditEntry(
                                5, 1_764_003_600_000L, "node-a", "alice", "restore web on node-a", Result.DONE, ""))
                        : List.of(new AuditEntry(
                                0,
                                1_764_003_600_500L,
                                "node-b",
                                "eve",
                                "delete web",
                                Result.NOT_PERMITTED,
                                "read-only access")));
    }

    static AdminReply measurements(AdminRequest.Measurements asked) {
        if (asked.node().equals(FakeCluster.C)) {
            return silent(asked.node().value());
        }
        return new AdminReply.Measured(
                asked.node().equals(FakeCluster.A)
                        ? new Delays(7_200_000, 1_410, 1_764_003_600_000L, 12, 1_380, 410, 1)
                        : new Delays(7_200_000, 9, 1_764_003_600_000L, 8, 0, 0, 0));
    }

    private static AdminReply silent(String node) {
        return new AdminReply.Failed(
                Failure.UNAVAILABLE, Message.of("{} does not answer: {}", node, "Connection refused"));
    }
}
