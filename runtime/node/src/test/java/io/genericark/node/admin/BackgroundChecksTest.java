package io.genericark.node.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminJson;
import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.NodeId;
import java.util.ArrayDeque;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BackgroundChecksTest {
    private static final NodeId SELF = new NodeId("a");
    private static final AdminReply RESULT = new AdminReply.Examined(List.of());

    private final ArrayDeque<Runnable> begun = new ArrayDeque<>();
    private final BackgroundChecks checks = new BackgroundChecks(SELF, begun::add);

    /** A request that has been through the wire format, as one from a peer has. */
    private static AdminRequest request(int id) {
        return AdminJson.request(AdminJson.line(new AdminRequest.ExamineOn(SELF, "id" + id, AdminRequest.Scope.ALL)));
    }

    private AdminReply ask(int id) {
        return AdminJson.reply(AdminJson.line(checks.answer(request(id), () -> RESULT)));
    }

    @Test
    void aRepeatedRequestRunsOnceAndGetsTheResultAsOftenAsItAsks() {
        assertThat(List.of(ask(1), ask(1))).containsOnly(new AdminReply.Pending());
        begun.pop().run();

        assertThat(List.of(ask(1), ask(1))).containsOnly(RESULT);
        assertThat(begun).isEmpty();
        assertThat(ask(2)).isEqualTo(new AdminReply.Pending());
    }

    @Test
    void onlyAFewRunAtOnce() {
        IntStream.range(0, BackgroundChecks.AT_ONCE).forEach(this::ask);

        assertThat(ask(-1)).isInstanceOf(AdminReply.Failed.class);
        begun.pop().run();
        assertThat(ask(-1)).isEqualTo(new AdminReply.Pending());
    }

    @Test
    void oldResultsAreForgottenAndARunningCheckIsNot() {
        ask(0);
        for (var id = 1; id <= BackgroundChecks.KEPT; id++) {
            ask(id);
            begun.removeLast().run();
        }
        begun.pop().run();

        assertThat(ask(0)).isEqualTo(RESULT);
        assertThat(ask(1)).isEqualTo(new AdminReply.Pending());
    }

    @Test
    void aCrashIsAnAnswer() {
        Supplier<AdminReply> crash = () -> {
            throw new IllegalStateException("planted");
        };
        checks.answer(request(1), crash);
        begun.pop().run();

        assertThat(checks.answer(request(1), crash)).isInstanceOf(AdminReply.Failed.class);
    }
}
