package io.genericark.shell.command.cluster;

import static io.genericark.shell.pacemaker.Cibs.cib;
import static io.genericark.shell.pacemaker.Cibs.colocation;
import static io.genericark.shell.pacemaker.Cibs.group;
import static io.genericark.shell.pacemaker.Cibs.location;
import static io.genericark.shell.pacemaker.Cibs.resourceSet;
import static io.genericark.shell.pacemaker.Cibs.rule;
import static io.genericark.shell.pacemaker.Cibs.units;
import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.shell.dryrun.DryRun;
import io.genericark.shell.pacemaker.Cibs;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Our scheduler places an imported definition where Pacemaker's places the CIB: with all nodes up, with each node down, and after that node
 * has returned. Held hierarchies are started, too.
 */
@Tag("ci")
class ImportPlacementTest {
    private static final String UNFENCED = "stonith-enabled=false";
    private static final int SEEDS = 40;

    /** Where the resources are, by tag, at one moment. */
    private record Moment(String name, Map<String, String> ours, Map<String, String> theirs) {
        boolean isReturn() {
            return name.endsWith("is back");
        }
    }

    @TempDir
    private Path directory;

    @BeforeEach
    void requirePacemaker() {
        requireProgram("crm_simulate", "pacemaker-cli-utils");
    }

