package io.genericark.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply.Failure;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StatusRequestsTest {
    private static final AdminRequest.Status STATUS = new AdminRequest.Status(80, "ANSI", "LINES", "JAPANESE");
    private static final AdminReply.Rendered TEXT = new AdminReply.Rendered("\u001b[1m\"稼働\"\n", 3);

    @Test
    void theClientUsesTheSameLinesAsTheNode() {
        assertThat(AdminJson.request(StatusJson.line(STATUS))).isEqualTo(STATUS);
        assertThat(StatusJson.reply(AdminJson.line(TEXT))).contains(TEXT);
    }

    @Test
    void theRefusalOfAnEarlierVersionIsNoStatus() {
        var refusal = new AdminReply.Failed(Failure.BAD_REQUEST, "unknown AdminRequest 'status'");

        assertThat(StatusJson.reply(AdminJson.line(refusal))).isEmpty();
    }

    @Test
    void aRendererCannotChangeAnything() {
        StatusRenderer changing = (request, node) -> node.apply(new AdminRequest.FormCluster());

        assertThat(new StatusRequests(Optional.of(changing)).answer(STATUS, question -> TEXT))
                .hasFieldOrPropertyWithValue("failure", Failure.NOT_PERMITTED);
    }

    @Test
    void anInterruptOfTheRendererDoesNotReachTheNode() {
        StatusRenderer interrupted = (request, node) -> {
            Thread.currentThread().interrupt();
            return node.apply(new AdminRequest.GetSnapshot());
        };

        var reply = new StatusRequests(Optional.of(interrupted))
                .answer(STATUS, question -> new AdminReply.Rendered("interrupted: " + Thread.interrupted(), 0));

        assertThat(Thread.interrupted()).isTrue();
        assertThat(reply).isEqualTo(new AdminReply.Rendered("interrupted: false", 0));
    }

    @Test
    void withoutARendererTheRequestFails() {
        assertThat(new StatusRequests(Optional.empty()).answer(STATUS, question -> TEXT))
                .hasFieldOrPropertyWithValue("failure", Failure.UNAVAILABLE);
    }
}
