package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds problems long before a restore: {@code ark doctor}. */
class DoctorTest {
    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(socket());
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    private Path socket() {
        return dir.resolve("admin.sock");
    }

    private Ran ark(String... args) {
        return Ran.ark(socket(), args);
    }

    private void createWeb() {
        assertThat(ark("resource", "create", "web", "--kit", "web.sh", "--param", "port=80")
                        .code())
                .isZero();
    }

    @Test
    void preflightShowsWhatWasExaminedAndFailsWithAnError() {
        createWeb();

        var ran = ark("doctor", "web");

        assertThat(ran.code()).isEqualTo(Exit.FAILED.code());
        assertThat(ran.out()).contains("web on node-b: ERROR", "error", "correct it; nginx -t says more");
        assertThat(ark("doctor", "web", "-o", "json").out()).contains("\"severity\":\"WARNING\",\"what\":\"port 80\"");
    }

    @Test
    void aKitThatHasNoPreflightIsNotAsked() {
        assertThat(ark("resource", "create", "vip", "--kit", "ec2-routetable", "--param", "vip=10.0.0.7")
                        .code())
                .isZero();

        var ran = ark("doctor", "vip");

        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err()).contains("cannot run a preflight", "ark doctor vip --deep");
    }

    @Test
    void theDoctorShowsWhatWasExaminedHereAndWhatOtherNodesFound() {
        createWeb();
        cluster.submit(new Command.ReportPreflight(
                FakeCluster.A,
                1,
                new Tag("web"),
                List.of(Diagnostic.error(
                        Message.of("ec2:ReplaceRoute"),
                        Message.of("this node's role lacks it"),
                        Message.of("allow it in the role's policy")))));

        var ran = ark("doctor", "--aws");

        assertThat(ran.code()).isEqualTo(Exit.FAILED.code());
        assertThat(ran.out())
                .contains("vip (ec2-routetable) on node-b\n", "this node's role lacks ec2:ReplaceRoute")
                .contains("web (web.sh) on node-b: timed out, preflight took too long")
                .contains("! a restore of web on node-a would fail: ec2:ReplaceRoute: this node's role lacks it."
                        + " Next: allow it in the role's policy; then ark doctor --node node-a");

        assertThat(ark("doctor", "-o", "json").out())
                .startsWith(
                        "{\"format\":\"ark.doctor/1\",\"node\":\"node-b\",\"on\":\"node-b\",\"examinations\":[{\"tag\":\"vip\"");
        assertThat(ark("status").out()).contains("degraded: 1 problem", "a restore of web on node-a would fail");

        cluster.silence(FakeCluster.A);
        var last = ark("doctor", "--node", "node-a");
        assertThat(last.code()).isEqualTo(Exit.FAILED.code());
        assertThat(last.out()).startsWith("! a restore of web on node-a would fail");
    }

    @Test
    void theDoctorRecommendsAReservationUntilFencingPrecedesATakeover() {
        var parameters = new TreeMap<>(Map.of("device", "/dev/sdb", "directory", "/srv/data"));
        cluster.submit(new Command.CreateResource(Resource.of(new Tag("data"), "filesystem", "data", parameters)
                .withPriorities(new TreeMap<>(Map.of(FakeCluster.A, 1, FakeCluster.B, 2)))));
        createWeb();
        cluster.submit(new Command.Depend(new Tag("web"), new Tag("data")));
        var advice = "note: the disk of data may have no reservation, and has no fencing";

        assertThat(ark("doctor").out()).contains(advice, "Next: ark resource set data reservation=true --now");
        assertThat(ark("doctor", "web").err()).contains(advice);
        assertThat(ark("status").out()).doesNotContain(advice);

        cluster.submit(new Command.SetFencing(
                new FencingSettings("power", FencingMode.BEFORE, 1_000, new TreeMap<>(), new TreeMap<>())));
        assertThat(ark("doctor").out()).doesNotContain(advice);
    }

    @Test
    void aWeakerGuardIsANoteInStatusAndDoctorAndTheClusterStaysOk() {
        cluster.submit(new Command.ReportNode(
                FakeCluster.A,
                1,
                List.of(Diagnostic.note(
                        Message.of("the guard is weaker"), Message.of("only version 1"), Message.of("reboot")))));
        cluster.examinationShows(new AdminReply.Examined(List.of()));

        for (var ran : List.of(ark("status"), ark("doctor", "--node", "node-a"))) {
            assertThat(ran.code()).isZero();
            assertThat(ran.out()).contains("note: on node-a, the guard is weaker: only version 1. Next: reboot");
        }
    }

    @Test
    void theDoctorWarnsOfSeveralRegionsWithTheTimingOfOneAndOfAMajorityInOne() {
        cluster.examinationShows(new AdminReply.Examined(List.of()));
        cluster.submit(new Command.SetSite(FakeCluster.A, "eu-west-1"));
        cluster.submit(new Command.SetSite(FakeCluster.B, "eu-west-1"));
        cluster.submit(new Command.SetSite(FakeCluster.C, "cellar"));
        assertThat(ark("doctor").out()).doesNotContain("region");

        cluster.submit(new Command.SetSite(FakeCluster.C, "eu-north-1"));
        var ran = ark("doctor");

        assertThat(ran.code()).isZero();
        assertThat(ran.out())
                .contains("the timing is meant for one", "Next: ark cluster set timing ec2 [ARK1285]")
                .containsOnlyOnce("does not survive")
                .contains("the loss of region eu-west-1: it has 2 of the 3 votes");
    }

    @Test
    void theDoctorTellsAClusterOnEc2WhatItLacks() throws IOException {
        cluster.examinationShows(new AdminReply.Examined(List.of()));
        cluster.configuration = "ark.health.ec2-events = off";
        assertThat(ark("doctor").out()).doesNotContain("EC2");

        var ran = Ran.onEc2(socket(), "doctor");

        assertThat(ran.code()).isZero();
        assertThat(ran.out())
                .contains("ark cluster set timing ec2", "ark.health.ec2-events = on", "ark kit iam ec2-fencing")
                .contains("ark cluster set fencing ec2-fencing node-a/instance-id=ID node-b/instance-id=i-0a1")
                .contains("start-again=true")
                .doesNotContain("/region=");

        cluster.configuration = "ark.health.ec2-events = on";
        assertThat(Ran.onEc2(socket(), "doctor").out()).doesNotContain("ec2-events");
    }

    @Test
    void theFencingCommandNamesTheRegionsIfTheyDiffer() throws IOException {
        cluster.examinationShows(new AdminReply.Examined(List.of()));
        cluster.configuration = "ark.health.ec2-events = on";
        cluster.submit(new Command.SetSite(FakeCluster.A, "ap-northeast-1"));
        cluster.submit(new Command.SetSite(FakeCluster.B, "ap-northeast-3"));

        assertThat(Ran.onEc2(socket(), "doctor").out())
                .contains("node-a/region=ap-northeast-1", "node-b/region=ap-northeast-3");
    }

    @Test
    void aLongFindingDoesNotPadTheOthers() {
        var findings = List.of(
                new Finding(Severity.OK, "AWS state", "it was read", ""),
                new Finding(Severity.WARNING, "route ".repeat(60).strip(), "it is missing", ""));
        cluster.examinationShows(new AdminReply.Examined(
                List.of(new AdminReply.Examination(new Tag("vip"), "cross-region-tgw", "OK", "", findings))));

        assertThat(ark("doctor").out()).contains("ok       AWS state  it was read\n", "route  it is missing\n");
    }

    @Test
    void whatIsNotKnownIsNeitherFineNorFailed() {
        var codes = new TreeMap<String, Integer>();
        for (var outcome : List.of("OK", "TIMED_OUT", "CANCELLED", "UNKNOWN", "DENIED")) {
            var examination = new AdminReply.Examination(new Tag("web"), "web.sh", outcome, "so it is", List.of());
            cluster.examinationShows(new AdminReply.Examined(List.of(examination)));
            codes.put(outcome, ark("doctor").code());
        }
        assertThat(codes)
                .isEqualTo(Map.of(
                        "OK", Exit.OK.code(),
                        "TIMED_OUT", Exit.DEGRADED.code(),
                        "CANCELLED", Exit.DEGRADED.code(),
                        "UNKNOWN", Exit.DEGRADED.code(),
                        "DENIED", Exit.FAILED.code()));
    }

    @Test
    void theDoctorRunsOnTheNodeThatIsNamed() {
        var ran = ark("doctor", "--node", "node-a");

        assertThat(ran.code()).isEqualTo(Exit.FAILED.code());
        assertThat(ran.out()).contains("vip (ec2-routetable) on node-a\n", "this node's role lacks ec2:ReplaceRoute");
        assertThat(cluster.remoteChecks).singleElement().isInstanceOf(AdminRequest.ExamineOn.class);
        assertThat(ark("doctor", "--node", "node-c"))
                .isEqualTo(
                        new Ran(0, "nothing to check on node-c: no resource there has a kit with a preflight\n", ""));
        assertThat(ark("doctor", "--node", "node-x").code()).isEqualTo(Exit.NOT_FOUND.code());
    }

    @Test
    void aNodeThatDoesNotAnswerIsNotCalledFine() {
        createWeb();
        cluster.silence(FakeCluster.A);

        var ran = ark("doctor", "--node", "node-a");

        assertThat(ran.code()).isEqualTo(Exit.DEGRADED.code());
        assertThat(ran.err()).contains("node-a was not checked now", "node-a does not answer");
        assertThat(ark("resource", "check", "web", "--node", "node-a").code()).isEqualTo(Exit.UNREACHABLE.code());
    }

    @Test
    void checkPreflightAndPlanRunOnTheNodeThatIsNamed() {
        createWeb();
        assertThat(ark("resource", "start", "web").code()).isZero();

        assertThat(ark("resource", "check", "web").err()).contains("ark resource check web --node node-a");
        assertThat(cluster.remoteChecks).isEmpty();
        for (var command : List.of("resource check", "doctor", "doctor --plan")) {
            var ran = ark((command + " web --node node-a").split(" "));
            assertThat(ran.out()).startsWith("web on node-a: ");
            assertThat(ran.err()).isEmpty();
        }
        assertThat(cluster.remoteChecks)
                .hasSize(3)
                .allMatch(request -> request.node().equals(FakeCluster.A));
        assertThat(ark("resource", "check", "web", "--node", "node-a", "-o", "json")
                        .out())
                .contains("\"node\":\"node-b\"", "\"on\":\"node-a\"");
    }

    @Test
    void aNodeThatTheFileDoesNotNameIsRefused() throws IOException {
        var file = Files.writeString(dir.resolve("cluster.ark"), "node drain --force node-a\n");

        var ran = ark("doctor", "--aws", file.toString(), "--node", "nodea");

        assertThat(ran.code()).isEqualTo(2);
        assertThat(ran.err()).contains("names the nodes node-a.");
    }
}
