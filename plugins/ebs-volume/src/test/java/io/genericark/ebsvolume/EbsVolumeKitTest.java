package io.genericark.ebsvolume;

import static io.genericark.aws.standin.SampleNodes.REGION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.genericark.api.Ability;
import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.LetGoStep;
import io.genericark.api.MovePreparation.Move;
import io.genericark.api.MovePreparation.Side;
import io.genericark.api.Plannable.Step;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.standin.PolicyWatch;
import io.genericark.awssim.faults.CallLog.Outcome;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.model.KmsKey;
import io.genericark.awssim.model.NetworkInterface.OnTermination;
import io.genericark.awssim.model.Volume.Guest;
import io.genericark.awssim.model.Volume.MultiAttach;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimVolume;
import io.genericark.awssim.world.operations.VolumeOperations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The kit on instance a; b is the other node. */
@Tag("ci")
final class EbsVolumeKitTest {

    private static final String ATTACH = "AttachVolume";
    private static final String DETACH = "DetachVolume";
    private static final String FORCE = "DetachVolume by force";
    private static final String SDF = "/dev/sdf";

    @RegisterExtension
    static final PolicyWatch POLICY = new PolicyWatch("ebs-volume", OneZone.KIT_KEY);

    @AutoClose
    private final OneZone zone;

    private final EbsVolumeKit kit;
    private final SimVolume volume;

    EbsVolumeKitTest(@TempDir Path root) {
        zone = new OneZone(root);
        kit = zone.kit;
        volume = zone.volume;
        POLICY.watch(zone.aws);
    }

    @Test
    void aTakeoverWaitsForEachStateAndForTheDevice() throws KitException {
        volume.attach(zone.b, SDF);
        zone.world.volumeDelay(Duration.ofSeconds(2));
        ContractContext ctx = zone.action();
        kit.restore(ctx);

        assertThat(zone.writes()).containsExactly(DETACH, ATTACH);
        assertThat(zone.attachments()).containsExactly("a ATTACHED");
        assertThat(ctx.warnings()).isEmpty();
        zone.aws.forgetCalls();
        assertThat(kit.quickCheck(zone.action())).isEqualTo(Health.healthy());
        assertThat(zone.aws.calls()).containsExactly("DescribeVolumes");
    }

    @Test
    void anAttachedVolumeWithoutADeviceIsNotInService() throws KitException {
        zone.meanwhile = () -> zone.machine.unplug(1);
        KitException failure = failure(zone.action());
        assertThat(failure.why()).contains("this node has no /dev/disk/by-id/nvme-Amazon_Elastic_Block_Store_vol0");
        assertThat(zone.writes()).containsExactly(ATTACH);
        assertThat(kit.quickCheck(zone.action())).isInstanceOf(Health.Failed.class);
    }

    @Test
    void aRunningInstanceIsNotForcedAndTheTakeoverGoesOnOnceItIsStopped() throws KitException {
        volume.attach(zone.b, SDF).guest(zone.b, Guest.HOLDS);
        KitException failure = failure(zone.action());
        assertThat(failure.kind()).isEqualTo(Kind.INDETERMINATE);
        assertThat(failure.next()).contains("stop-instances --force --instance-ids " + zone.b.id());
        assertThat(zone.attachments()).containsExactly("b BUSY");

        zone.meanwhile = zone.b::stop;
        kit.restore(zone.action());
        assertThat(zone.writes()).containsExactly(DETACH, ATTACH);
    }

    @Test
    void forceAfterForcesOnceAfterThatTimeAndWarns() throws KitException {
        volume.attach(zone.b, SDF).guest(zone.b, Guest.HOLDS);
        zone.world.volumeDelay(Duration.ofSeconds(7));
        ContractContext ctx = zone.action("force-after=12s");
        kit.restore(ctx);

        assertThat(zone.writes()).containsExactly(DETACH, FORCE, ATTACH);
        var calls = zone.aws.sim().log().calls(DETACH);
        assertThat(Duration.between(calls.getFirst().received(), calls.getLast().received()))
                .isEqualTo(Duration.ofSeconds(12));
        assertThat(ctx.warnings()).singleElement().asString().contains("by force");
    }

