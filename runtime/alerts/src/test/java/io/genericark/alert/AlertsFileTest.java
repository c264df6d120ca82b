package io.genericark.alert;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.config.ConfigRefusedException;
import io.genericark.core.Severity;
import io.genericark.messages.Language;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AlertsFileTest {
    @TempDir
    private Path directory = Path.of("");

    private List<Destination> read(String text) throws IOException, ConfigRefusedException {
        return AlertsFile.read(Files.writeString(directory.resolve("alerts.conf"), text));
    }

    @Test
    void eachTypeNeedsItsAddressOnly() throws Exception {
        var found = read("""
                destinations = [
                  { type = mail, to = ["ops@example.com", "Night <night@example.com>"] }
                  { type = mail, to = "boss@example.com", severity = error, kinds = [failover, lost-quorum], language = ja }
                  { type = webhook, url = "https://chat.example.com/token", headers { X-Team = "secret:team" } }
                  { type = command, command = /usr/local/bin/page }
                  { type = sns, topic = "arn:aws:sns:eu-west-1:123456789012:alerts" }
                  { type = snmp, host = 10.0.0.9, confirmed = yes, test-interval = 24h }
                ]
                """);
        assertThat(found)
                .extracting(each -> each.name() + " " + each.address())
                .containsExactly(
                        "mail ops@example.com Night <night@example.com>",
                        "mail-2 boss@example.com",
                        "webhook chat.example.com",
                        "command /usr/local/bin/page",
                        "sns arn:aws:sns:eu-west-1:123456789012:alerts",
                        "snmp 10.0.0.9");
        assertThat(found).extracting(Destination::language).startsWith(Language.ENGLISH, Language.JAPANESE);
        assertThat(found.get(1).severity()).isEqualTo(Severity.ERROR);
        assertThat(found.get(1).kinds()).isEqualTo(Set.of(AlertKind.FAILOVER, AlertKind.LOST_QUORUM));
        assertThat(found.getLast().settings().getBoolean("confirmed")).isTrue();
        assertThat(found.getLast().testInterval()).hasDays(1);
        assertThat(read(AlertsFile.text(found))).isEqualTo(found);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ type = mail, too = x }               | unknown key too | did you mean to?",
                "{ type = mail, url = x, to = y }       | unknown key url | choose one of",
                "{ to = x }                             | a destination has no type | valid types are mail, webhook",
                "{ type = mail }                        | a destination has no to | set to",
                "{ type = mail, to = x, password = abc } | password is not the name of a secret | secret:FILE",
                "{ type = webhook, url = https://a.b/c } | not valid HOCON | must be in double quotes",
                "{ type = mail, to = x, kinds = [failovr] } | kinds is 'failovr' | failover, failure, lost-node",
                "{ type = mail, to = x, language = jp } | language is 'jp' | en, ja",
                "{ type = mail, to = x, name = 'a b' }  | cannot be the name of a destination | 1-32 letters",
                "{ type = mail, to = x, test-interval = 24 } | test-interval is | at least a minute",
                "{ type = mail, to = x, test-interval = daily } | this is no duration | such as 24h",
                "{ type = mail, to = x, unprotected-after = 30 } | at least a minute | such as 30m",
                "{ type = mail, to = x, kinds = [unprotected] } | it takes the kind unprotected | set unprotected-after",
                "{ type = snmp, host = x, enterprise = many } | enterprise cannot be read | fix its value",
                "{ type = mail, to = x, name = a }, { type = mail, to = y, name = a } | two destinations | rename",
            })
    void whatCannotBeMeantIsNamedWithItsLine(String destination, String what, String next) {
        assertThatThrownBy(() -> read("destinations = [\n" + destination.replace('\'', '"') + "\n]"))
                .isInstanceOf(ConfigRefusedException.class)
                .hasMessageContainingAll("alerts.conf:2: error: ", what, next);
    }

    /** These errors reach the status of every node, and so a support bundle. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "destinations = [{ type = webhook, url = 'https://a.b/TOKEN' }] 'x'",
                "destinations = [{ type = webhook, url 'https://a.b/TOKEN' }]",
                "destinations = [{ type = webhook, url = [] 'https://a.b/TOKEN' }]",
                "x = 'x', destinations = [{ type = webhook, url = 'https://a.b/TOKEN' }] ${x}",
                "destinations = [{ type = webhook, url = ['https://a.b/TOKEN'] }]",
                "destinations = [{ type = snmp, host = x, community = [TOKEN] }]",
                "destinations = ['https://a.b/TOKEN']",
                "destinations = 'https://a.b/TOKEN'",
            })
    void anErrorNamesItsLineAndQuotesNoSecret(String text) {
        assertThatThrownBy(() -> read(text.replace('\'', '"')))
                .isInstanceOf(ConfigRefusedException.class)
                .hasMessageContaining("alerts.conf:1: error: ")
                .hasMessageNotContaining("TOKEN");
    }

    @Test
    void aVariableThatIsNotSetIsNamed() {
        assertThatThrownBy(() -> read("destinations = [{ type = webhook, url = ${ARK_NO_SUCH_HOOK} }]"))
                .hasMessageContaining("${ARK_NO_SUCH_HOOK}");
    }

    @Test
    void aTimeWithoutProtectionIsWrittenOnlyIfItIsSetSoThatEarlierVersionsGetTheSameChecksum() throws Exception {
        var found = read("destinations = [{ type = mail, to = x }, { type = mail, to = y, unprotected-after = 30m }]");

        assertThat(found.getLast().unprotectedAfter()).hasMinutes(30);
        assertThat(read(AlertsFile.text(found))).isEqualTo(found);
        assertThat(AlertsFile.text(found.subList(0, 1))).doesNotContain("unprotected");
    }

    @Test
    void anEmptyFileIsNotMistakenForNobody() throws Exception {
        assertThatThrownBy(() -> read("")).hasMessageContaining("the file has no destinations");
        assertThat(read("destinations = []")).isEmpty();
    }

    @Test
    void aMisspelledListIsFoundToo() {
        assertThatThrownBy(() -> read("destination = []")).hasMessageContaining("did you mean destinations?");
        assertThatThrownBy(() -> read("destinations = mail")).hasMessageContaining("destinations is not a list");
    }
}
