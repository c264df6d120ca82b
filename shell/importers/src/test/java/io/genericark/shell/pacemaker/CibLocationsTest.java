package io.genericark.shell.pacemaker;

import static io.genericark.shell.pacemaker.Cibs.cib;
import static io.genericark.shell.pacemaker.Cibs.units;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CibLocationsTest {
    private static Translation ban(String date) throws UnreadableConfigurationException {
        var xml = cib(2, "", units(0, "web"), """
                <rsc_location id="cli-ban-web" rsc="web"><rule id="r" score="-INFINITY">
                <expression id="e" attribute="#uname" operation="eq" value="node-a"/><date_expression id="d" %s/>
                </rule></rsc_location>""".formatted(date));
        return Cibs.translate(xml.replace(Cibs.set("instance_attributes", "b", "rack=2"), ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "operation='lt' end='2025-06-01 20:00:00 +09:00'",
                "operation='lt' end='2025-06-01 11:00:00Z'",
                "operation='lt' end='2025-05-30T11:00:00'",
                "operation='in_range' start='2024-01-01' end='2024-02-01'"
            })
    void anExpiredBanIsLeftOut(String date) throws UnreadableConfigurationException {
        var translation = ban(date);

        assertThat(translation.commands().getFirst()).contains("node-a:1,node-b:2 ");
        assertThat(translation.held()).isEmpty();
        assertThat(translation.remarks())
                .extracting(Remark::text)
                .containsExactly("location cli-ban-web, because it has expired");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "operation='lt' end='2025-06-01 22:00:00 +09:00'",
                "operation='lt' end='2025-06-01 11:00:00'",
                "operation='lt' end='2024-W01-1'",
                "operation='in_range' start='2024-01-01' end='2026-01-01'",
                "operation='gt' start='2026-01-01'"
            })
    void aBanThatMayStillChangeHoldsItsResourceAndDoesNotCount(String date) throws UnreadableConfigurationException {
        var translation = ban(date);

        assertThat(translation.held()).hasSize(1);
        assertThat(translation.remarks())
                .singleElement()
                .extracting(Remark::text)
                .asString()
                .startsWith("Make sure that web is safe without");
    }

    @Test
    void aBanThatHasBegunAndNeverEndsCounts() throws UnreadableConfigurationException {
        var translation = ban("operation='gt' start='2024-01-01'");

        assertThat(translation.commands().getFirst()).contains("--extend node-b:1 ");
        assertThat(translation.remarks())
                .singleElement()
                .extracting(Remark::text)
                .asString()
                .endsWith("counts, too");
    }

    @ParameterizedTest
    @CsvSource({"integer, 'node-a:1 '", "number, 'node-a:1,node-b:2 '"})
    void onlyAnIntegerComparisonIgnoresTheFraction(String type, String nodes) throws UnreadableConfigurationException {
        var ban = Cibs.rule("web", "-INFINITY", "attribute='rack' operation='eq' value='2.5' type='" + type + "'");

        assertThat(Cibs.translate(cib(2, "", units(0, "web"), ban)).commands().getFirst())
                .contains("--extend " + nodes);
    }

    @Test
    void aPatternWithACharacterClassBansWhatItMatches() throws UnreadableConfigurationException {
        var ban = "<rsc_location id='l' rsc-pattern='^db[[:digit:]]$' node='node-a' score='-INFINITY'/>";
        var translation = Cibs.translate(cib(2, "", units(0, "db1", "dbx"), ban));

        assertThat(translation.held()).isEmpty();
        assertThat(translation.commands().get(0)).contains("--extend node-b:1 ");
        assertThat(translation.commands().get(1)).contains("node-a:");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ' ',
            value = {
                "^[[:alpha:]_-]+$ a_-B a1",
                "^[^[:upper:][:digit:]]$ a A",
                "^[[:xdigit:]x-z]{2}$ fy fg",
                "^[]a]$ ] b",
                "^[\\w]$ w a",
                "^[a&&b]$ a c",
                "^[a[.-.]c]$ - b",
                "^(a|b)\\.\\w+$ a.x axx"
            })
    void aPatternMatchesAsInPosix(String expression, String matching, String other) {
        var pattern = PosixPattern.compile(expression).orElseThrow().asPredicate();

        assertThat(pattern).accepts(matching).rejects(other);
    }

    @ParameterizedTest
    @ValueSource(strings = {"[[:number:]]", "[[:digit:]", "[[.space.]]", "\\d", "\\<a", "(?i)a", "a*+a", "(a", "[]"})
    void aPatternThatIsInvalidOrUndefinedIsNotGuessed(String expression) {
        assertThat(PosixPattern.compile(expression)).isEmpty();
    }

    @Test
    void aRenamedNodeKeepsItsLocationsAndAnInvalidKitIsLeftOpen() throws UnreadableConfigurationException {
        var resources = units(0, "web") + Cibs.primitive("odd", "class='systemd' type='a+b'", "");
        var translation = Cibs.translate(
                cib(2, "", resources, Cibs.location("web", "node-b", 5)).replace("node-b", "_db+2"));

        assertThat(translation.commands().getFirst()).contains("--extend db-2:1,node-a:2");
        assertThat(translation.incomplete().getFirst()).startsWith("resource create odd --kit ...");
        assertThat(translation.steps().getFirst().text()).startsWith("Install the node _db+2 under the name db-2");
    }
}