    @Test
    @Tag("long")
    void aStuckDetachmentIsForcedFromAStoppedInstanceButNotFromAStoppingOne() throws KitException {
        volume.attach(zone.b, SDF);
        zone.world.change(REGION, region -> region.compute().stop(zone.b.id(), Duration.ofSeconds(70)));
        zone.world.volumeDelay(Duration.ofHours(1));
        assertThat(failure(zone.action()).why()).endsWith("which is stopping");
        assertThat(zone.writes()).containsExactly(DETACH);

        zone.world.volumeDelay(Duration.ZERO);
        kit.restore(zone.action());
        assertThat(zone.writes()).containsExactly(DETACH, FORCE, ATTACH);
    }

    @Test
    void thisInstanceIsNeverForced() throws KitException {
        kit.restore(zone.action());
        zone.world.volumeDelay(Duration.ofSeconds(15));
        kit.remove(zone.action());
        assertThat(zone.attachments()).containsExactly("a DETACHING");

        zone.world.volumeDelay(Duration.ZERO);
        kit.restore(zone.action("force-after=10s"));
        assertThat(zone.writes()).containsExactly(ATTACH, DETACH, ATTACH);
    }

    @Test
    void aLateDetachmentLeavesTheNextOwnerAlone() throws KitException {
        kit.restore(zone.action());
        fault(Fault.on(Fault.ANY, DETACH).late(Duration.ofHours(1)).times(1));
        kit.remove(zone.action());
        volume.attach(zone.b, SDF);

        zone.aws.sim().faults().clear();
        await().atMost(Duration.ofMinutes(2))
                .until(() -> zone.aws.sim().log().calls(DETACH).getFirst().outcome() != Outcome.PENDING);
        assertThat(zone.attachments()).containsExactly("b ATTACHED");
    }

    @Test
    void aLateAttachmentOfTheFormerOwnerIsDetachedAgain() throws KitException {
        volume.attach(zone.b, SDF);
        zone.world.volumeDelay(Duration.ofSeconds(1));
        zone.meanwhile = () -> {
            if (volume.attachments().isEmpty()) {
                volume.attach(zone.b, SDF);
                zone.meanwhile = () -> {};
            }
        };
        kit.restore(zone.action());
        assertThat(zone.writes()).containsExactly(DETACH, DETACH, ATTACH);
        assertThat(zone.attachments()).containsExactly("a ATTACHED");
    }

    @Test
    void lostRepliesAndAnswersThatPassDoNotStopATakeover() throws KitException {
        volume.attach(zone.b, SDF);
        fault(Fault.on(Fault.ANY, DETACH).lostReply().times(1));
        fault(Fault.on(Fault.ANY, ATTACH).error("VolumeInUse", 400).times(1));
        fault(Fault.on(Fault.ANY, ATTACH).lostReply().times(1));
        kit.restore(zone.action());
        assertThat(zone.writes()).containsExactly(DETACH, ATTACH, ATTACH);
    }

    @Test
    void aLeaseThatEndsAfterTheDetachmentPreventsTheAttachment() throws KitException {
        volume.attach(zone.b, SDF);
        assertThat(failure(zone.action().gateClosesAfter(1)).why()).isEqualTo("the gate is closed");
        assertThat(zone.attachments()).isEmpty();
    }

    @Test
    void aDeviceNameThatWasJustTakenIsTriedAgain() throws KitException {
        zone.newVolume(MultiAttach.OFF).attach(zone.a, SDF);
        VolumeApi api = zone.api();
        assertThat(catchThrowableOfType(
                                KitException.class,
                                () -> api.attach(
                                        volume.id().value(),
                                        Optional.empty(),
                                        zone.a.id().value(),
                                        SDF))
                        .kind())
                .isEqualTo(Kind.TRANSIENT);
    }

    @Test
    void aFreeDeviceNameIsChosenAndWithoutOneNothingIsDetached() throws KitException {
        zone.newVolume(MultiAttach.OFF).attach(zone.a, "/dev/xvdf");
        volume.attach(zone.b, SDF);
        assertThat(refusal("device-name=" + SDF).why()).contains("already uses " + SDF);
        kit.restore(zone.action());
        assertThat(volume.attachments().getFirst().device()).isEqualTo("/dev/sdg");
    }

