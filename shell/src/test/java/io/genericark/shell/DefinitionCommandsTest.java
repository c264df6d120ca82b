package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Phase;
import io.genericark.core.resource.Dependency;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.shell.backup.Backup;
import io.genericark.shell.backup.BackupText;
import io.genericark.shell.interactive.LineRunner;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Console.Person;
import io.genericark.shell.session.Exit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@code ark cluster export}, {@code apply}, {@code backup} and {@code restore}, and what changes single resources. */
@org.junit.jupiter.api.Tag("long")
class DefinitionCommandsTest {
    private static final Tag WEB = new Tag("web");
    private static final Tag VIP = new Tag("vip");

    @TempDir
    private Path dir;

    private FakeCluster cluster;
    private FakeCluster other;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
        other = new FakeCluster(dir.resolve("other.sock"));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
        other.close();
    }

    private Ran ark(String... args) {
        return Ran.ark(dir.resolve("admin.sock"), args);
    }

    private Ran onOther(String... args) {
        return Ran.ark(dir.resolve("other.sock"), args);
    }

    private void ok(String... args) {
        assertThat(ark(args))
                .satisfies(ran -> assertThat(ran.code()).as(ran.err()).isZero());
    }

    /** A service with a VIP, in service on node-a; another one out of service. */
    private void define() {
        ok(
                "resource",
                "create",
                "web",
                "--kit",
                "web.sh",
                "--param",
                "port=80",
                "--param",
                "greeting=it's 100% \\ $HOME #1\n日本語 \"|\"",
                "--param",
                "node-b/greeting=hi",
                "--policy",
                "failures=3");
        ok("resource", "create", "vip", "--kit", "ec2-routetable", "--param", "vip=10.99.0.10");
        ok("resource", "create", "mail", "--kit", "web.sh", "--id", "m 1", "--param", "port=secret:mail-port");
        ok("resource", "depend", "web", "vip");
        ok("resource", "start", "web");
        ok("resource", "maintenance", "mail", "on");
        ok("kit", "push", "web.sh", "--to", "node-a,node-b");
    }

    private Path exported() throws IOException {
        return Files.writeString(
                dir.resolve("cluster.ark"), ark("cluster", "export").out());
    }

    // ---- export ---------------------------------------------------------------------------------------------------

    @Test
    void anExportNamesEverythingInAStableOrder() {
        define();
        assertThat(ark("cluster", "export")).isEqualTo(new Ran(0, """
                # The definition of a cluster. To bring a cluster to it: ark cluster apply FILE
                # Secrets are here by name only. Set them with ark secret set NAME: mail-port (port of mail)
                kit push web \\
                  --to node-a,node-b
                resource create mail --kit web.sh \\
                  --id 'm 1' \\
                  --extend node-a:1,node-b:2 \\
                  --param port=secret:mail-port
                resource create vip --kit ec2-routetable \\
                  --extend node-a:1,node-b:2 \\
                  --param vip=10.99.0.10
                resource create web --kit web.sh \\
                  --extend node-a:1,node-b:2 \\
                  --param $'greeting=it\\'s 100% \\\\ $HOME #1\\n日本語 "|"' \\
                  --param port=80 \\
                  --param node-b/greeting=hi \\
                  --policy failures=3
                resource depend web vip
                resource start web --no-wait
                resource stop mail
                resource maintenance mail on
                """, ""));
    }

    @Test
    void anExportHasOnlyTheChosenTimeoutsAndABackupAll() throws IOException {
        ok("resource", "create", "web", "--kit", "web.sh", "port=80", "remove-timeout=60s");
        var backup = dir.resolve("all.backup");
        ok("cluster", "backup", backup.toString());

        assertThat(ark("cluster", "export").out())
                .contains("remove-timeout=60s")
                .containsOnlyOnce("--policy");
        assertThat(Files.readString(backup)).contains("remove-timeout=60s", "restore-timeout=20s", "release=0s");
    }

    @Test
    void aNodeThatLacksAKitKeepsTheTimeoutsThatAFileLeavesOut() throws IOException {
        var slow = Policy.DEFAULT.withRestoreTimeoutMillis(777_000).withReleaseMillis(9_000);
        cluster.submit(new Command.CreateResource(Resource.of(new Tag("a"), "gone", "a", new TreeMap<>())));
        cluster.submit(new Command.CreateResource(
                Resource.of(new Tag("b"), "gone", "b", new TreeMap<>()).withPolicy(slow)));
        var file =
                Files.writeString(dir.resolve("c.ark"), "resource create a --kit gone\nresource create b --kit gone\n");

        assertThat(ark("cluster", "export").out()).contains("restore-timeout=777s");
        assertThat(ark("cluster", "apply", file.toString(), "--plan").out()).startsWith("nothing to do");
    }

    @Test
    void anAbsurdlyLongLineIsRefusedInFewWords() throws IOException {
        var file =
                Files.writeString(dir.resolve("c.ark"), "resource create web --kit web.sh" + " a=“b".repeat(1_000_000));

        var ran = ark("cluster", "apply", file.toString());

        assertThat(ran.code()).isEqualTo(Exit.USAGE.code());
        assertThat(ran.err()).contains("c.ark:1: the command is too long").hasSizeLessThan(1_000);
    }

    @Test
    void aPasswordInClearTextIsPointedOut() {
        ok("resource", "create", "a", "--kit", "ocf:heartbeat:IPaddr2");
        cluster.submit(new Command.SetParameters(new Tag("a"), new TreeMap<>(Map.of("passwd", "geheim"))));
        assertThat(ark("cluster", "export").out())
                .contains("# Stored in clear text in the cluster, and so here, too: passwd of a\n");
        assertThat(ark("cluster", "export", "-o", "json").out()).startsWith("{\"format\":\"ark.cluster-export/1\"");
    }

    @Test
    void anEmptyClusterTakesAnExportByApplyOrAsAScript() throws IOException {
        define();
        var file = exported();

        var applied = onOther("cluster", "apply", file.toString());

        assertThat(applied.code()).as(applied.err()).isZero();
        assertThat(applied.out()).isEqualTo("the cluster is now as " + file + " defines it\n");
        assertThat(onOther("cluster", "export").out()).isEqualTo(Files.readString(file));
        assertThat(other.state().placementOf(WEB).phase()).isEqualTo(Phase.PLACED);

        try (var third = new FakeCluster(dir.resolve("third.sock"))) {
            var said = new StringWriter();
            var console = Console.plain(new PrintWriter(said, true), new PrintWriter(said, true), new SteppedTime());
            var environment = Map.of("ARK_SOCKET", dir.resolve("third.sock").toString());
            var code = new LineRunner(console, environment)
                    .script(new BufferedReader(new StringReader(Files.readString(file))));
            assertThat(code).as(said.toString()).isZero();
            assertThat(third.state().resources()).isEqualTo(cluster.state().resources());
        }
    }

    // ---- apply ----------------------------------------------------------------------------------------------------

    @Test
    void aFileIsReadHoweverItWasSaved() throws IOException {
        define();
        var file = exported();
        var text = Files.readString(file);
        for (var charset : new Charset[] {StandardCharsets.UTF_8, StandardCharsets.UTF_16LE}) {
            Files.write(file, ("\uFEFF" + text.replace("\n", "\r\n")).getBytes(charset));
            assertThat(ark("cluster", "apply", file.toString(), "--plan"))
                    .isEqualTo(new Ran(0, "nothing to do: the cluster is as " + file + " defines it\n", ""));
        }
        Files.write(file, text.getBytes(Charset.forName("windows-31j")));
        assertThat(ark("cluster", "apply", file.toString(), "--plan").err())
                .contains("this is not UTF-8", "save it as UTF-8");
    }

    @Test
    void aPlanShowsTheChangesAndMakesNone() throws IOException {
        define();
        var file = exported();
        Files.writeString(
                file,
                Files.readString(file).replace("port=80", "port=81")
                        + "resource create new --kit web.sh --param port=1\n");
        ok("resource", "create", "more", "--kit", "web.sh", "--param", "port=2");
        var before = cluster.state();

        var ran = ark("cluster", "apply", file.toString(), "--plan");

        assertThat(ran.code()).isEqualTo(Exit.HAS_CHANGES.code());
        assertThat(ran.out()).isEqualTo("""
                CHANGE  WHAT  DETAILS
                create  new   kit web.sh on node-a node-b; port=1 restore-timeout=20s remove-timeout=5s check-timeout=2s recover-timeout=20s
                change  web   port: 80 -> 81

                Not in %s, and kept; --delete deletes it:
                  more: resource with kit web.sh
                """.formatted(file));
        assertThat(cluster.state()).isEqualTo(before);
        assertThat(ark("cluster", "apply", file.toString(), "--plan", "-o", "json")
                        .out())
                .startsWith("{\"format\":\"ark.cluster-plan/1\"")
                .contains("{\"kind\":\"CHANGE\",\"subject\":\"web\",\"text\":\"port: 80 -> 81\"}");
    }

    @Test
    void newParametersWaitForTheNextRestoreUnlessAskedOtherwise() throws IOException {
        define();
        var file = exported();
        Files.writeString(file, Files.readString(file).replace("port=80", "port=81"));

        var ran = ark("cluster", "apply", file.toString());
        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ran.err()).contains("web will run with earlier parameters until the next restore");
        assertThat(cluster.state().placementOf(WEB).epoch()).isEqualTo(1);

        assertThat(ark("cluster", "apply", file.toString(), "--now").err())
                .contains("restart  web", "node-a stops web", "pass --yes");
        ok("cluster", "apply", file.toString(), "--now", "--yes");
        assertThat(cluster.state().placementOf(WEB).restoredWith()).isEmpty();
        assertThat(cluster.state().placementOf(WEB).owner()).isEqualTo(FakeCluster.A);
    }

    @Test
    void aServiceMovesBeforeItLosesItsNodeAndAPersonMaySayNo() throws IOException {
        define();
        var file = exported();
        Files.writeString(file, Files.readString(file).replace("node-a:1,node-b:2", "node-b:1"));
        var before = cluster.state();

        var asked = ark("cluster", "apply", file.toString());
        assertThat(asked.code()).isEqualTo(Exit.USAGE.code());
        assertThat(asked.err()).contains("move    web   from node-a to node-b", "pass --yes");
        var no = Ran.as(
                Person.answering(q -> "n"),
                new SteppedTime(),
                dir.resolve("admin.sock"),
                "cluster",
                "apply",
                file.toString());
        assertThat(no.code()).isEqualTo(Exit.FAILED.code());
        assertThat(cluster.state()).isEqualTo(before);

        ok("cluster", "apply", file.toString(), "--yes");
        assertThat(cluster.state().placementOf(WEB).owner()).isEqualTo(FakeCluster.B);
        assertThat(cluster.state().resources().get(VIP))
                .satisfies(r -> assertThat(r.priorities()).isEqualTo(Map.of(FakeCluster.B, 1)));
    }

    @Test
    void whatTheFileLacksIsDeletedOnlyOnRequest() throws IOException {
        var file = exported();
        define();

        var kept = ark("cluster", "apply", file.toString());
        assertThat(kept.code()).as(kept.err()).isZero();
        assertThat(cluster.state().resources()).hasSize(3);

        assertThat(ark("cluster", "apply", file.toString(), "--delete").err()).contains("stop", "delete  web");
        ok("cluster", "apply", file.toString(), "--delete", "--yes");
        assertThat(ark("cluster", "export").out()).isEqualTo(Files.readString(file));
    }

    @Test
    void aDeletionStopsParentsBeforeItDropsTheirDependencies() throws IOException {
        var file = exported();
        define();

        var ran = ark("cluster", "apply", file.toString(), "--delete", "--yes");

        assertThat(ran.err()).containsSubsequence("node-a stops web", "node-a stops vip");
        assertThat(cluster.state().events())
                .extracting(event -> event.text())
                .containsSubsequence("stop of web requested", "stop of vip requested", "web no longer needs vip");
    }

    @Test
    void aPlanWarnsOfAServiceThatLosesItsLastStandby() throws IOException {
        define();
        var file = exported();
        Files.writeString(file, Files.readString(file).replace("node-a:1,node-b:2", "node-a:1"));

        assertThat(ark("cluster", "apply", file.toString(), "--plan").err()).contains("leaves web without a standby");
    }

    /** Answers yes, after another operator has changed a policy of web. */
    private Ran afterAnotherChange(String... args) {
        var slow = Person.answering(question -> {
            ok("resource", "set", "web", "--policy", "restore-timeout=777s");
            return "y";
        });
        return Ran.as(slow, new SteppedTime(), dir.resolve("admin.sock"), args);
    }

    @Test
    void aChangeKeepsWhatAnotherOperatorSetWhileItAsked() {
        define();

        var ran = afterAnotherChange("resource", "set", "web", "port=81", "--policy", "check-interval=3s", "--now");

        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(ark("cluster", "export").out()).contains("restore-timeout=777s", "check-interval=3s");
    }

    @Test
    void aPlanIsRefusedWhenTheClusterChangedWhileItAsked() throws IOException {
        define();
        var file = exported();
        Files.writeString(
                file, Files.readString(file).replace("port=80", "port=81").replace("failures=3", "failures=2"));

        var ran = afterAnotherChange("cluster", "apply", file.toString(), "--now");

        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ark("cluster", "export").out()).contains("restore-timeout=777s", "port=80");
    }

    @Test
    void aFileWithAProblemChangesNothing() throws IOException {
        var file = Files.writeString(
                dir.resolve("bad.ark"),
                "resource create web --kit web.sh --param port=80\n\nresource create mail --kit web.sh\n");
        var ran = ark("cluster", "apply", file.toString());
        assertThat(ran.code()).isEqualTo(Exit.USAGE.code());
        assertThat(ran.err())
                .startsWith("ark: " + file + ":3: kit web.sh needs [port]")
                .contains("Nothing was done.");
        assertThat(cluster.state().resources()).isEmpty();
        assertThat(ark("cluster", "apply", dir.resolve("none").toString()).code())
                .isEqualTo(Exit.NOT_FOUND.code());
    }

    @Test
    void withoutQuorumNothingIsApplied() throws IOException {
        var file = exported();
        cluster.loseQuorum();
        assertThat(ark("cluster", "apply", file.toString()).code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ark("cluster", "export").err()).contains("NO QUORUM");
    }

    @Test
    void withoutQuorumExportAndBackupFail() {
        cluster.loseQuorum();
        var file = dir.resolve("demo.backup");
        for (var ran : List.of(
                ark("cluster", "export"),
                ark("cluster", "export", "-o", "json"),
                ark("cluster", "backup", file.toString()))) {
            assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
            assertThat(ran.out()).isEmpty();
            assertThat(ran.err()).contains("NO QUORUM", "--stale");
        }
        assertThat(file).doesNotExist();
    }

    @Test
    void whatANodeWithoutQuorumKnowsIsWrittenOnRequestButIsNoSuccess() {
        define();
        var current = ark("cluster", "export");
        assertThat(ark("cluster", "export", "--stale")).isEqualTo(current);
        cluster.loseQuorum();

        var exported = ark("cluster", "export", "--stale");
        assertThat(exported.code()).isEqualTo(Exit.DEGRADED.code());
        assertThat(exported.out()).isEqualTo(current.out());
        assertThat(exported.err()).contains("may be incomplete");
        var file = dir.resolve("demo.backup");
        assertThat(ark("cluster", "backup", file.toString(), "--stale").code()).isEqualTo(Exit.DEGRADED.code());
        assertThat(file).isNotEmptyFile();
    }

    // ---- single resources -----------------------------------------------------------------------------------------

    @Test
    void parametersOfOneNodeAreChangedAndRemovedAfterCreation() {
        define();
        assertThat(ark("resource", "set", "web", "node-b/greeting=good day").out())
                .isEqualTo("web parameters for node-b set: greeting\n");
        assertThat(ark("resource", "unset", "web", "node-b/greeting").out())
                .isEqualTo("web parameters for node-b removed: greeting\n");
        assertThat(ark("resource", "unset", "web", "node-b/greeting").out())
                .isEqualTo("nothing to do: web has no parameter greeting for node-b\n");
        assertThat(cluster.state().resources().get(WEB))
                .satisfies(r -> assertThat(r.nodeParameters()).isEmpty());
        var needed = ark("resource", "unset", "web", "port");
        assertThat(needed.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(needed.err()).contains("kit web.sh needs [port], so it cannot be removed");
        assertThat(ark("resource", "unset", "web", "greeting").out())
                .startsWith("web parameters removed: greeting. New values take effect at the next restore");
    }

    @Test
    void aWholeHierarchyIsExtended() {
        ok("resource", "create", "web", "--kit", "web.sh", "--param", "port=80", "--extend", "node-a:1");
        ok("resource", "create", "vip", "--kit", "ec2-routetable", "--param", "vip=10.99.0.10", "--extend", "node-a:2");
        ok("resource", "depend", "web", "vip");

        assertThat(ark("resource", "extend", "web", "node-b:2").out())
                .isEqualTo("vip extended to node-b with priority 3\nweb extended to node-b with priority 2\n");
        assertThat(ark("resource", "extend", "web", "node-b:1").code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ark("resource", "unextend", "web", "node-b", "--hierarchy").code())
                .isZero();
        assertThat(cluster.state().resources().get(VIP))
                .satisfies(r -> assertThat(r.priorities()).containsOnlyKeys(FakeCluster.A));
        ok("resource", "extend", "web", "node-b:2", "--only");
        assertThat(cluster.state().resources().get(VIP))
                .satisfies(r -> assertThat(r.priorities()).containsOnlyKeys(new NodeId("node-a")));
    }

    // ---- backup and restore ---------------------------------------------------------------------------------------

    @Test
    void aBackupBringsTheClusterBackOnOtherMachines() throws IOException {
        define();
        var file = dir.resolve("demo.backup");

        var backup = ark("cluster", "backup", file.toString());

        assertThat(backup.code()).as(backup.err()).isZero();
        assertThat(backup.out()).isEqualTo("wrote " + file + ": 3 resources, 1 script kit\n");
        assertThat(backup.err())
                .contains("not in the backup: kit ec2-routetable", "scripts/large", "Secrets are here by name only");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        assertThat(ark("cluster", "backup", file.toString()).err()).contains("already exists");

        var plan = onOther("cluster", "restore", file.toString(), "--plan");
        assertThat(plan.code()).isEqualTo(Exit.HAS_CHANGES.code());
        assertThat(plan.err()).contains("install  kit web 1.0 on node-a node-b");
        assertThat(other.state().resources()).isEmpty();
        assertThat(onOther("cluster", "restore", file.toString()).err()).contains("pass --yes");

        var restored = onOther("cluster", "restore", file.toString(), "--yes");
        assertThat(restored.code()).as(restored.err()).isZero();
        assertThat(other.installed()).containsOnlyKeys("web");
        assertThat(onOther("cluster", "export").out())
                .isEqualTo(ark("cluster", "export").out());

        var again = onOther("cluster", "restore", file.toString(), "--yes");
        assertThat(again.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(again.err()).contains("already has resources: mail vip web", "--merge");
        assertThat(onOther("cluster", "restore", file.toString(), "--yes", "--merge")
                        .code())
                .isZero();
    }

    @Test
    void aRestoreAdvisesNoOptionOfApply() throws IOException {
        var file = dir.resolve("empty.backup").toString();
        ok("cluster", "backup", file);
        define();

        assertThat(ark("cluster", "restore", file, "--merge", "--plan").out())
                .contains("kept:")
                .doesNotContain("--delete");
    }

    @Test
    void otherNodesTakeThePlacesOfTheOldOnes() throws IOException {
        define();
        var file = dir.resolve("demo.backup");
        ok("cluster", "backup", file.toString());
        var text = Files.readString(file);
        assertThat(text).contains("node-a");

        var restored =
                onOther("cluster", "restore", file.toString(), "--yes", "--node", "node-a=node-b", "--node", "node-b=");
        assertThat(restored.code()).as(restored.err()).isZero();
        assertThat(other.state().resources().get(WEB))
                .satisfies(r -> assertThat(r.priorities()).isEqualTo(Map.of(FakeCluster.B, 1)))
                .satisfies(r -> assertThat(r.nodeParameters()).isEmpty());
        assertThat(onOther("cluster", "restore", file.toString(), "--merge", "--node", "node-a=node-x")
                        .err())
                .contains("this cluster has no node node-x", "--node node-a=NODE");
    }

    @Test
    void aServiceWithReplicatedDataIsLeftForAnOperatorToStart() {
        define();
        var file = dir.resolve("demo.backup").toString();
        ok("cluster", "backup", file);
        var replicating = new AdminReply.Kit(
                "ec2-routetable",
                "0.1",
                "",
                "",
                List.of("DATA_CHECK"),
                List.of(),
                Samples.KITS.kits().getLast().parameters(),
                10_000,
                10_000,
                5_000,
                10_000,
                0);
        other.kits = new AdminReply.KitList(List.of(Samples.KITS.kits().getFirst(), replicating), List.of(), List.of());

        var restored = onOther("cluster", "restore", file, "--yes");

        assertThat(restored.code()).as(restored.err()).isZero();
        assertThat(restored.err()).contains("ark resource start web --on NODE");
        assertThat(other.state().resources()).containsKeys(WEB, VIP);
        assertThat(other.state().placementOf(WEB).phase()).isEqualTo(Phase.OUT);
    }

    @Test
    void fencingIsRestoredOnlyOnRequest() {
        cluster.submit(new Command.SetFencing(
                new FencingSettings("power", FencingMode.AFTER, 600_000, new TreeMap<>(), new TreeMap<>())));
        var file = dir.resolve("demo.backup").toString();
        ok("cluster", "backup", file);

        assertThat(onOther("cluster", "restore", file, "--yes").err()).contains("fencing with power is not restored");
        assertThat(other.state().fencing()).isNull();

        onOther("cluster", "restore", file, "--yes", "--fencing");
        assertThat(other.state().fencing()).isNotNull();
    }

    @Test
    void anOldBackupWithAColocationInsideOfAServiceIsRestored() throws Exception {
        var file = oldBackup(
                "resource create shop --kit web --extend node-a:1",
                "resource create cache --kit web --extend node-a:1",
                "resource depend shop cache",
                "resource set shop --policy only-with=cache");

        var restored = onOther("cluster", "restore", file, "--yes");

        assertThat(restored.code()).as(restored.err()).isZero();
        assertThat(other.state().dependencies()).containsExactly(new Dependency(new Tag("shop"), new Tag("cache")));
    }

    @Test
    void whatARemovedNodeHasLeftKeepsNoExportFromBeingApplied() throws IOException {
        ok(
                "cluster",
                "set",
                "fencing",
                Samples.POWER_SWITCH,
                "node-b/cidr_netmask=2",
                "node-c/cidr_netmask=3",
                "--no-wait");
        ok("kit", "push", "web", "--to", "node-a,node-c");
        Stream.of(FakeCluster.A, FakeCluster.B).forEach(node -> cluster.submit(new Command.ConfirmVoters(node, 1, 1)));
        cluster.lose(FakeCluster.C);
        cluster.submit(new Command.RemoveVoter(FakeCluster.C));
        assertThat(cluster.state().nodes()).doesNotContainKey(FakeCluster.C);

        var exported = ark("cluster", "export").out();

        assertThat(exported).contains("node-b/cidr_netmask=2", "--to node-a").doesNotContain("node-c");
        ok(
                "cluster",
                "apply",
                Files.writeString(dir.resolve("demo.ark"), exported).toString(),
                "--plan");
    }

    @Test
    void aBackupThatNamesARemovedNodeIsRestored() throws Exception {
        var file = oldBackup(
                "kit push web --to node-a,node-x",
                "cluster set fencing power --mode after node-a/cidr_netmask=1 node-y/cidr_netmask=2",
                "resource create shop --kit web --extend node-a:1 --param node-z/port=81");

        var restored = onOther("cluster", "restore", file, "--yes", "--fencing");

        assertThat(restored.code()).as(restored.err()).isZero();
        assertThat(Objects.requireNonNull(other.state().fencing()).settings().nodeParameters())
                .containsOnlyKeys(FakeCluster.A);
        assertThat(other.state().resources()).containsOnlyKeys(new Tag("shop"));
    }

    @Test
    void aPriorityOfANodeThatARecoveryHasLeftOutNeedsAPlace() throws Exception {
        var file = oldBackup("resource create shop --kit web --extend node-a:1,node-x:2");

        assertThat(onOther("cluster", "restore", file, "--yes").err()).contains("--node node-x=NODE");
        var restored = onOther("cluster", "restore", file, "--yes", "--node", "node-x=node-b");

        assertThat(restored.code()).as(restored.err()).isZero();
        assertThat(Objects.requireNonNull(other.state().resources().get(new Tag("shop")))
                        .priorities())
                .isEqualTo(Map.of(FakeCluster.A, 1, FakeCluster.B, 2));
    }

    private String oldBackup(String... definition) throws Exception {
        var file = dir.resolve("old.backup");
        define();
        ok("cluster", "backup", file.toString());
        var made = BackupText.parse(Files.readString(file), "old.backup");
        var old = new Backup(
                made.cluster(), made.madeAt(), "0.4.0", made.nodes(), List.of(definition), made.kits(), made.others());
        return Files.writeString(file, BackupText.of(old)).toString();
    }

    @Test
    void anOldExportWithAColocationInsideOfAServiceIsAppliedWithAWarning() throws IOException {
        var heading = ark("cluster", "export").out().lines().findFirst().orElseThrow();
        var file = Files.write(
                dir.resolve("old.ark"),
                List.of(
                        heading,
                        "resource create shop --kit web.sh port=80 --extend node-a:1",
                        "resource create cache --kit web.sh port=80 --extend node-a:1",
                        "resource depend shop cache",
                        "resource set shop --policy only-with=cache"));

        var applied = ark("cluster", "apply", file.toString(), "--yes");

        assertThat(applied.code()).as(applied.err()).isZero();
        assertThat(applied.err()).contains("warning: the colocation policy of shop");
        assertThat(cluster.state().dependencies()).containsExactly(new Dependency(new Tag("shop"), new Tag("cache")));
    }

    @Test
    void aDamagedBackupIsRefused() throws IOException {
        ok("cluster", "backup", dir.resolve("demo.backup").toString());
        var text = Files.readString(dir.resolve("demo.backup"));
        var damaged = Files.writeString(dir.resolve("damaged"), text.replace("demo", "dome"));
        var ran = onOther("cluster", "restore", damaged.toString(), "--yes");
        assertThat(ran.code()).isEqualTo(Exit.FAILED.code());
        assertThat(ran.err()).contains("is damaged: its content does not match its checksum");
    }

    // ---- import ---------------------------------------------------------------------------------------------------

    @Test
    void anImportedClusterCanBeApplied() throws IOException {
        var cib = Files.writeString(dir.resolve("cib.xml"), """
                <cib><configuration>
                <nodes><node id="1" uname="node-a"/><node id="2" uname="node-b"/></nodes>
                <resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
                <instance_attributes id="i"><nvpair id="n" name="cidr_netmask" value="24"/></instance_attributes>
                </primitive><bundle id="b&#10;remove vip"/></resources>
                </configuration></cib>
                """);
        var imported = ark("import", cib.toString());
        assertThat(imported.code()).isZero();
        assertThat(imported.out()).contains("#   1. Keep b remove vip on Pacemaker");
        assertThat(imported.err()).startsWith("note: 2 things in").contains("cannot be migrated");

        var file = Files.writeString(dir.resolve("cluster.ark"), imported.out());
        ok("cluster", "apply", file.toString());
        assertThat(cluster.state().placementOf(VIP).phase()).isEqualTo(Phase.PLACED);
        assertThat(ark("import", file.toString()).err()).contains("cannot be imported: it is neither a CIB");
    }

    @Test
    void whatAnImportHoldsStartsOnlyWhenItsLineIsUncommented() throws IOException {
        var cib = Files.writeString(dir.resolve("cib.xml"), """
                <cib><configuration>
                <nodes><node id="1" uname="node-a"/><node id="2" uname="node-b"/></nodes>
                <resources><primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
                <meta_attributes id="m"><nvpair id="n" name="is-managed" value="false"/></meta_attributes>
                </primitive></resources>
                </configuration></cib>
                """);
        var imported = ark("import", cib.toString());
        assertThat(imported.err()).contains("warning: the commands do not start vip.");

        var file = Files.writeString(dir.resolve("cluster.ark"), imported.out());
        ok("cluster", "apply", file.toString());
        assertThat(cluster.state().placementOf(VIP).phase()).isEqualTo(Phase.OUT);

        Files.writeString(file, imported.out().replace("# resource start", "resource start"));
        ok("cluster", "apply", file.toString());
        assertThat(cluster.state().placementOf(VIP).phase()).isEqualTo(Phase.PLACED);
    }

    @Test
    void anImportTellsLifeKeeperFromPacemaker() throws IOException {
        var display = Files.writeString(dir.resolve("old.txt"), """
                Resource hierarchies for machine "node-a":
                ROOT of RESOURCE HIERARCHY
                vip: id=IP-10.0.0.7 app=comm type=ip state=ISP
                     Local priority = 1
                     SHARED equivalency with "vip" on "node-b", priority = 10
                """);

        assertThat(ark("import", display.toString()).out().lines())
                .contains("resource create vip --kit ip-address \\", "resource start vip --no-wait");
    }
}
