package io.genericark.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import org.junit.jupiter.api.Test;

class AdminJsonTest {
    private static final AdminReply.Failed REFUSAL =
            new AdminReply.Failed(AdminReply.Failure.NOT_FOUND, Message.of("there is no node {}", "x"));

    @Test
    void untilTheUpgradeIsFinishedARefusalHasNoId() {
        var line = AdminJson.line(REFUSAL, 10);

        assertThat(line).isEqualTo("""
                {"failure":"NOT_FOUND","text":{"template":"there is no node {}","values":["x"]},\
                "format":"ark.admin/1","is":"failed"}""");
        assertThat(((AdminReply.Failed) AdminJson.reply(line)).text()).isEqualTo(REFUSAL.text());
    }

    @Test
    void aRequestWithoutAReasonIsWrittenAsEarlierVersionsDo() {
        var plain = new AdminRequest.RecoverCluster(7, "");
        var explained = new AdminRequest.RecoverCluster(7, "fire");

        assertThat(AdminJson.line(plain))
                .isEqualTo("{\"lastIndex\":7,\"format\":\"ark.admin/1\",\"is\":\"recoverCluster\"}");
        assertThat(AdminJson.request(AdminJson.line(plain))).isEqualTo(plain);
        assertThat(AdminJson.request(AdminJson.line(explained))).isEqualTo(explained);
        assertThat(AdminJson.line(new AdminRequest.Submit(new Command.ClearFailures(new Tag("web")), 1)))
                .doesNotContain("reason");
    }

    @Test
    void afterTheUpgradeARefusalHasAnId() {
        assertThat(AdminJson.line(REFUSAL, 11)).contains("\"text\":{\"id\":");
        assertThat(AdminJson.reply(AdminJson.line(REFUSAL, 11))).isEqualTo(REFUSAL);
    }
}