    @Test
    void aVolumeInAnotherZoneIsRefusedWithTheAlternative() throws KitException {
        SimInstance c = instanceInAnotherZone();
        SimVolume far = c.region().volume(REGION + "c", MultiAttach.OFF).attach(c, SDF);
        KitException refusal = refusal("volume=" + far.id(), "instances=" + zone.a.id() + "," + c.id());
        assertThat(refusal.why()).contains(REGION + "a", REGION + "c");
        assertThat(refusal.next()).contains("drbd", "docs/guides/replicated-disk.md");
    }

    @Test
    void anInstanceOutsideTheClusterKeepsTheVolume() throws KitException {
        SimInstance rescue = zone.subnet.instance("rescue");
        volume.attach(rescue, SDF);
        assertThat(refusal("force-after=10s").why()).contains(rescue.id() + ", which is not in the parameter");
    }

    @Test
    void multiAttachIsRefusedEvenIfThisNodeHasTheVolume() throws KitException {
        SimVolume shared = zone.newVolume(MultiAttach.ON).attach(zone.a, SDF).attach(zone.b, SDF);
        zone.pass(Duration.ofSeconds(1));
        assertThat(refusal("volume=" + shared.id()).why()).contains("Multi-Attach");
        kit.remove(zone.action("volume=" + shared.id()));
        assertThat(zone.writes()).isEmpty();
    }

    @Test
    void theRootVolumeOfAStoppedNodeIsNotTaken() throws KitException {
        volume.attach(zone.b.stop(), VolumeOperations.ROOT_DEVICE);
        assertThat(refusal().why()).contains("root volume");
    }

    @Test
    void xenIsRefused() throws KitException {
        zone.machine.write("sys/block/xvda/dev", "202:0\n");
        assertThat(refusal().next()).contains("Nitro");
    }

    @ParameterizedTest
    @CsvSource({"volume=vol-*", "instances=node-b", "device-name=/dev/nvme1n1", "device-name=/dev/xvda"})
    void aMalformedParameterIsNamed(String parameter) throws KitException {
        assertThat(refusal(parameter).why()).startsWith("parameter " + parameter.replaceFirst("=.*", ""));
    }

    @Test
    void aMountedVolumeIsNotDetachedAndShowsOnAStandby() throws KitException {
        kit.restore(zone.action());
        assertThat(kit.standbyCheck(zone.action())).isEmpty();
        zone.machine.mount(1);
        assertThatThrownBy(() -> kit.remove(zone.action())).hasMessageContaining("/dev/nvme1n1 is mounted on /data");
        assertThat(kit.standbyCheck(zone.action()))
                .extracting(Finding::severity)
                .containsExactly(Severity.ERROR);
        assertThat(zone.attachments()).containsExactly("a ATTACHED");

        zone.machine.unmount();
        kit.remove(zone.action());
        assertThat(zone.attachments()).isEmpty();
    }

    @Test
    void onlyAVolumeThatIsStillInUseGivesTheGuardAStep() throws KitException {
        assertThat(kit.abilities()).contains(Ability.EXTERNAL);
        ContractContext restore = zone.action();
        kit.restore(restore);
        assertThat(restore.letGoSteps()).isEmpty();

        zone.machine.mount(1);
        ContractContext remove = zone.action();
        assertThatThrownBy(() -> kit.remove(remove)).isInstanceOf(KitException.class);
        assertThat(remove.letGoSteps())
                .singleElement()
                .satisfies(step -> assertThat(step.command().getLast()).endsWith("/dev/nvme1n1"));
    }

    @Test
    void aRemoveThatCannotTellWhetherTheVolumeIsInUseGivesTheGuardAStep() throws KitException {
        kit.restore(zone.action());
        zone.machine.write("proc/swaps/unreadable", "");

        ContractContext remove = zone.action();
        assertThatThrownBy(() -> kit.remove(remove)).hasMessageContaining("cannot tell");
        assertThat(remove.letGoSteps())
                .singleElement()
                .satisfies(step -> assertThat(step.command().getLast()).endsWith("/dev/nvme1n1"));
        assertThat(zone.attachments()).containsExactly("a ATTACHED");
    }

    @Test
    void aRemoveThatCannotFindTheDeviceGivesTheGuardAStepThatFails() throws KitException {
        kit.restore(zone.action());
        zone.machine.write("sys/block/nvme2n1/device/serial/unreadable", "");

        ContractContext remove = zone.action();
        assertThatThrownBy(() -> kit.remove(remove)).hasMessageContaining("cannot tell");
        assertThat(remove.letGoSteps()).containsExactly(LetGoStep.of("/bin/false"));
    }

