package io.genericark.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class FormatLevelsTest {
    @Test
    void aCommandHasTheLevelOfTheNewestThingInIt() {
        assertThat(FormatLevels.of(new Command.Remove(new Tag("web")))).isEqualTo(FormatLevels.OLDEST);
        assertThat(FormatLevels.of(new Command.SetTiming(Timing.WAN))).isEqualTo(5);
        assertThat(FormatLevels.of(form(FormatLevels.OLDEST))).isEqualTo(FormatLevels.OLDEST);
        assertThat(FormatLevels.of(form(5))).isEqualTo(5);
    }

    @Test
    void aNewPropertyIsWrittenOnlyWhenItSaysSomethingNew() {
        assertThat(json(form(FormatLevels.OLDEST))).endsWith("\"epoch\":0},\"by\":\"a\",\"atMillis\":0}");
        assertThat(json(form(5))).endsWith("\"epoch\":0,\"formatLevel\":5},\"by\":\"a\",\"atMillis\":0}");
        for (var level : new int[] {FormatLevels.OLDEST, 5}) {
            assertThat(Codec.decodeSubmission(json(form(level)).getBytes(UTF_8)).command())
                    .isEqualTo(form(level));
        }
    }

    private static Command form(int level) {
        return new Command.Form("test", Timing.DEFAULT, new TreeMap<>(), 0, level);
    }

    private static String json(Command command) {
        return new String(Codec.encode(new Submission(command, "a", 0)), UTF_8);
    }
}
