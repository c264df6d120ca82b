package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Probe;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProbePolicyCommandTest extends WithWebService {

    @BeforeEach
    void finishUpgrade() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
    }

    private Ran set(String value) {
        return Ran.ark(socket(), "resource", "set", "web", "--policy", "probe=" + value);
    }

    private Probe stored() {
        return Objects.requireNonNull(cluster.state().resources().get(WEB))
                .policy()
                .probe();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            https://[::1]:8443/up?a=1&b=2,3#x | HTTP    | https://[::1]:8443/up?a=1&b=2,3#x
            localhost:6379                    | TCP     | localhost:6379
            tcp://command:80                  | TCP     | command:80
            command:test "$(a 'b,c')" = d; e  | COMMAND | test "$(a 'b,c')" = d; e
            """)
    void aProbeIsShownAndSurvivesAnExport(String value, Probe.Kind kind, String target, @TempDir Path directory)
            throws IOException {
        assertThat(set(value).code()).isZero();
        assertThat(ark("resource show web").out()).contains(value);
        var file = Files.writeString(
                directory.resolve("cluster.ark"), ark("cluster export").out());

        ark("resource unset web probe");
        assertThat(stored()).isEqualTo(Probe.NONE);

        var applied = ark("cluster apply " + file + " --yes");
        assertThat(stored()).as(applied.err()).isEqualTo(new Probe(kind, target));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "http://ark:hunter2@localhost/",
                "ftp://localhost/",
                "80",
                "localhost",
                "localhost:65536",
                "command: ",
                "command:a\nb"
            })
    void aWrongProbeIsRefusedAndNotRepeated(String value) {
        var refused = set(value);

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).doesNotContain("hunter2");
        assertThat(stored()).isEqualTo(Probe.NONE);
    }

    @Test
    void onlyAPolicyWithAProbeNeedsAFinishedUpgrade() {
        var probed = Policy.DEFAULT.withProbe(new Probe(Probe.Kind.TCP, "localhost:80"));

        assertThat(FormatLevels.of(new Command.SetPolicy(WEB, probed))).isEqualTo(11);
        assertThat(FormatLevels.of(new Command.SetPolicy(WEB, Policy.DEFAULT))).isLessThan(11);
    }
}
