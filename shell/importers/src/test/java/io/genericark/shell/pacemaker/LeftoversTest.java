package io.genericark.shell.pacemaker;

import static io.genericark.shell.pacemaker.Cibs.cib;
import static io.genericark.shell.pacemaker.Cibs.location;
import static io.genericark.shell.pacemaker.Cibs.primitive;
import static io.genericark.shell.pacemaker.Cibs.rule;
import static io.genericark.shell.pacemaker.Cibs.set;
import static io.genericark.shell.pacemaker.Cibs.units;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Step;
import io.genericark.shell.migration.Translation;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Nothing is dropped unread, and what may forbid something holds its service. */
class LeftoversTest {
    private static final String SERVICES = units(0, "db", "web");

    private static List<String> started(Translation translation) {
        return translation.commands().stream()
                .filter(command -> command.startsWith("resource start"))
                .map(command -> command.split(" ", -1)[2])
                .toList();
    }

    private static String withMeta(String id, String sets) {
        return "<primitive id='" + id + "' class='ocf' provider='heartbeat' type='Dummy'>" + sets + "</primitive>";
    }

    private static String conditional(String condition, String pair) {
        return set("meta_attributes", "conditional", pair)
                .replaceFirst(">", "><rule id='r' score='0'>" + condition + "</rule>");
    }

    @ParameterizedTest
    @MethodSource("io.genericark.shell.pacemaker.Cibs#layouts")
    void anUnknownAttributeIsNoticedOnEveryElement(String name) throws Exception {
        assertThat(FutureCib.unnoticed(Cibs.layout(name))).isEmpty();
    }

    static Stream<Arguments> unknowns() {
        var web = units(0, "web");
        return Stream.of(
                arguments(
                        web + withMeta("db", set("meta_attributes", "db", "needs-license=true")),
                        "",
                        "needs-license=true of db"),
                arguments(web + withMeta("db", "<quota id='q'/>"), "", "quota q"),
                arguments(
                        web
                                + withMeta(
                                        "db",
                                        "<operations><op id='o' name='monitor' interval='9' gate='x'/></operations>"),
                        "",
                        "gate=x of o"),
                arguments(
                        SERVICES,
                        location("db", "node-a", 5).replace("/>", " only='true'/>"),
                        "only=true of db-on-node-a"),
                arguments(
                        SERVICES,
                        rule("db", "5", "attribute='#uname' operation='eq' value='node-a' negate='1'"),
                        "negate=1 of db-e"),
                arguments(SERVICES, "<rsc_quota id='q' rsc='db'/>", "rsc_quota q"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("unknowns")
    void somethingUnknownHoldsOnlyItsService(String resources, String constraints, String what) throws Exception {
        var translation = Cibs.translate(cib(2, "", resources, constraints));

        assertThat(started(translation)).containsExactly("web");
        assertThat(translation.steps())
                .extracting(Step::text)
                .containsExactly("Check " + what + ": it was not translated, and may forbid something");
    }

    @Test
    void anUnknownOptionHoldsEverythingUnlessAnAgentHasStoredIt() throws Exception {
        assertThat(started(Cibs.translate(cib(2, "start-window=night", SERVICES, ""))))
                .isEmpty();

        var stored = Cibs.translate(cib(2, "redis_REPL_INFO=node-a batch-limit=3 dc-version=2", SERVICES, ""));
        assertThat(started(stored)).containsExactly("db", "web");
        assertThat(stored.remarks())
                .extracting(Remark::text)
                .filteredOn(text -> text.startsWith("cluster option"))
                .containsExactly("cluster option redis_REPL_INFO=node-a", "cluster option batch-limit=3");
    }

    @Test
    void theParametersOfAnOperationAndItsOriginAreNamed() throws Exception {
        var monitor = "<op id='o' name='monitor' interval='1h' interval-origin='02:00'>"
                + set("instance_attributes", "o", "depth=3") + "</op>";

        assertThat(Cibs.translate(cib(2, "", withMeta("db", "<operations>" + monitor + "</operations>"), ""))
                        .remarks())
                .extracting(Remark::text)
                .contains("interval-origin=02:00 of o", "parameter depth of o");
    }

    @Test
    void aConditionalTargetRoleIsEvaluated() throws Exception {
        var retired = withMeta(
                "db",
                conditional("<date_expression id='d' operation='gt' start='2020-01-01'/>", "target-role=Stopped"));

        var translation = Cibs.translate(cib(2, "", retired + units(0, "web"), ""));

        assertThat(started(translation)).containsExactly("web");
        assertThat(translation.commands()).contains("resource stop db");
        assertThat(translation.steps()).isEmpty();
    }

    @Test
    void aConditionalDefaultAppliesToTheAgentsThatItNames() throws Exception {
        var defaults = "<rsc_defaults>"
                + conditional("<rsc_expression id='e' class='ocf' type='IPaddr2'/>", "target-role=Stopped")
                + "</rsc_defaults>";
        var resources = primitive("vip", "class='ocf' provider='heartbeat' type='IPaddr2'", "") + units(0, "web");

        assertThat(started(Cibs.translate(
                        cib(2, "", resources, "").replace("</configuration>", defaults + "</configuration>"))))
                .containsExactly("web");
    }

    @ParameterizedTest
    @CsvSource({"target-role=Stopped, 0", "is-managed=false, 0", "maintenance=true, 0", "resource-stickiness=9, 1"})
    void aConditionThatCanChangeHoldsTheServiceIfItMayForbidSomething(String pair, int starts) throws Exception {
        var nightly = conditional(
                "<date_expression id='d' operation='date_spec'><date_spec id='s' hours='0-6'/></date_expression>",
                pair);

        var translation = Cibs.translate(cib(2, "", withMeta("db", nightly), ""));

        assertThat(started(translation)).hasSize(starts);
        assertThat(translation.remarks())
                .extracting(Remark::text)
                .anyMatch(text -> text.endsWith("its condition can change while the cluster runs"));
    }

    @ParameterizedTest
    @CsvSource({"default, 1, 1", "balanced, 1, 0", "balanced, 4, 1"})
    void aResourceIsHeldIfANodeMayLackTheCapacity(String strategy, int capacity, int starts) throws Exception {
        var xml = cib(1, "placement-strategy=" + strategy, withMeta("db", set("utilization", "db", "cpu=4")), "")
                .replace("</node>", set("utilization", "node", "cpu=" + capacity) + "</node>");

        assertThat(started(Cibs.translate(xml))).hasSize(starts);
    }
}
