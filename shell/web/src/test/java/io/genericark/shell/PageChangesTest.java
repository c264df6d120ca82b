package io.genericark.shell;

import static io.genericark.shell.FakeCluster.A;
import static io.genericark.shell.FakeCluster.B;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.admin.Permission;
import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.StopRequest;
import io.genericark.core.resource.Resource;
import io.genericark.messages.Language;
import io.genericark.shell.command.page.PageCommands;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.ui.Change;
import io.genericark.shell.ui.Change.Position;
import io.genericark.shell.ui.Change.Scope;
import io.genericark.shell.ui.Commands;
import io.genericark.shell.ui.Form;
import io.genericark.shell.ui.UnfinishedChange;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** The changes of the page: their commands, their plans, and what they do to the cluster. */
@org.junit.jupiter.api.Tag("ci")
class PageChangesTest extends WithWebService {
    private static final Tag SHOP = new Tag("shop");

    private final Commands commands = new PageCommands();

    private Commands.Asker asker() {
        return new Commands.Asker(new NodeAccess(socket(), Time.SYSTEM), Permission.CHANGE, Language.ENGLISH);
    }

    private Commands.Plan carryOut(Change change) {
        var before = cluster.state();
        var plan = commands.plan(asker(), change);
        assertThat(cluster.state()).as("after the plan").isEqualTo(before);
        commands.apply(asker(), change, plan.id());
        return plan;
    }

    private Resource resource(Tag tag) {
        return Objects.requireNonNull(cluster.state().resources().get(tag));
    }

    private static Change shop(Map<String, String> parameters, Map<NodeId, Integer> priorities) {
        return new Change.Create(
                SHOP,
                "web.sh",
                new TreeMap<>(parameters),
                new TreeMap<>(Map.of("failures", "3")),
                new TreeMap<>(priorities),
                List.of(VIP),
                true);
    }

    private static List<String> steps(Commands.Plan plan) {
        return plan.steps().stream().map(step -> step.text().text()).toList();
    }

    @Test
    void aResourceIsCreatedWithWhatItNeedsAndStarted() {
        var text = "it's $HOME; --help \"<b>\"";

        var plan = carryOut(shop(Map.of("port", "81", "node-b/greeting", text), Map.of(B, 1, A, 5)));

        assertThat(plan.commands())
                .containsExactly(
                        "ark resource create shop $'node-b/greeting=it\\'s $HOME; --help \"<b>\"' port=81 --kit web.sh"
                                + " --extend node-b:1,node-a:5 --policy failures=3",
                        "ark resource depend shop vip",
                        "ark resource start shop");
        assertThat(steps(plan))
                .containsSubsequence("shop created with kit web.sh", "shop now needs vip", "node-a starts shop");
        assertThat(resource(SHOP).parametersOn(B)).containsEntry("greeting", text);
        assertThat(cluster.state().statusOf(SHOP, A).state().inService()).isTrue();
    }

    @Test
    void aChangeIsRefusedAsAWholeIfAnyOfItsCommandsWouldBe() {
        assertThatThrownBy(() -> carryOut(shop(Map.of("port", "eighty"), Map.of(A, 1))))
                .hasMessageStartingWith("kit web.sh, ");
        assertThatThrownBy(() -> carryOut(shop(Map.of("port", "81"), Map.of(B, 1))))
                .hasMessageStartingWith("shop is not extended to node-a");
        assertThatThrownBy(() -> carryOut(new Change.Extend(WEB, new TreeMap<>(Map.of(A, 1, B, 1)))))
                .hasMessageContaining("a priority of its own");

        assertThat(cluster.state().resources()).containsOnlyKeys(WEB, VIP);
    }

    @Test
    void aChangeThatBreaksOffNamesTheCommandsThatAreLeft() {
        cluster.acceptOnly(2);

        assertThatThrownBy(() -> carryOut(shop(Map.of("port", "81"), Map.of(A, 1, B, 2))))
                .isInstanceOf(UnfinishedChange.class)
                .hasMessageStartingWith("NO QUORUM")
                .hasMessageEndingWith("2 of 3 changes were made. Next: ark resource start shop");
    }

    @Test
    void thePlansOfAGroupShowItsMembers() {
        cluster.submit(
                new Command.CreateResource(Resource.of(SHOP, "group", "shop", new TreeMap<>(Map.of("members", "web")))
                        .withPriorities(resource(WEB).priorities())));
        cluster.submit(new Command.Depend(SHOP, WEB));
        ark("resource start shop");

        assertThat(steps(carryOut(new Change.ResourceMaintenance(SHOP, Change.Position.ON))))
                .anyMatch(step -> step.startsWith("web is in maintenance"));
        assertThat(steps(carryOut(new Change.Stop(SHOP, Scope.RESOURCE, ""))))
                .containsSubsequence("node-a stops shop", "node-a stops web");
        assertThat(resource(VIP).wanted()).isTrue();
    }

    @Test
    void aPlanDoesNotOutliveAChangeOfItsHierarchy() {
        var delete = new Change.Delete(WEB, Scope.HIERARCHY, "");
        var plan = commands.plan(asker(), delete);
        ark("resource set vip vip=10.99.0.11");

        assertThatThrownBy(() -> commands.apply(asker(), delete, plan.id())).hasMessageContaining("out of date");
        assertThat(owner()).isEqualTo("node-a");
    }

    @Test
    void aHierarchyIsStoppedParentsFirstBeforeItIsDeleted() {
        var plan = carryOut(new Change.Delete(WEB, Scope.HIERARCHY, ""));

        assertThat(steps(plan)).containsExactly("node-a stops web", "node-a stops vip", "web deleted", "vip deleted");
        assertThat(cluster.state().resources()).isEmpty();
    }

