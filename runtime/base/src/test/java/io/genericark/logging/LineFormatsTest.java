package io.genericark.logging;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.slf4j.event.Level;
import tools.jackson.databind.json.JsonMapper;

class LineFormatsTest {
    private static final LogLine FORGED = LogLine.of(
            1_800_000_000_123L,
            Level.WARN,
            "KitHosts",
            "web: bad\n2027-01-15T08:00:00.123Z ERROR ArkNode: forged\u001b[2J\u202e",
            "java.io.IOException: no\n2027-01-15 ERROR forged, too\n\tat a.B.c(B.java:1)\n");

    @Test
    void noTextCanForgeALine() {
        assertThat(LineFormats.text(FORGED).lines())
                .hasSize(4)
                .first()
                .asString()
                .endsWith(" WARN  KitHosts: web: bad 2027-01-15T08:00:00.123Z ERROR ArkNode: forged [2J ");
        assertThat(LineFormats.text(FORGED).lines().skip(1)).allMatch(line -> line.startsWith("    "));
        assertThat(LineFormats.text(FORGED)).doesNotContain("\u001b", "\u202e");
    }

    @Test
    void eachLineInTheJournalHasItsPriorityAndNoSecondTime() {
        assertThat(LineFormats.journal(FORGED).lines())
                .hasSize(4)
                .allMatch(line -> line.startsWith("<4>"))
                .first()
                .asString()
                .startsWith("<4>KitHosts: web: bad");
        assertThat(LineFormats.jsonInJournal(FORGED)).startsWith("<4>{\"time\":");
    }

    @Test
    void jsonIsOneObjectALineWithTheStackTraceInIt() {
        var json = LineFormats.json(FORGED);
        assertThat(json.lines()).hasSize(1);
        var object = JsonMapper.shared().readTree(json);
        assertThat(object.propertyNames()).containsExactly("time", "level", "source", "text", "trace");
        assertThat(object.get("time").asString()).isEqualTo("2027-01-15T08:00:00.123Z");
        assertThat(object.get("level").asString()).isEqualTo("warn");
        assertThat(object.get("trace").asString().lines()).hasSize(3);
    }

    @Test
    void aNameIsFoundAsAWord() {
        assertThat(LogLine.mentions("taking web out of service", "web")).isTrue();
        assertThat(LogLine.mentions("web: ready", "web")).isTrue();
        assertThat(LogLine.mentions("taking web-2 and webs out of service", "web"))
                .isFalse();
    }
}
