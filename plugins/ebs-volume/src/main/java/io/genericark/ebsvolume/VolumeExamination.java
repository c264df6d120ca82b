package io.genericark.ebsvolume;

import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.calls.DryRuns;
import io.genericark.ebsvolume.VolumeChange.Force;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a preflight checks in addition to the plan: whether this node may attach the volume and detach it from each instance, and whether
 * those instances can have it.
 *
 * @param trial the calls as dry runs
 */
record VolumeExamination(VolumeSettings wanted, ObservedVolume seen, VolumeApi trial) {

    /** All findings; blocks for this time at most. */
    List<Finding> findings(Duration timeLeft) throws KitException {
        Refusals refusals = new Refusals(wanted, seen);
        if (refusals.unsuitable().isPresent()) {
            return List.of();
        }
        String own = seen.own().instance();
        List<Finding> findings = new ArrayList<>();
        List<DryRuns.Attempt> attempts = new ArrayList<>();
        refusals.freeDeviceName()
                .ifPresent(name -> attempts.add(new DryRuns.Attempt(
                        VolumeApi.ATTACH + " to " + own,
                        Severity.ERROR,
                        () -> trial.attach(wanted.volume(), own, name))));
        for (String instance : wanted.instances()) {
            unfit(instance)
                    .ifPresentOrElse(
                            findings::add,
                            () -> attempts.add(new DryRuns.Attempt(
                                    VolumeApi.DETACH + " from " + instance,
                                    Severity.ERROR,
                                    () -> trial.detach(wanted.volume(), instance, Force.NO))));
        }
        findings.addAll(DryRuns.of(timeLeft, attempts));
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
