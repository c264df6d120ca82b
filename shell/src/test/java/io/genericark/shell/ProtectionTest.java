package io.genericark.shell;

import static io.genericark.shell.FakeCluster.A;
import static io.genericark.shell.FakeCluster.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.resource.ResourceState;
import io.genericark.core.resource.Tracking;
import io.genericark.core.state.FencingMode;
import io.genericark.core.state.FencingSettings;
import io.genericark.core.state.NodeRole;
import io.genericark.rehearsal.RehearsalFindings;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.ProtectionRow;
import io.genericark.shell.view.ProtectionRow.Verdict;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What status, why, doctor and plans say about the protection of a service. */
class ProtectionTest extends WithWebService {
    private static final String PENDING =
            "a failover would apply the changed vip of vip. Next: ark resource set vip --now";

    @BeforeEach
    void finishUpgrade() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
    }

    /** The output on a terminal, where no line is wrapped. */
    private String screen(String line) {
        return Ran.onTerminal(socket(), line.split(" ")).out();
    }

    @Test
    void aProtectedServiceHasOneWordOnATerminalAndInAPipe() {
        assertThat(screen("status")).containsPattern("\nweb .* ago +protected\n  vip .* ago\n$");
        assertThat(ark("status").out()).containsPattern("\nweb .* ago +protected\n  vip .* ago\n$");
        assertThat(ark("status -o json").out())
                .contains(
                        "\"protection\":[{\"hierarchy\":\"web\",\"service\":\"web\",\"verdict\":\"PROTECTED\",\"standby\":\"node-b\",");
    }

    @Test
    void aServiceOnANodeInMaintenanceIsNotCheckedAndTheStatusStaysOk() {
        ark("node maintenance node-a on");

        var note = "note: web is not protected: it is not checked, because node-a is in maintenance."
                + " Next: ark node maintenance node-a off [ARK2140]\n";
        assertThat(screen("status"))
                .containsPattern("\nweb .* not protected\n")
                .endsWith("because node-a is in maintenance [ARK2140]\n  Next: ark node maintenance node-a off\n");
        var piped = ark("status");
        assertThat(piped.out())
                .contains("   ok\n")
                .containsPattern("\nweb .* not protected\n")
                .endsWith(note);
        assertThat(piped.code()).isZero();
        assertThat(ark("status --nagios").code()).isZero();
        assertThat(ark("status -o json").out())
                .contains(
                        "\"health\":\"OK\"",
                        "\"notes\":[]",
                        "\"reason\":\"not-checked\"",
                        "\"commands\":[\"ark node maintenance node-a off\"]");
    }

    @Test
    void clearDoesNotUndoABanAndSaysWhatDoes() {
        ark("resource unextend web node-b");

        var note =
                "note: web is not protected: it is extended to no other node. Next: ark resource extend web node-b:2";
        assertThat(ark("resource clear web").err()).contains(note);
        assertThat(screen("status")).contains("no other node [ARK2140]\n  Next: ark resource extend web node-b:2\n");

        ark("resource extend web node-b:2");
        assertThat(ark("resource clear web").err()).doesNotContain("protected");
    }

    @Test
    void servicesWithTheSameReasonShareALine() {
        ark("resource create shop --kit web.sh port=81");
        ark("resource start shop --on node-a");
        ark("node maintenance node-a on");

        assertThat(screen("status"))
                .containsOnlyOnce("note: ")
                .contains("note: 2 services are not protected (shop web): it is");
        assertThat(screen("status shop")).contains("note: shop is not protected: ");
    }

    @Test
    void aWarningThatIsTheReasonSaysSoOnceAndKeepsItsNumber() {
        ark("node drain node-b --yes");

        assertThat(screen("status"))
                .endsWith(
                        "\n! web is not protected: node-b would not take over: it is drained [ARK2117]\n  Next: ark node resume node-b\n");
        assertThat(ark("status").out()).contains("! web has no standby").containsOnlyOnce("not protected");
        assertThat(ark("status -o json").out()).contains("\"text\":\"web has no standby");
        assertThat(ark("status").code()).isEqualTo(3);
    }

    @Test
    void aStandbyThatCannotCreateAFileOnItsStateDiskWouldNotTakeOver() {
        var full = Diagnostic.warning(
                Message.of(MessageId.KNOWN_HISTORY_NOT_SAVED),
                Message.literal("/var/lib/ark/lineage cannot be written"),
                Message.literal("check the disk: df /var/lib/ark"));
        cluster.findProblem(full);

        assertThat(ark("status -o json").out()).contains("\"reason\":\"standby-faulty\"");
        assertThat(screen("status"))
                .contains(
                        "! web is not protected: on node-b, ",
                        "[ARK1412]\n  Next: on node-b: check the disk: df /var/lib/ark\n");
    }

    @Test
    void aFailedPreflightIsTheReason() {
        var missing = Diagnostic.error(
                Message.literal("/usr/sbin/web"), Message.literal("no such file"), Message.literal("install it"));
        cluster.submit(new Command.ReportPreflight(B, 1, WEB, List.of(missing)));

        assertThat(screen("status"))
                .containsOnlyOnce("no such file")
                .containsPattern("\n! web is not protected: .*no such file .*\n  Next: on node-b: install it; then");
        assertThat(ark("why web").out()).contains("no such file. Next: on node-b: install it; then");
    }

    @Test
    void whyHasAWarningThatOnlyTheOwnerHasFoundAndASharedOneOnce() {
        var loss = Diagnostic.warning(
                Message.literal("the loss of region-b would cut off 192.168.0.0/16"),
                Message.literal("their only path passes it"),
                Message.literal("announce the VIP from each region"));
        cluster.submit(new Command.ReportPreflight(A, 1, VIP, List.of(loss)));

        assertThat(ark("why web").out())
                .contains("risk: vip needs attention on node-a: the loss of region-b would cut off 192.168.0.0/16");

        cluster.submit(new Command.ReportPreflight(B, 1, VIP, List.of(loss)));
        assertThat(ark("why web").out()).containsOnlyOnce("risk: ");
    }

    @Test
    void aChangedParameterIsNotedUntilItIsApplied() {
        ark("resource set vip vip=10.99.0.22");

        for (var line : List.of("status", "doctor", "why web")) {
            assertThat(ark(line).out()).as(line).contains(PENDING);
        }
        assertThat(ark("doctor --deep").err()).contains(PENDING);
        assertThat(ark("status --unprotected-after 0s").code()).isZero();
        for (var line : List.of(
                "switchover web node-b --plan", "node drain node-a --force --plan", "resource restart vip --plan")) {
            assertThat(ark(line).err()).as(line).contains("note: this applies the changed vip of vip\n");
        }
        assertThat(ark("node drain node-b --plan").err()).doesNotContain("applies");

        ark("switchover web node-b --yes");
        assertThat(ark("status").out()).doesNotContain("would apply");
    }

    @Test
    void aPlanSaysWhenItEndsTheProtection() {
        var ends = "warning: this ends the protection of web: node-b would not take over";

        assertThat(ark("node drain node-b --plan").err()).contains(ends + ": it is drained\n");
        assertThat(ark("switchover web node-b --plan").err()).doesNotContain("protection");

        ark("node maintenance node-a on");
        assertThat(ark("node drain node-b --plan").err()).doesNotContain("protection");
    }

    @Test
    void thePlanOfAStartSaysWhichOtherServiceLosesItsStandby() {
        ark("resource create batch --kit web.sh port=81 --extend node-b:1");
        ark("resource set web --policy never-with=batch");

        assertThat(ark("resource start batch --plan").err()).contains("warning: this leaves web without a standby");
    }

    @Test
    void thePlanOfAStopSaysWhatItDoesToAnotherService() {
        ark("resource create cache --kit web.sh port=81");
        ark("resource start cache --on node-a");
        ark("resource set web --policy only-with=cache");

        assertThat(ark("resource stop cache --plan").err()).contains("warning: this stops web");
    }

    @Test
    void aServiceThatTheCommandStopsGetsNoWarning() {
        for (var line : List.of("resource stop web --service", "resource delete web --service", "cluster stop")) {
            var ran = ark(line + " --plan");
            assertThat(ran.out()).as(line).contains("node-a stops web");
            assertThat(ran.err()).as(line).doesNotContain("warning");
        }
    }

    @Test
    void thePlanOfAPreferenceSaysWhenAnUnfitStandbyComesFirst() {
        confirmVoters();
        var d = new NodeId("node-d");
        cluster.submit(new Command.AddVoter(d, NodeRole.VOTER));
        cluster.submit(new Command.Join(d, 1));
        ark("resource extend web node-d:3");
        cluster.submit(new Command.ReportNode(d, 1, List.of(runsOnStandby())));

        assertThat(ark("resource prefer web node-a node-d node-b --plan").err())
                .contains("warning: this ends the protection of web: on node-d, ");
    }

    @Test
    void thePlanOfFencingSaysThatNoStandbyIsLeft() {
        cluster.submit(new Command.SetFencing(
                new FencingSettings("power", FencingMode.AFTER, 600_000, new TreeMap<>(), new TreeMap<>())));

        assertThat(ark("node fence node-a --plan").err()).contains("warning: this leaves web without a standby");
        assertThat(ark("node fence node-c --plan").err())
                .contains("warning: this ends the protection of web: there would be no quorum without node-a");
    }

    @Test
    void thePlanOfAReplacementWarnsOnlyIfTheNewNodeInheritsNothing() {
        confirmVoters();
        assertThat(ark("node replace node-b node-d 10.0.0.4 --plan").err()).isEmpty();
        assertThat(ark("node replace node-a node-d 10.0.0.4 --plan").err()).isEmpty();
        assertThat(ark("node replace node-b node-d 10.0.0.4 --no-wait --plan").err())
                .isEqualTo("warning: this leaves web without a standby: no other node can take it over\n");
    }

    private void confirmVoters() {
        var state = cluster.state();
        state.voters().forEach(node -> cluster.submit(new Command.ConfirmVoters(node, 1, state.votersVersion())));
    }

    private static Diagnostic runsOnStandby() {
        return Diagnostic.error(
                Message.of(MessageId.RUNS_ON_STANDBY, WEB),
                Message.literal("web is active"),
                Message.literal("stop it"));
    }

    @Test
    void aFailedCheckOfTheStandbyIsTheReason() {
        var notReady =
                Diagnostic.error(Message.of(MessageId.COPY_NOT_READY, VIP), Message.EMPTY, Message.literal("wait"));
        for (var found : List.of(runsOnStandby(), notReady)) {
            cluster.submit(new Command.ReportNode(B, 1, List.of(found)));
            cluster.findProblem(found);

            assertThat(ark("status -o json").out()).contains("\"reason\":\"standby-check\"");
            assertThat(screen("status"))
                    .contains("web is not protected: on node-b, " + found.text(), "Next: on node-b: " + found.next());
        }
    }

    @Test
    void aStopThatHasFailedIsTheReason() {
        cluster.owners = FakeCluster.Owners.NEVER;
        ark("switchover web node-b --yes --no-wait");
        var placement = cluster.state().placementOf(WEB);
        cluster.submit(new Command.ReportBlocked(A, 1, placement.epoch(), VIP, "it is busy"));

        assertThat(ark("status -o json").out()).contains("\"reason\":\"unreleased\"");
        assertThat(ark("why web").out()).containsPattern("web is not protected: .*ark node released node-a vip");
    }

    @Test
    void aRehearsalThatPassesSaysWhyTheServiceIsNotProtected() {
        cluster.findProblem(
                Diagnostic.warning(Message.of(MessageId.KNOWN_HISTORY_NOT_SAVED), Message.EMPTY, Message.EMPTY));

        var ran = ark("doctor --deep");

        assertThat(ran.out()).containsPattern("web +node-b +ready");
        assertThat(ran.err()).contains("note: web is not protected: on node-b, ");
    }

    @Test
    void anAdviceThatNamesItsNodeGetsNoIntroduction() {
        cluster.findProblem(Diagnostic.warning(
                Message.of(MessageId.KNOWN_HISTORY_NOT_SAVED), Message.EMPTY, Message.literal("repair node-b.")));

        assertThat(screen("status")).contains("  Next: repair node-b.\n");
    }

    @Test
    void eachFurtherWayHasALineOfItsOwnOnATerminalOnly() {
        cluster.owners = FakeCluster.Owners.NEVER;
        ark("switchover web node-b --yes --no-wait");
        cluster.submit(
                new Command.ReportBlocked(A, 1, cluster.state().placementOf(WEB).epoch(), VIP, "busy; again"));

        assertThat(screen("status")).contains("""
                busy; again [ARK3105]
                  Next: stop it on node-a, then: ark node released node-a vip
                        or remove it again: ark resource clear vip
                        or put it back in service on node-a: ark switchover web --cancel
                """);
        assertThat(ark("status").out())
                .containsPattern("again. Next: stop it on node-a, .*; or remove it again: .* --cancel .ARK3105.\n");
    }

    @Test
    void aServiceThatWouldFollowItsPartnerKeepsItsStandby() {
        ark("resource create cache --kit web.sh port=81");
        ark("resource start cache --on node-a");

        assertThat(ark("resource set web --policy only-with=cache").err()).isEmpty();
    }

    @Test
    void aServiceThatFollowsAPartnerWithoutAStandbyLosesItsProtection() {
        ark("resource create cache --kit web.sh port=81 --extend node-a:1");
        ark("resource start cache");

        assertThat(ark("resource set web --policy only-with=cache").err())
                .containsPattern("warning: this (leaves web without a standby|ends the protection of web)");
    }

    @Test
    void aStandbyThatWouldGetTheServiceWithItsPartnerIsReady() {
        ark("resource create cache --kit web.sh port=81");
        ark("resource start cache --on node-a");
        ark("resource set web --policy only-with=cache");

        assertThat(screen("status")).containsPattern("\nweb .* ago +protected\n");
        assertThat(ark("doctor web --deep").out()).containsPattern("web +node-b +ready");
    }

    @Test
    void aRehearsalSaysWhyAServiceWithAnUnavailableNodeIsProtected() {
        confirmVoters();
        var d = new NodeId("node-d");
        cluster.submit(new Command.AddVoter(d, NodeRole.VOTER));
        cluster.submit(new Command.Join(d, 1));
        ark("resource extend web node-d:3");
        ark("node drain node-d --yes");

        var ran = ark("doctor --deep");

        assertThat(ran.out()).containsPattern("web +node-d +unavailable");
        assertThat(ran.err()).contains("note: web is protected all the same, because node-b would take over\n");
    }

    @Test
    void aSecretThatIsMissingOnTheStandbyEndsTheProtectionAndWouldFail() {
        reportOnB(Diagnostic.error(
                Message.of(MessageId.CANNOT_BE_RESTORED, "vip", "the secret db is missing"),
                Message.EMPTY,
                Message.literal("copy it to node-b")));

        assertThat(ark("why web").out())
                .contains("web is not protected: on node-b, vip cannot be restored: the secret db is missing");
        var doctor = ark("doctor --deep");
        assertThat(doctor.out()).containsPattern("node-b +would fail .*the secret db is missing");
        assertThat(doctor.code()).isEqualTo(1);
    }

    @Test
    void aStandbyThatCanStartNoProcessProtectsNothing() {
        reportOnB(Diagnostic.error(Message.of(MessageId.PROCESSES_CANNOT_START), Message.EMPTY, Message.EMPTY));

        assertThat(ark("status -o json").out()).contains("\"reason\":\"standby-faulty\"");
        assertThat(ark("doctor --deep").out()).containsPattern("node-b +unavailable");
    }

    @Test
    void problemsThatAreHarmlessOrAboutAnotherServiceLeaveTheProtection() {
        reportOnB(
                Diagnostic.error(Message.of(MessageId.REBOOT_UNAVAILABLE), Message.EMPTY, Message.EMPTY),
                Diagnostic.warning(Message.of(MessageId.STOP_OUTLASTS_RELEASE, "web"), Message.EMPTY, Message.EMPTY),
                Diagnostic.error(Message.of(MessageId.CANNOT_BE_RESTORED, "shop", "x"), Message.EMPTY, Message.EMPTY));

        assertThat(ark("why web").out()).contains("web is protected: node-b would take over");
    }

    @Test
    void copiesThatTheOwnerCannotCheckMakeTheVerdictUnknown() {
        var found = Diagnostic.warning(Message.of(MessageId.COPIES_NOT_CHECKED, WEB), Message.EMPTY, Message.EMPTY);
        cluster.submit(new Command.ReportNode(FakeCluster.A, 1, List.of(found)));

        assertThat(ark("why web").out()).contains("it is not known whether web is protected: on node-a, the copies");
    }

    private void reportOnB(Diagnostic... problems) {
        cluster.submit(new Command.ReportNode(B, 1, List.of(problems)));
        List.of(problems).forEach(cluster::findProblem);
    }

    @Test
    void aPipeKeepsItsColumnsWhenTheVerdictChanges() {
        var before = ark("status").out();

        ark("resource unextend web node-b");

        assertThat(ark("status").out())
                .matches(Pattern.quote(before.replace(" protected\n", " not protected\n"))
                        + "note: web is not protected: .*\n");
    }

    @Test
    void anOptionGivesAnExitCodeAfterATimeOfTheUsersChoice() {
        assertThat(ark("status --unprotected-after 0s").code()).isZero();
        ark("node maintenance node-a on");

        // the node has not reported the time yet, or is too old to do that
        assertThat(ark("status --unprotected-after 0s").code()).isEqualTo(3);
        assertThat(ark("status --unprotected-after 1m").code()).isZero();

        cluster.replyLevel = FormatLevels.NEWEST;
        cluster.unprotectedSince.put(WEB, new SteppedTime().nowMillis() - 120_000);
        assertThat(ark("status --unprotected-after 3m").code()).isZero();
        assertThat(ark("status --unprotected-after 2m").code()).isEqualTo(3);
        var nagios = ark("status --nagios --unprotected-after 2m");
        assertThat(nagios.out()).startsWith("ARK WARNING - web is not protected: it is not checked");
        assertThat(nagios.code()).isEqualTo(1);
    }

    @Test
    void aFaultThatOnlyTheAnsweringNodeKnowsChangesTheVerdictAtOnce() {
        var state = cluster.state();
        assertThat(ProtectionRow.all(new ClusterSnapshot(state, cluster.report(), 0))
                        .getFirst()
                        .verdict())
                .isEqualTo(Verdict.PROTECTED);

        cluster.findProblem(Diagnostic.error(Message.of(MessageId.KIT_HOST_DOWN), Message.EMPTY, Message.EMPTY));

        assertThat(ProtectionRow.all(new ClusterSnapshot(state, cluster.report(), 0))
                        .getFirst()
                        .reason())
                .isEqualTo("standby-faulty");
    }

    @Test
    void aNodeWithoutQuorumGivesNoVerdict() {
        cluster.loseQuorum();

        assertThat(screen("status")).doesNotContain("protect");
        assertThat(ark("status -o json").out()).contains("\"verdict\":\"UNKNOWN\"");
        assertThat(ark("why web").out()).contains("it is not known whether web is protected: node-b has no quorum");
    }

    @Test
    void aHangThatNothingWouldNoticeIsARiskUntilThereIsAProbe() {
        var placement = cluster.state().placementOf(WEB);
        var blind = new Tracking(Tracking.Processes.SEEN, false, Tracking.Check.NONE, Tracking.Answer.NOT_ASKED)
                .withMissesHangs(true);
        cluster.submit(
                new Command.Report(Scene.A, 1, placement.epoch(), WEB, ResourceState.ISP, Message.EMPTY, 0, blind, 0));

        assertThat(ark("why web").out())
                .contains(
                        "web is protected: node-b would take over",
                        "risk: nothing would notice a hang of web",
                        "Next: ark resource set web --policy probe=URL");

        ark("resource set web --policy probe=localhost:80");
        assertThat(ark("why web").out()).doesNotContain("notice a hang");
    }

    @Test
    void whySaysWhatWasTriedOnTheStandby() {
        cluster.recordHistory();
        assertThat(ark("why vip").out()).contains("""
                web is protected: node-b would take over
                  tried on node-b: nothing that is on record. Next: ark doctor web --deep
                  not examined: no files of web are compared""");

        cluster.passedPreflights.put(VIP, 1_000_000L);
        assertThat(ark("why web").out())
                .containsPattern("tried on node-b: only a preflight of vip, .*\\. Next: ark doctor web --deep\n");

        ark("doctor --deep");
        assertThat(ark("why web").out()).containsPattern("tried on node-b: a rehearsal, [^;]*\n");
    }

    @Test
    void theHistoryShowsThatItRanOnTheStandby() {
        ark("doctor --deep");

        assertThat(ark("why web").out()).containsPattern("tried on node-b: it ran there, .*; a rehearsal, ");
        assertThat(ark("why web -o json").out()).contains("\"evidence\":[{\"kind\":\"ran-there\",\"atMillis\":");
    }

    @Test
    void aRehearsalThatFailedOrAStandbyThatIsSilentIsNoEvidence() {
        var denied = Diagnostic.error(Message.literal("ec2:ReplaceRoute"), Message.literal("denied"), Message.EMPTY);
        ark("switchover web node-b --yes");
        cluster.findings.put(A, new RehearsalFindings(List.of(), List.of(denied), List.of()));
        ark("doctor --deep");

        assertThat(ark("why web").out())
                .contains(
                        "risk: the last rehearsal on node-a found that a restore of vip would fail. Next: ark doctor web --deep --last")
                .doesNotContain("a rehearsal, ");

        cluster.silence(A);
        assertThat(ark("why web").out())
                .contains("it is not known whether web is protected: node-a is silent")
                .doesNotContain("a rehearsal, ");
    }
}
