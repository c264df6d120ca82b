package io.genericark.shell;

import static io.genericark.shell.FakeCluster.A;
import static io.genericark.shell.FakeCluster.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.shell.session.Console;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands for a whole service: {@code web} needs {@code vip} and {@code disk}, and {@code db} runs next to them. */
class WholeServiceTest extends WithWebService {
    private final List<String> questions = new ArrayList<>();

    @BeforeEach
    void addDiskAndDatabase() {
        ok("resource create disk --kit web.sh port=81");
        ok("resource depend web disk");
        ok("resource create db --kit web.sh port=82");
        ok("resource start db");
    }

    @Test
    void aStopOfOneResourceNamesWhatKeepsRunning() {
        assertThat(ok("resource stop web --yes").err())
                .contains("still in service on node-a: disk vip")
                .contains("ark resource stop web --service");
        assertThat(wanted()).containsExactly("db", "disk", "vip");
    }

    @Test
    void oneQuestionStopsAServiceWithTwoChildren() {
        var ran = answering("y", "resource stop web --service");

        assertThat(ran.err()).contains("stops web", "stops vip", "stops disk").doesNotContain("still in service on");
        assertThat(ran.out()).isEqualTo("web is out of service\n");
        assertThat(questions).hasSize(1);
        assertThat(wanted()).containsExactly("db");
    }

    @Test
    void severalServicesStopStartAndRestartTogether() {
        ok("resource stop vip db --service --yes");
        assertThat(wanted()).isEmpty();

        assertThat(ok("resource start vip db --service").out())
                .contains("web is in service on node-a", "db is in service on node-a");

        var epoch = cluster.state().epoch();
        assertThat(answering("y", "resource restart web vip db").code()).isZero();
        assertThat(questions).hasSize(1);
        assertThat(cluster.state().epoch()).isEqualTo(epoch + 2);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop web", "restart web", "delete web --service", "prefer web node-b"})
    void aPlanOrTheAnswerNoChangesNothing(String command) {
        var before = cluster.state();

        var plan = ark("resource " + command + " --plan");

        assertThat(plan.code()).isEqualTo(10);
        assertThat(plan.out()).contains("web");
        assertThat(answering("n", "resource " + command).code()).isEqualTo(1);
        assertThat(cluster.state()).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {"stop web nix --yes", "restart web nix --yes", "delete web nix --service --yes"})
    void anUnknownTagAmongSeveralChangesNothing(String command) {
        var before = cluster.state();

        assertThat(ark("resource " + command).code()).isEqualTo(4);
        assertThat(cluster.state()).isEqualTo(before);
    }

    @Test
    void aNodeAmongTheTagsOfAStartLeadsToItsOption() {
        assertThat(ark("resource start web node-b").err()).contains("ark resource start web --on node-b");
    }

    @Test
    void theReasonIsInTheEvents() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));

        ok("resource restart db --yes --reason ticket-6");
        ok("resource stop db --yes --reason ticket-7");
        ok("resource delete db --reason ticket-8");

        assertThat(ok("history events").out()).contains("ticket-6", "ticket-7");
        assertThat(cluster.reasons).endsWith("ticket-8");
    }

    @Test
    void aLongReasonIsRefused() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));

        assertThat(ark("resource stop db --yes --reason " + "x".repeat(201)).err())
                .contains("at most 200 characters");
        assertThat(wanted()).contains("db");
    }

    @Test
    void theAdviceForADeleteRemovesTheDependencyOfARunningServiceOnlyOnACondition() {
        var refused = ark("resource delete vip --yes");

        assertThat(refused.code()).isEqualTo(5);
        assertThat(refused.err())
                .contains("ark resource stop vip", "ark resource delete vip --service")
                .contains("if web can run without vip: ark resource undepend web vip");
    }

    @Test
    void oneQuestionDeletesARunningService() {
        var ran = answering("y", "resource delete vip --service");

        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.err()).containsSubsequence("stops web", "stops disk", "no longer needs", "web deleted");
        assertThat(questions).hasSize(1);
        assertThat(cluster.state().resources().keySet()).containsExactly(new Tag("db"));
    }

    @Test
    void aServiceThatDoesNotStopKeepsItsDependencies() {
        cluster.owners = FakeCluster.Owners.NEVER;

        assertThat(ark("resource delete web --service --yes --timeout 1s").code())
                .isEqualTo(6);
        assertThat(cluster.state().dependencies()).hasSize(2);
    }

    @Test
    void severalTagsAreDeletedOnlyWhenTheyAreStopped() {
        assertThat(ark("resource delete web vip disk --yes").code()).isEqualTo(5);
        assertThat(cluster.state().dependencies()).hasSize(2);

        ok("resource stop web --service --yes");
        ok("resource delete web vip disk");

        assertThat(cluster.state().resources().keySet()).containsExactly(new Tag("db"));
    }

    @Test
    void preferOrdersTheNodesOfWholeServicesAndMovesNothing() {
        var ran = ok("resource prefer vip db node-b");

        assertThat(List.of("web", "vip", "disk", "db"))
                .allSatisfy(tag -> assertThat(priorities(tag)).isEqualTo(Map.of(B, 1, A, 2)));
        assertThat(owner()).isEqualTo("node-a");
        assertThat(ran.err()).contains("ark switchover web node-b");
        assertThat(ok("resource prefer web node-b,node-a").out()).contains("nothing to do");
    }

    @Test
    void preferSaysWhenItExtendsAService() {
        assertThat(ark("resource prefer web node-b --plan").out()).doesNotContain("extended");
        ok("resource unextend vip node-b");

        assertThat(ark("resource prefer web node-b node-a --plan").out()).contains("web is extended to node-b\n");
        assertThat(ok("resource prefer web node-b").out()).contains("web is extended to node-b");
        assertThat(priorities("vip")).containsKey(B);
    }

    @Test
    void preferRefusesAWitnessAndAnUnknownNode() {
        var before = cluster.state();

        assertThat(ark("resource prefer web node-b node-c").err()).contains("node-c is a witness");
        assertThat(ark("resource prefer web node-x node-b").err()).contains("there is no node node-x");
        assertThat(cluster.state()).isEqualTo(before);
    }

    @Test
    void aPriorityThatIsTakenLeadsToPrefer() {
        assertThat(ark("resource extend web node-b:1").err()).contains("ark resource prefer web node-b");
    }

    @ParameterizedTest
    @ValueSource(strings = {"set web interval=30s", "create shop --kit web.sh port=1 interval=30s"})
    void anUnknownParameterLeadsToThePoliciesOfThatName(String command) {
        var refused = ark("resource " + command);

        assertThat(refused.code()).isEqualTo(2);
        assertThat(refused.err()).contains("has no parameter", "check-interval", "ark help policies");
    }

    private Map<NodeId, Integer> priorities(String tag) {
        return Objects.requireNonNull(cluster.state().resources().get(new Tag(tag)))
                .priorities();
    }

    private List<String> wanted() {
        return cluster.state().resources().values().stream()
                .filter(Resource::wanted)
                .map(resource -> resource.tag().value())
                .toList();
    }

    private Ran ok(String line) {
        var ran = ark(line);
        assertThat(ran.code()).as(ran.err()).isZero();
        return ran;
    }

    private Ran answering(String answer, String line) {
        var person = Console.Person.answering(question -> {
            questions.add(question);
            return answer;
        });
        return Ran.as(person, new SteppedTime(), socket(), line.split(" "));
    }
}
