package io.genericark.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.StoredText;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Not a golden scenario, because its lines are too long to read. */
class ShortenedReportsTest {
    @ParameterizedTest
    @CsvSource({"quickCheck warns, advance 1s, on a", "remove fails, remove web, web may still run on a"})
    void aNodeDoesNotRepeatAReportThatWasShortened(String fault, String command, String event) {
        var trace = new ScenarioTest.Replay().apply("""
                # promise: none

                nodes a b c
                resource web check=2s
                restore web
                up
                force fails "%2$s" on a
                kit web %1$s "%2$s"
                %3$s
                advance 20s
                ----
                """.formatted(fault, "x".repeat(5_000), command));

        assertThat(trace.lines().filter(line -> line.contains(" log  ") && line.contains(event + ": ")))
                .singleElement()
                .asString()
                .contains(StoredText.MARK);
    }
}
