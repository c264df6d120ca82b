package io.genericark.elasticip;

import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.calls.DryRuns;
import io.genericark.aws.calls.PreflightFindings;
import io.genericark.aws.network.IpAddress;
import io.genericark.elasticip.EipChange.Associate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What a preflight checks besides the plan: whether this node may make the writes of a restore and a remove, and what they need.
 *
 * @param api reads
 * @param trial the same calls as dry runs
 */
record EipExamination(AddressApi api, AddressApi trial) {

    /** All findings; blocks for this time at most. */
    List<Finding> findings(EipSettings wanted, ObservedAddresses observed, Duration timeLeft) throws KitException {
        Optional<Associate> association = EipPlan.association(wanted, observed);
        if (association.isEmpty()) {
            return List.of();
        }
        List<Finding> findings = new ArrayList<>(DryRuns.of(timeLeft, attempts(association.get())));
        if (association.get().address().association().isEmpty()) {
            findings.add(new Finding(
                    Severity.UNKNOWN,
                    "ec2:DisassociateAddress",
                    "it cannot be tried while the address is not associated",
                    "check again when the resource is in service"));
        }
        findings.add(internetGateway(observed.own()));
        unconfigured(association.get().privateIp(), observed.own()).ifPresent(findings::add);
        return List.copyOf(findings);
    }

    /** The dry runs to make. The one that ends an association is possible only if there is one. */
    private List<DryRuns.Attempt> attempts(Associate it) {
        List<DryRuns.Attempt> attempts = new ArrayList<>();
        attempts.add(attempt(trial, it));
        it.address()
                .association()
                .ifPresent(before -> attempts.add(new DryRuns.Attempt(
                        "ec2:DisassociateAddress", Severity.ERROR, () -> trial.disassociate(it.address(), before))));
        return attempts;
    }

    /** The dry run of an association. */
    static DryRuns.Attempt attempt(AddressApi trial, Associate it) {
        return new DryRuns.Attempt(
                "ec2:AssociateAddress", Severity.ERROR, () -> trial.associate(it.address(), it.to(), it.privateIp()));
    }

    private Finding internetGateway(ObservedAddresses.Interface own) {
        String what = "internet gateway of " + own.vpc();
        try {
            return api.hasInternetGateway(own.vpc())
                    ? new Finding(Severity.OK, what, "it is attached", "")
                    : new Finding(
                            Severity.ERROR,
                            what,
                            "there is none, so AWS refuses to associate an Elastic IP",
                            "attach an internet gateway to the VPC, and route to it from the nodes' subnets");
        } catch (KitException e) {
            return PreflightFindings.refused(what, Severity.UNKNOWN, e);
        }
    }

    /** A warning if the operating system lacks the private address. It always has the primary one, but not necessarily a further one. */
    static Optional<Finding> unconfigured(IpAddress target, ObservedAddresses.Interface own) {
        boolean primary = own.privateIps().getFirst().address().equals(target);
        return primary || target.mayBeHere()
                ? Optional.empty()
                : Optional.of(new Finding(
                        Severity.WARNING,
                        "private address " + target,
                        "this node's operating system does not have it, so no client is answered",
                        "add it on this node: `ip address add " + target
                                + "/32 dev INTERFACE`, and in its network configuration"));
    }
}
