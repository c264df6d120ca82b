package io.genericark.config;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.ConfigFactory;
import io.genericark.config.ArkConfig.LogFormat;
import io.genericark.config.ArkConfig.LogLevel;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogReaderTest {
    private static final String LOG =
            "ark.log { level = warn, file = ark.log, format = json, max-size = 1 MiB, keep = 0 }\n";

    private final Findings findings = new Findings();

    private ArkConfig.Log read(String text) {
        var config = ConfigFactory.parseString(text);
        return LogReader.read(new Values(config, config.root(), Path.of("/etc/ark"), findings));
    }

    @Test
    void aLogIsReadWithItsLimits() {
        assertThat(read(LOG))
                .isEqualTo(new ArkConfig.Log(
                        LogLevel.WARN, Optional.of(Path.of("/etc/ark/ark.log")), LogFormat.JSON, 1 << 20, 0));
        assertThat(findings.all()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "max-size = 1 KiB | ark.log.max-size is 1024 bytes | 64 KiB or more",
                "max-size = big   | ark.log.max-size cannot be read | fix its value",
                "keep = 2.5       | ark.log.keep is 2.5 | a whole number from 0 to 1000",
                "keep = -1        | ark.log.keep is -1.0 | a whole number from 0 to 1000",
                "format = xml     | ark.log.format is 'xml' | choose one of them"
            })
    void aBadValueIsNamedWithWhatToWrite(String line, String what, String next) {
        read(LOG + "ark.log." + line);
        assertThat(findings.all()).first().satisfies(problem -> {
            assertThat(problem.diagnostic().what()).isEqualTo(what);
            assertThat(problem.diagnostic().next()).contains(next);
        });
    }
}
