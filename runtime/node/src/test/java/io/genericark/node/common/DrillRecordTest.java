package io.genericark.node.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.RecordedDrill;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DrillRecordTest {
    @TempDir
    private Path runDir;

    private static Path callsOf(DrillRecord record) {
        return Path.of(record.kitHostOption().split("=", 2)[1]);
    }

    @Test
    void aNodeThatTheDrillHasKilledContinuesItsRecord() throws IOException {
        var record = new DrillRecord(runDir);
        record.begin(7);
        Files.writeString(callsOf(record), "a call\n");
        record.add(new RecordedDrill.Gap(5_000, 300));

        var restarted = new DrillRecord(runDir);
        restarted.end();
        restarted.begin(7);

        assertThat(callsOf(restarted)).hasContent("a call");
        assertThat(restarted.read(7))
                .isEqualTo(new RecordedDrill("a call\n", List.of(new RecordedDrill.Gap(5_000, 300))));
    }

    @Test
    void theRecordStopsWithItsDrillAndLastsUntilTheNextOne() throws IOException {
        var record = new DrillRecord(runDir);
        record.begin(7);
        Files.writeString(callsOf(record), "a call\n");
        record.end();

        assertThat(callsOf(record)).doesNotExist();
        assertThat(record.read(7)).isEqualTo(new RecordedDrill("a call\n", List.of()));

        record.begin(8);

        assertThat(record.read(7)).isInstanceOf(AdminReply.Failed.class);
        assertThat(record.read(8)).isEqualTo(new RecordedDrill("", List.of()));
    }
}