    static Stream<Arguments> scores() {
        var four = group("g", units(100, "p", "q", "r", "s"));
        var two = units(10, "p", "q");
        var together = colocation("q", "p", "INFINITY");
        return Stream.of(
                arguments("a group's score counts once", cib(2, UNFENCED, four, location("g", "node-b", 200))),
                arguments("a score beats stickiness", cib(2, UNFENCED, four, location("g", "node-b", 401))),
                arguments("a tie with stickiness", cib(2, UNFENCED, four, location("g", "node-b", 400))),
                arguments("a negative score bans", cib(2, UNFENCED, four, location("g", "node-a", -50))),
                arguments(
                        "a dependent lifts a negative score",
                        cib(2, UNFENCED, two, together + location("p", "node-b", -50) + location("q", "node-b", 90))),
                arguments(
                        "a group's dependent lifts its last member",
                        cib(
                                2,
                                UNFENCED,
                                four + units(0, "t"),
                                colocation("t", "g", "INFINITY")
                                        + location("s", "node-b", -50)
                                        + location("t", "node-b", 90))),
                arguments(
                        "an opt-in cluster",
                        cib(
                                3,
                                UNFENCED + " symmetric-cluster=false",
                                four,
                                location("g", "node-c", 10) + location("g", "node-b", 0))),
                arguments(
                        "a rule about names",
                        cib(
                                2,
                                UNFENCED,
                                four,
                                rule("g", "-INFINITY", "attribute='#uname' operation='ne' value='NODE-B'"))),
                arguments(
                        "a rule about an attribute",
                        cib(2, UNFENCED, four, rule("g", "500", "attribute='rack' operation='lt' value='10'"))),
                arguments(
                        "a pattern",
                        cib(2, UNFENCED, two, "<rsc_location id='l' rsc-pattern='!^q' node='node-a' score='-1'/>")),
                arguments(
                        "a location of a set",
                        cib(
                                2,
                                UNFENCED,
                                two,
                                "<rsc_location id='l' node='node-b' score='50'>" + resourceSet("t", "", "p", "q")
                                        + "</rsc_location>")),
                arguments(
                        "a set with a score of its own",
                        cib(
                                2,
                                UNFENCED,
                                two,
                                "<rsc_location id='l' node='node-a' score='50'>"
                                        + resourceSet("t", "score='-INFINITY'", "p", "q") + "</rsc_location>")),
                arguments(
                        "what starts before a stopped resource, but must be with it, stays stopped",
                        cib(
                                2,
                                UNFENCED,
                                two
                                        + units(0, "r")
                                                .replace(
                                                        "resource-stickiness' value='0", "target-role' value='Stopped"),
                                colocation("q", "r", "INFINITY") + "<rsc_order id='o' first='q' then='r'/>")),
                arguments(
                        "a node in standby is drained",
                        cib(2, UNFENCED, four, location("g", "node-b", 200))
                                .replace("name='rack' value='2'", "name='standby' value='on'")),
                arguments(
                        "exclusive locations leave out the other nodes",
                        cib(
                                3,
                                UNFENCED,
                                four,
                                (location("g", "node-c", 10) + location("g", "node-b", 0))
                                        .replace("/>", " resource-discovery='exclusive'/>"))),
                arguments(
                        "a node with a negative score",
                        cib(2, UNFENCED, four, "").replace("uname='node-a'", "uname='node-a' score='-1'")),
                arguments("independent services spread", cib(2, UNFENCED, units(10, "p", "q", "r"), "")),
                arguments(
                        "a set that stays apart",
                        cib(
                                3,
                                UNFENCED,
                                units(0, "p", "q", "r"),
                                "<rsc_colocation id='c' score='-INFINITY'>" + resourceSet("t", "", "p", "q")
                                        + "</rsc_colocation>" + location("r", "node-c", 5)
                                        + location("p", "node-a", 900) + location("p", "node-b", 600)
                                        + location("q", "node-b", 30) + location("q", "node-c", 20)
                                        + location("r", "node-a", 1))),
                arguments(
                        "a primary leaves its dependent the preferred node",
                        cib(
                                2,
                                UNFENCED,
                                units(0, "p", "q"),
                                colocation("q", "p", "-INFINITY") + location("q", "node-a", 100))));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("scores")
    void scoresAreReadAsPacemakerReadsThem(String name, String cib) throws Exception {
        assertThat(moments(cib))
                .as(name)
                .allSatisfy(
                        moment -> assertThat(moment.ours()).as(moment.name()).isEqualTo(moment.theirs()));
    }

    /** Only SAP's enqueue replication server does not always leave when a node returns; a step says so. */
    @ParameterizedTest
    @MethodSource("io.genericark.shell.pacemaker.Cibs#layouts")
    void aUsualLayoutIsPlacedAsPacemakerPlacesIt(String name) throws Exception {
        for (var moment : moments(Cibs.layout(name))) {
            var ours = new TreeMap<>(moment.ours());
            var theirs = new TreeMap<>(moment.theirs());
            ours.keySet().removeIf(tag -> tag.endsWith("vip-address"));
            if (name.equals("postgresql-replicated")) {
                assertThat(theirs.remove("pg"))
                        .as("the primary, which is incomplete here")
                        .isEqualTo(ours.get("vip"));
            }
            if (name.equals("sap-ascs") && moment.isReturn()) {
                Stream.of(ours, theirs).forEach(places -> places.keySet().removeIf(tag -> tag.startsWith("ers")));
            }
            assertThat(ours).as(moment.name()).isNotEmpty().isEqualTo(theirs);
        }
    }

    /** Pacemaker can run a part of a hierarchy, and then stays with that part. So only its runs without such a moment are compared. */
    @Test
    @Tag("long")
    void randomScoresOfOneHierarchyGiveTheSameNodes() throws Exception {
        var compared = 0;
        for (var seed = 0; seed < SEEDS; seed++) {
            var cib = random(new Random(seed));
            var translation = Cibs.translate(cib);
            var moments = moments(cib);
            if (moments.stream().anyMatch(moment -> moment.theirs().size() % 4 != 0)
                    || !translation.held().isEmpty()) {
                continue;
            }
            compared++;
            var isSwitchbackExact = translation.remarks().stream()
                    .noneMatch(remark -> remark.text().startsWith("switchback"));
            for (var moment : moments) {
                if (isSwitchbackExact || !moment.isReturn()) {
                    assertThat(moment.ours()).as("%s:%n%s", moment.name(), cib).isEqualTo(moment.theirs());
                }
            }
        }
        assertThat(compared).isGreaterThan(SEEDS / 2);
    }

    /**
     * Leaves out where Pacemaker 2.1.5 does not simply add: it passes on the score of what is placed with a group not at all, and with its
     * last member twice. And on the last node, only a direct dependent can lift a negative score.
     */
    private static String random(Random random) {
        var stickiness = random.nextInt(4) * 40;
        var constraints = new StringBuilder(colocation("g", "p", "INFINITY"))
                .append(colocation("s", random.nextBoolean() ? "q" : "p", "INFINITY"));
        for (var node : List.of("node-a", "node-b", "node-c")) {
            constraints.append(location("p", node, random.nextInt(5) == 0 ? -5_000 : random.nextInt(700)));
            for (var resource : List.of("g", "r", "s")) {
                if (random.nextInt(3) == 0) {
                    constraints.append(location(resource, node, random.nextInt(400)));
                }
            }
        }
        return cib(
                3,
                UNFENCED,
                units(stickiness, "p", "s") + group("g", units(stickiness, "q", "r")),
                constraints.toString());
    }

    private List<Moment> moments(String cib) throws Exception {
        var nodes = new SimulatedPacemaker(cib, directory).nodes();
        var translation = Cibs.translate(cib);
        var commands = new ArrayList<>(translation.commands());
        translation.held().forEach(held -> commands.addAll(held.commands()));
        var applied = ImportedCluster.applied(commands, nodes);
        var moments = new ArrayList<Moment>();
        for (var name : nodes) {
            var node = new NodeId(name);
            var ours = new DryRun(applied, 0);
            var theirs = new SimulatedPacemaker(cib, directory);
            moments.add(new Moment("all are up", places(ours, cib), theirs.settle()));
            ours.submit(new Command.BeginLeave(node, 1)).carryOut().submit(new Command.Leave(node, 1));
            theirs.stop(name);
            moments.add(new Moment(name + " is down", places(ours, cib), theirs.settle()));
            ours.submit(new Command.Join(node, 2));
            theirs.start(name);
            moments.add(new Moment(name + " is back", places(ours, cib), theirs.settle()));
        }
        return moments;
    }

    /** Pacemaker places only the members of a group. */
    private static Map<String, String> places(DryRun cluster, String cib) {
        var places = ImportedCluster.places(cluster);
        places.keySet().removeIf(tag -> cib.replace('"', '\'').contains("<group id='" + tag + "'"));
        return places;
    }
}
