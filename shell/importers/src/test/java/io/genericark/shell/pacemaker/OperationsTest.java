package io.genericark.shell.pacemaker;

import static io.genericark.shell.pacemaker.Cibs.cib;
import static io.genericark.shell.pacemaker.Cibs.primitive;
import static io.genericark.shell.pacemaker.Cibs.set;
import static io.genericark.shell.pacemaker.Cibs.units;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.UnreadableConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Timeouts, delays and reactions come out as they behaved in Pacemaker. */
class OperationsTest {
    private static Translation translate(String parameters, String operations) throws UnreadableConfigurationException {
        var resource = primitive("shop", "class='ocf' provider='acme' type='Shop'", parameters)
                .replace("</primitive>", "<operations>" + operations + "</operations></primitive>");
        return Cibs.translate(cib(2, "", resource, ""));
    }

    private static String created(String operations) throws UnreadableConfigurationException {
        return translate("", operations).commands().getFirst();
    }

    @Test
    void aRestoreCoversTheStartTheDelayAndTheFirstMonitor() throws Exception {
        assertThat(
                        created(
                                "<op id='a' name='start' interval='0' timeout='60s'/><op id='b' name='monitor' interval='10s' timeout='15s' start-delay='30s'/>"))
                .contains(
                        "--param start-delay=30s",
                        "check-timeout=15s",
                        "restore-timeout=105s",
                        "remove-timeout=20s",
                        "recover-timeout=125s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<op id='a' name='monitor' interval='0' enabled='false'/>",
                "<op id='a' name='monitor' interval='10' enabled='false'/>"
            })
    void aResourceWithoutAMonitorIsNeverRecovered(String operations) throws Exception {
        assertThat(created(operations)).contains("check-interval=366d", "failures=1000000", "unanswered=0");
        assertThat(translate("", operations).remarks())
                .extracting(Remark::text)
                .anyMatch(text -> text.startsWith("shop has no monitor"));
    }

    @ParameterizedTest
    @CsvSource({
        "block, failures=1000000",
        "ignore, failures=1000000",
        "fence, local-recovery=off",
        "standby, local-recovery=off"
    })
    void aReactionToAFailedMonitorBecomesTheNearestPolicyAndIsNamed(String reaction, String policy) throws Exception {
        var translation = translate("", "<op id='a' name='monitor' interval='10s' on-fail='" + reaction + "'/>");

        assertThat(translation.commands().getFirst()).contains("check-interval=10s", policy);
        assertThat(translation.held()).isEmpty();
        assertThat(translation.remarks())
                .extracting(Remark::text)
                .anyMatch(text -> text.startsWith("on-fail=" + reaction));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"name='monitor' interval='10s' on-fail='stop'", "name='start' interval='0' on-fail='block'"})
    void aResourceThatMustStayDownAfterAFailureIsHeld(String operation) throws Exception {
        assertThat(translate("", "<op id='a' " + operation + "/>").held()).hasSize(1);
    }

    @Test
    void aDefaultAppliesToTheOperationsThatItNames() throws Exception {
        var defaults = set("meta_attributes", "d", "timeout=90s")
                .replaceFirst(">", "><rule id='r' score='0'><op_expression id='e' name='stop'/></rule>");
        var xml = cib(2, "", units(0, "web"), "")
                .replace("</configuration>", "<op_defaults>" + defaults + "</op_defaults></configuration>");

        assertThat(Cibs.translate(xml).commands().getFirst()).contains("remove-timeout=90s", "restore-timeout=40s");
    }

    @Test
    void anAgentGetsItsParametersButNotThoseOfPacemaker() throws Exception {
        var translation = translate("netmask=24 1=disk target_role=started allow-migrate=true", "");

        assertThat(translation.commands().getFirst())
                .contains("--param netmask=24", "--param OCF_RESKEY_1=disk")
                .doesNotContain("target_role", "migrate");
        assertThat(translation.remarks())
                .extracting(Remark::text)
                .contains("parameter target_role of shop", "parameter allow-migrate of shop");
        assertThat(translation.held()).isEmpty();
    }

    /** pcs copies them from the agent's meta-data into every resource. */
    @ParameterizedTest
    @ValueSource(strings = {"migrate_to", "migrate_from", "reload", "reload-agent", "methods"})
    void theTimeoutOfAnOperationThatNeverRunsHereIsNoDifference(String name) throws Exception {
        var operations = "<op id='a' name='monitor' interval='10s'/><op id='b' name='" + name
                + "' interval='0s' timeout='20s'/>";

        assertThat(translate("", operations).remarks())
                .extracting(Remark::text)
                .noneMatch(text -> text.contains(name) || text.contains("timeout"));
        assertThat(translate("", operations.replace("'0s'", "'1h'")).remarks())
                .extracting(Remark::text)
                .contains("operation " + name + " of shop");
    }
}
