package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.core.command.Command;
import io.genericark.core.health.FileProblems;
import io.genericark.diff.FileEntry;
import io.genericark.diff.FileEntry.Gap;
import io.genericark.diff.FileEntry.Kind;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class DiffTest extends WithWebService {
    private static final String CONF = "/etc/web.conf";

    @Test
    void equalNodesShowNoDifference() {
        assertThat(ark("diff web").out())
                .isEqualTo("nothing to compare, so the configuration was not compared."
                        + " Next: ark resource set web --policy compare=PATH\n");

        ark("resource set web --policy compare=/etc/web.conf,/etc/typo");
        var entries = List.of(file(CONF, true, 1, 0), FileEntry.of("/etc/typo", Kind.MISSING, true, Gap.NONE));
        cluster.state().nodes().keySet().forEach(node -> cluster.files.put(node, entries));

        var ran = ark("diff vip");
        assertThat(ran.out())
                .isEqualTo("no differences; files and directories compared: 1\n/etc/typo exists on no node\n");
        assertThat(ran.code()).isZero();
    }

    @Test
    void withoutAPolicyItNamesTheComparedFilesAndSaysHowToAddTheConfiguration() {
        var entries = List.of(file("/lib/systemd/system/web.service", false, 1, 0), file("/usr/sbin/web", false, 2, 0));
        cluster.state().nodes().keySet().forEach(node -> cluster.files.put(node, entries));

        var ran = ark("diff vip");
        assertThat(ran.out()).isEqualTo("""
                no differences; files and directories compared: 2
                web has no compare policy, so only the files that its kit names were compared: \
                /lib/systemd/system/web.service /usr/sbin/web
                Its configuration was not compared, unless it is one of these. \
                Next: ark resource set web --policy compare=PATH
                """);
        assertThat(ran.code()).isZero();
        assertThat(ark("diff web -o json").out())
                .contains("\"withoutPolicy\":[{\"tag\":\"web\",\"paths\":[\"/lib/systemd/system/web.service\",");

        ark("resource set web --policy compare=/etc/web");
        assertThat(ark("diff web").out()).doesNotContain("policy");
    }

    @Test
    void aCopyShowsItsPlanAsksFirstAndEndsWithWhatStillDiffers() {
        everyNodeHas(file(CONF, true, 1, 0));
        cluster.files.put(FakeCluster.B, List.of(file(CONF, true, 2, 34)));

        var plan = ark("diff web --copy --plan");
        assertThat(plan.out()).containsPattern("node-b +/etc/web.conf +copied from node-a, mode 644, uid:gid 0:0\n");
        assertThat(plan.code()).isEqualTo(10);
        assertThat(ark("diff web --copy").err()).contains("pass --yes");
        assertThat(ark("diff web").code()).isEqualTo(3);

        var copied = ark("diff web --copy --yes");
        assertThat(copied.err()).contains("node-b keeps what was replaced in /var/lib/ark/replaced/1");
        assertThat(copied.out()).startsWith("no differences");
        assertThat(copied.code()).isZero();
    }

    @Test
    void onlyAFileOfThePolicyChangesTheExitCode() {
        everyNodeHas(file(CONF, false, 1, 0));
        cluster.files.put(FakeCluster.B, List.of(file(CONF, false, 2, 34)));

        var ran = ark("diff web");
        assertThat(ran.out())
                .containsPattern(
                        "/etc/web.conf +node-a +.* ago\n +node-b +.* ago +other content, uid:gid 34:0 instead of 0:0\n");
        assertThat(ran.code()).isZero();

        cluster.files.put(FakeCluster.B, List.of(file(CONF, true, 2, 0)));
        assertThat(ark("diff web").code()).isEqualTo(3);
        assertThat(ark("diff web -o json").out())
                .contains("\"format\":\"ark.diff/1\"", "\"aspects\":[\"CONTENT\"]", "\"reference\":\"node-a\"");
    }

    @Test
    void aNodeThatIsDownIsNeitherEqualNorDifferent() {
        ark("resource set web --policy compare=/etc");
        everyNodeHas(file(CONF, true, 1, 0));
        cluster.silence(FakeCluster.B);

        var ran = ark("diff web");
        assertThat(ran.out())
                .contains("not compared, web on node-b: node-b does not answer")
                .doesNotContain(CONF);
        assertThat(ran.code()).isEqualTo(3);
    }

    @Test
    void aFileThatTheKitNamesOnOneNodeOnlyIsNotCalledEqual() {
        var program = file("/usr/sbin/web", false, 1, 0);
        cluster.state()
                .nodes()
                .keySet()
                .forEach(node -> cluster.files.put(node, List.of(file(CONF, false, 1, 0), program)));
        cluster.files.put(FakeCluster.B, List.of(file("/etc/web-b.conf", false, 2, 0), program));
        cluster.withOtherKit.add(FakeCluster.B);

        var ran = ark("diff web");
        assertThat(ran.out().replaceAll("\\s+", " "))
                .contains(
                        "not compared, web on node-b: the kit names /etc/web-b.conf only on node-b",
                        "not compared, web on node-b: the kit names /etc/web.conf only on node-a");
        assertThat(ran.code()).isZero();
    }

    @Test
    void aNameCannotControlTheTerminal() {
        everyNodeHas(file("/etc/\033[2Jx", true, 1, 0).withContent(Kind.FILE, Gap.UNREADABLE, 0));
        cluster.files.put(FakeCluster.B, List.of(file("/etc/\033[2Jx", true, 1, 34)));

        assertThat(ark("diff web").out()).contains("cannot be read", "34:0").doesNotContain("\033");
        assertThat(ark("diff web -o name").out()).isEqualTo("/etc/ [2Jx\n");
    }

    @Test
    void statusRehearsalAndPlanShowADifferenceWhichRefusesNoMove() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
        var rehearsed = ark("doctor --deep").code();
        var status = ark("status").code();
        report(Severity.INFO);

        for (var line : List.of("status", "doctor --deep", "switchover web node-b --plan")) {
            assertThat(ark(line).out().replaceAll("\\s+", " "))
                    .as(line)
                    .contains("note: on node-b, the files of web differ: /etc/web.conf. Next: ark diff web [ARK2130]");
        }
        assertThat(ark("status").out())
                .containsPattern("\nweb .* protection unknown\n")
                .containsOnlyOnce("the files of web differ");
        assertThat(ark("status").code()).isEqualTo(status);
        assertThat(ark("doctor --deep").code()).isEqualTo(rehearsed);

        report(Severity.WARNING);
        assertThat(ark("status").code()).isEqualTo(3);
        assertThat(ark("doctor --deep").out()).containsPattern("node-b +worse");
        assertThat(ark("switchover web node-b --yes").code()).isZero();
        assertThat(owner()).isEqualTo("node-b");
    }

    @Test
    void thePoliciesTakeAbsolutePathsAndAreExported() {
        for (var wrong : List.of("compare=etc", "compare=/etc/*.conf", "compare=/a,,/b", "compare-except=a/b")) {
            assertThat(ark("resource set web --policy " + wrong).code())
                    .as(wrong)
                    .isEqualTo(2);
        }
        assertThat(ark("resource set web --policy compare=/etc/web,/opt/web --policy compare-except=*.bak")
                        .code())
                .isZero();

        assertThat(ark("cluster export").out()).contains("compare=/etc/web,/opt/web", "compare-except=*.bak");
    }

    private void report(Severity severity) {
        var problem = new Diagnostic(
                severity, FileProblems.title(WEB), Message.literal(CONF), Message.literal("ark diff web"));
        cluster.findProblem(problem); // node-b is the node that answers
        cluster.submit(new Command.ReportNode(
                FakeCluster.B, cluster.state().node(FakeCluster.B).incarnation(), List.of(problem)));
    }

    private void everyNodeHas(FileEntry entry) {
        cluster.state().nodes().keySet().forEach(node -> cluster.files.put(node, List.of(entry)));
    }

    private static FileEntry file(String path, boolean isListed, long digest, int uid) {
        return new FileEntry(path, Kind.FILE, isListed, Gap.NONE, digest, 0644, uid, 0, 1);
    }
}