    @Test
    void whatADeletedResourceNeededKeepsRunning() {
        var plan = carryOut(new Change.Delete(WEB, Scope.RESOURCE, ""));

        assertThat(steps(plan)).doesNotContain("node-a stops vip");
        assertThat(cluster.state().resources()).containsOnlyKeys(VIP);
    }

    @Test
    void prioritiesAreSwappedAndNodesRemovedForTheWholeHierarchy() {
        carryOut(new Change.Extend(WEB, new TreeMap<>(Map.of(A, 2, B, 1))));
        assertThat(resource(VIP).priorities()).isEqualTo(Map.of(A, 2, B, 1));

        var plan = carryOut(new Change.Extend(WEB, new TreeMap<>(Map.of(A, 1))));

        assertThat(plan.warnings()).singleElement().asString().contains("leaves web without a standby");
        assertThat(List.of(resource(WEB), resource(VIP)))
                .allMatch(each -> each.priorities().equals(Map.of(A, 1)));
    }

    @Test
    void aNewOrderOfNodesIsOneStepAndAdvisesTheMoveOnce() {
        assertThat(ark("resource set web --policy switchback=automatic").code()).isZero();

        var plan = carryOut(new Change.Prefer(WEB, B));

        assertThat(steps(plan)).containsExactly("web prefers its nodes in this order: node-b node-a");
        assertThat(plan.warnings()).singleElement().asString().contains("ark switchover web node-b");
        assertThat(steps(carryOut(new Change.Prefer(WEB, B)))).isEmpty();
    }

    @Test
    void aChangeOfNodesIsToldForTheWholeService() {
        assertThat(steps(carryOut(new Change.Extend(WEB, new TreeMap<>(Map.of(A, 1))))))
                .containsExactly("web can no longer run on node-b");
        assertThat(steps(carryOut(new Change.Extend(WEB, new TreeMap<>(Map.of(A, 2, B, 1))))))
                .containsExactly("web is extended to node-b", "web prefers its nodes in this order: node-b node-a");
    }

    @Test
    void aPlanNamesTheNeighbourThatItDeletes() {
        carryOut(shop(Map.of("port", "81"), Map.of(A, 1, B, 2)));

        assertThat(carryOut(new Change.Delete(SHOP, Scope.HIERARCHY, "")).warnings())
                .containsExactly("warning: this also deletes web, which is running");
    }

    @Test
    void aMoveShowsOnlyWhatStopsAndStarts() {
        assertThat(steps(carryOut(new Change.Move(WEB, B))))
                .containsExactly("node-a stops web", "node-a stops vip", "node-b starts vip", "node-b starts web");
    }

    @Test
    void aPlanSaysWhenItEndsTheProtection() {
        var plan = carryOut(new Change.NodeMaintenance(A, Change.Position.ON));

        assertThat(plan.warnings())
                .singleElement()
                .asString()
                .startsWith("warning: this ends the protection of web: it is not checked");
    }

    @Test
    void anEditSetsUnsetsAndRestarts() {
        ark("resource set web greeting=hi");

        var plan = carryOut(new Change.Edit(
                WEB,
                new TreeMap<>(Map.of("port", "81")),
                List.of("greeting"),
                new TreeMap<>(Map.of("failover", "ask")),
                List.of(),
                List.of(VIP),
                true));

        assertThat(steps(plan)).containsSubsequence("web no longer needs vip", "node-a stops web", "node-a starts web");
        var form = commands.form(asker().node(), WEB);
        assertThat(form.values()).isEqualTo(Map.of("port", "81"));
        assertThat(form.policyValues()).containsEntry("failover", "ask");
    }

    @Test
    void servicesAreStoppedStartedOnANodeAndMovedOffIt() {
        carryOut(new Change.Stop(WEB, Scope.HIERARCHY, ""));
        assertThat(resource(VIP).wanted()).isFalse();

        carryOut(new Change.Start(WEB, Scope.HIERARCHY, Optional.of(B)));
        assertThat(owner()).isEqualTo("node-b");

        assertThat(steps(carryOut(new Change.Drain(B, Position.ON)))).contains("node-a starts web");
        assertThat(owner()).isEqualTo("node-a");
    }

    @Test
    void aWholeServiceTakesOneCommandWithTheReasonAsTyped() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));

        assertThat(carryOut(new Change.Prefer(WEB, B)).commands())
                .containsExactly("ark resource prefer web node-b --yes");
        assertThat(resource(VIP).priorities()).containsEntry(B, 1);

        assertThat(carryOut(new Change.Stop(WEB, Scope.HIERARCHY, "--plan; {} it's late"))
                        .commands())
                .hasSize(1);
        assertThat(cluster.state().policies().stops().values())
                .extracting(StopRequest::reason)
                .containsExactly("--plan; {} it's late", "--plan; {} it's late");

        assertThat(carryOut(new Change.Delete(WEB, Scope.HIERARCHY, "")).commands())
                .containsExactly("ark resource delete web --yes --service");
    }

    @Test
    void aFormComesFromTheKitAndHasNoPassword() {
        cluster.submit(new Command.SetNodeParameters(WEB, B, new TreeMap<>(Map.of("password", "hunter2"))));

        var form = commands.form(asker().node(), WEB);

        assertThat(form.parameters())
                .extracting(field -> field.name() + " " + field.required() + " " + field.choices())
                .containsExactly("port true []", "greeting false [hello, hi]");
        assertThat(form.policies()).extracting(Form.Field::name).contains("check-interval", "failover");
        assertThat(form.hidden()).containsExactly("node-b/password");
        assertThat(form.toString()).doesNotContain("hunter2");
    }
}