    @Test
    void aMountFromAnEarlierAttachmentPreventsTheNextOne() throws KitException {
        kit.restore(zone.action());
        zone.machine.mount(1);
        volume.detach(zone.a).attach(zone.b, SDF);
        assertThat(kit.quickCheck(zone.action())).isInstanceOf(Health.Unknown.class);
        assertThat(failure(zone.action()).why()).contains("not attached to this instance, but /dev/nvme1n1 is mounted");
        assertThat(zone.attachments()).containsExactly("b ATTACHED");
    }

    @Test
    void aRemoveThatAwsRefusesOnlyWarns() throws KitException {
        kit.restore(zone.action());
        fault(Fault.on(Fault.ANY, DETACH).denied());
        ContractContext ctx = zone.action();
        kit.remove(ctx);
        assertThat(ctx.warnings()).singleElement().asString().contains("the next node detaches it", "ec2:" + DETACH);
    }

    @Test
    @Tag("long")
    void aRemoveThatGetsNoAnswerOnlyWarns() throws KitException {
        kit.restore(zone.action());
        zone.aws.sim().faults().regionHangs(REGION);
        ContractContext ctx = zone.action().within(Duration.ofSeconds(1));
        kit.remove(ctx);
        assertThat(ctx.warnings()).singleElement().asString().contains("the next node detaches it");
    }

    @Test
    void whatEndangersTheDataOrTheNextFailoverIsAWarning() throws KitException {
        volume.attach(zone.a, SDF).onTermination(zone.a, OnTermination.DELETE);
        ContractContext ctx = zone.action("instances=" + zone.b.id());
        kit.restore(ctx);
        assertThat(ctx.warnings())
                .satisfiesExactly(
                        it -> assertThat(it).contains("is not in the parameter instances"),
                        it -> assertThat(it).contains("DeviceName=/dev/sdf,Ebs={DeleteOnTermination=false}"));
        assertThat(kit.quickCheck(ctx)).isEqualTo(Health.healthy(String.join("; ", ctx.warnings())));
    }

    @Test
    void warmUpPlanAndPreflightChangeNothing() throws KitException {
        volume.attach(zone.b, SDF);
        kit.warmUp();
        assertThat(zone.aws.calls()).isEmpty();
        assertThat(kit.plan(zone.action()).steps())
                .extracting(Step::change)
                .startsWith(
                        "detach",
                        "wait until it is detached from " + zone.b.id(),
                        "attach to " + zone.a.id() + " as " + SDF);
        assertThat(problems()).isEmpty();

        SimInstance c = instanceInAnotherZone();
        fault(Fault.on(Fault.ANY, DETACH).denied());
        assertThat(problems("instances=" + zone.a.id() + "," + zone.b.id() + "," + c.id() + ",i-00000000"))
                .containsExactly(
                        "WARNING instance " + c.id(),
                        "WARNING instance i-00000000",
                        "ERROR ec2:DetachVolume from " + zone.a.id(),
                        "ERROR ec2:DetachVolume from " + zone.b.id());
        assertThat(zone.writes()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "AWS_MANAGED,   OK,      AWS manages",
        "BY_IAM,        OK,      IAM allows",
        "BY_KEY_POLICY, UNKNOWN, key's policy",
        "NONE,          ERROR,   lacks kms:CreateGrant",
        "DISABLED,      ERROR,   Disabled"
    })
    void aPlannedMoveIsRefusedOnlyIfThisNodeCannotUseTheKey(KmsKey.Access access, Severity severity, String why)
            throws KitException {
        volume.attach(zone.b, SDF).encrypt(access);

        assertThat(kit.preflight(zone.action()))
                .filteredOn(it -> it.what().equals("kms:CreateGrant on " + volume.keyArn()))
                .singleElement()
                .satisfies(it -> assertThat(it.severity()).isEqualTo(severity))
                .satisfies(it -> assertThat(it.why()).contains(why));
        if (severity == Severity.ERROR) {
            assertThatThrownBy(() -> prepare(Side.TARGET)).hasMessageContainingAll(volume.keyArn(), why);
            prepare(Side.OWNER);
            assertThat(zone.writes()).isEmpty();
        } else {
            prepare(Side.TARGET);
            kit.restore(zone.action());
            assertThat(zone.attachments()).containsExactly("a ATTACHED");
        }
    }

