package io.genericark.ebsvolume;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.calls.DryRuns;
import io.genericark.aws.calls.KeyAccess;
import io.genericark.ebsvolume.VolumeChange.Force;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What a preflight checks in addition to the plan: whether this node may attach the volume, use its key, and detach it from each
 * instance, and whether those instances can have it.
 *
 * @param trial the calls as dry runs
 */
record VolumeExamination(VolumeSettings wanted, ObservedVolume seen, VolumeApi trial, KeyAccess keys) {

    /**
     * The codes that a dry run may get: the volume is attached to one instance at most, so most of the calls do not fit its
     * current state.
     */
    private static final Set<String> ELSEWHERE = Set.of("VolumeInUse", "InvalidAttachment.NotFound", "IncorrectState");

    /**
     * The dry run before a planned move; none if the volume is attached here. Refuses the move if this node could not attach the volume for
     * another reason. A key that cannot be examined within the limit refuses nothing.
     */
    List<DryRuns.Attempt> trialOfMove(Duration limit) throws KitException {
        Refusals refusals = new Refusals(wanted, seen);
        Optional<KitException> unsuitable = refusals.unsuitable();
        if (unsuitable.isPresent()) {
            throw unsuitable.get();
        }
        if (seen.here().isPresent()) {
            return List.of();
        }
        if (seen.disk() instanceof ObservedVolume.Disk.InUse(String uses)) {
            throw refusals.stillUsed(uses);
        }
        String name = refusals.freeDeviceName().orElseThrow(refusals::noDeviceName);
        String what = wanted.volume() + " could not be attached to this node";
        for (Finding it : key(limit)) {
            if (it.severity() == Severity.ERROR) {
                throw new KitException(Kind.DENIED, what, it.what() + ": " + it.why(), it.next());
            }
        }
        return List.of(attachment(name));
    }

    private DryRuns.Attempt attachment(String deviceName) {
        String own = seen.own().instance();
        return new DryRuns.Attempt(
                VolumeApi.ATTACH + " to " + own,
                Severity.ERROR,
                ELSEWHERE,
                () -> trial.attach(wanted.volume(), seen.volume().key(), own, deviceName));
    }

    private List<Finding> key(Duration limit) throws KitException {
        Optional<String> key = seen.volume().key();
        return key.isEmpty() ? List.of() : List.of(keys.of(key.get(), Severity.ERROR, limit));
    }

    /** All findings; blocks for this time at most. */
    List<Finding> findings(Duration timeLeft) throws KitException {
        Refusals refusals = new Refusals(wanted, seen);
        if (refusals.unsuitable().isPresent()) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>();
        List<DryRuns.Attempt> attempts = new ArrayList<>();
        refusals.freeDeviceName().ifPresent(name -> attempts.add(attachment(name)));
        for (String instance : wanted.instances()) {
            unfit(instance)
                    .ifPresentOrElse(
                            findings::add,
                            () -> attempts.add(new DryRuns.Attempt(
                                    VolumeApi.DETACH + " from " + instance,
                                    Severity.ERROR,
                                    ELSEWHERE,
                                    () -> trial.detach(wanted.volume(), instance, Force.NO))));
        }
        Duration share = timeLeft.dividedBy(seen.volume().key().isPresent() ? 2 : 1);
        findings.addAll(DryRuns.of(share, attempts));
        findings.addAll(key(share));
        return List.copyOf(findings);
    }

    private Optional<Finding> unfit(String id) {
        Optional<ObservedVolume.Instance> instance =
                seen.instance(id).filter(it -> !it.state().equals("terminated"));
        if (instance.isEmpty()) {
            return Optional.of(new Finding(
                    Severity.WARNING,
                    "instance " + id,
                    "it is terminated, or does not exist in " + seen.region(),
                    "set the parameter instances to those that the nodes have now"));
        }
        return instance.map(ObservedVolume.Instance::zone)
                .filter(zone -> !zone.equals(seen.volume().zone()))
                .map(zone -> new Finding(
                        Severity.WARNING,
                        "instance " + id,
                        "it is in " + zone + ", so it cannot take over " + wanted.volume() + " in "
                                + seen.volume().zone(),
                        Refusals.ACROSS_ZONES));
    }
}