    @ParameterizedTest
    @CsvSource({"DescribeKey, kms:DescribeKey", "SimulatePrincipalPolicy, iam:SimulatePrincipalPolicy"})
    void aKeyThatCannotBeExaminedIsUnknownAndRefusesNoMove(String denied, String advice) throws KitException {
        volume.attach(zone.b, SDF).encrypt(KmsKey.Access.BY_IAM);
        fault(Fault.on(Fault.ANY, denied).denied());

        assertThat(problems()).containsExactly("UNKNOWN kms:CreateGrant on " + volume.keyArn());
        assertThat(kit.preflight(zone.action())).anyMatch(it -> it.next().contains(advice));
        prepare(Side.TARGET);
    }

    @Test
    void aMissingGrantIsUnknownIfTheKeysPolicyCannotBeRead() throws KitException {
        volume.attach(zone.b, SDF).encrypt(KmsKey.Access.NONE);
        fault(Fault.on(Fault.ANY, "GetKeyPolicy").denied());

        assertThat(problems()).containsExactly("UNKNOWN kms:CreateGrant on " + volume.keyArn());
        assertThat(kit.preflight(zone.action())).anyMatch(it -> it.why().contains("lacks kms:GetKeyPolicy"));
        prepare(Side.TARGET);
    }

    @Test
    void aRefusedKeyIsNamedWithThePermission() throws KitException {
        volume.encrypt(KmsKey.Access.NONE);

        KitException failure = failure(zone.action());

        assertThat(failure.kind()).isEqualTo(Kind.DENIED);
        assertThat(failure).hasMessageContainingAll(volume.keyArn(), "allow kms:CreateGrant");
    }

    @Test
    void aPlannedMoveIsRefusedIfTheAttachmentWouldFail() throws KitException {
        volume.attach(zone.b, SDF);
        zone.newVolume(MultiAttach.OFF).attach(zone.a, SDF);
        assertThatThrownBy(() -> prepare(Side.TARGET, "device-name=" + SDF)).hasMessageContaining("already uses");
        prepare(Side.TARGET, "instances=" + zone.a.id()); // the owner detaches it

        fault(Fault.on(Fault.ANY, ATTACH).throttle().times(1));
        prepare(Side.TARGET);
        fault(Fault.on(Fault.ANY, ATTACH).lostReply().times(1));
        prepare(Side.TARGET);

        fault(Fault.on(Fault.ANY, ATTACH).denied());
        assertThatThrownBy(() -> prepare(Side.TARGET)).hasMessageContaining("lacks ec2:AttachVolume");
        assertThat(zone.writes()).isEmpty();
    }

    @Test
    void dryRunsThatObjectOnlyToWhereTheVolumeIsAreExpected() throws KitException {
        String endpoint = "endpoint=" + zone.aws.answering().endpoint();
        assertThat(problems(endpoint)).isEmpty();

        volume.attach(zone.b, SDF);
        assertThat(problems(endpoint)).isEmpty();
    }

    private void prepare(Side side, String... changed) throws KitException {
        kit.prepareMove(zone.action(changed).moving(new Move(side, "node-b")));
    }

    private List<String> problems(String... changed) throws KitException {
        return kit.preflight(zone.action(changed)).stream()
                .filter(it -> it.severity() != Severity.OK)
                .map(it -> it.severity() + " " + it.what())
                .toList();
    }

    private SimInstance instanceInAnotherZone() {
        return zone.subnet.vpc().subnet("10.0.2.0/24", REGION + "c", "c").instance("c");
    }

    private void fault(Fault fault) {
        zone.aws.sim().faults().add(fault);
    }

    private KitException failure(ContractContext ctx) {
        return catchThrowableOfType(KitException.class, () -> kit.restore(ctx));
    }

    private KitException refusal(String... changed) throws KitException {
        KitException refusal = failure(zone.action(changed));
        assertThat(refusal.kind()).isEqualTo(Kind.DENIED);
        assertThat(zone.writes()).isEmpty();
        return refusal;
    }
}
