package io.genericark.crossregion;

import io.genericark.api.KitException;
import io.genericark.api.Preflight;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.Change.Necessity;
import io.genericark.aws.MoveTrial;
import io.genericark.aws.calls.DryRuns;
import io.genericark.aws.vip.observe.Observation;
import io.genericark.aws.vip.plan.PlanFinding;
import io.genericark.aws.vip.plan.PlanFinding.Kind;
import io.genericark.aws.vip.plan.VipChange;
import io.genericark.aws.vip.plan.VipChange.SourceDestCheckOff;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.Tgw;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.VpcId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The preflight findings of this kit: from the observed state, and from dry runs of the writes. */
record Examination(CrossRegionSettings wanted, Observation seen) {
    /** Makes a call on a client that sends dry runs only. */
    interface Trier {
        Ec2Writes at(Place place) throws KitException;
    }

    /** The tables and zones from which a restore would not route the VIPs here. */
    List<PlanFinding> missingRoutes() throws KitException {
        return seen.own().isEmpty()
                ? List.of()
                : Decision.of(wanted, seen, seen.own().get()).plan().findings().stream()
                        .filter(finding -> finding.kind() == Kind.MISSING || finding.kind() == Kind.ZONE)
                        .toList();
    }

    /** All other findings; blocks for the dry runs, for this time at most. */
    List<Preflight.Finding> findings(Duration timeLeft, Trier trier, boolean isRequested) throws KitException {
        if (seen.own().isEmpty()) {
            return List.of();
        }
        Eni own = seen.own().get();
        List<Preflight.Finding> all = new ArrayList<>();

        addNodes(all);
        addStrangers(all);
        Trial.Selection writes = new Trial(wanted, seen, own).writes();
        all.addAll(DryRuns.of(
                timeLeft,
                writes.chosen().stream()
                        .map(write -> attempt(write, own, () -> tryForPreflight(write, trier)))
                        .toList()));
        // A node repeats a preflight that leaves something unknown every few minutes, and this would never pass.
        if (isRequested && writes.omitted() > 0) {
            all.add(new Preflight.Finding(
                    Severity.UNKNOWN,
                    writes.omitted() + " more writes",
                    "they are tried only before a planned move, because dry runs use up the quota that a failover needs",
                    ""));
        }
        return all;
    }

    /** The dry runs before a planned move. */
    MoveTrial ofMove(RegionClients clients, Trier trier) {
        return new MoveTrial(
                clients.writes().stream()
                        .map(write -> new MoveTrial.Write(
                                write.step().target(),
                                Optional.of(Trial.permission(write)),
                                attempt(write, clients.own(), () -> tryForMove(write, trier))))
                        .toList(),
                clients);
    }

    private DryRuns.Attempt attempt(VipChange write, Eni own, DryRuns.Call call) {
        return new DryRuns.Attempt(Trial.name(write), whenRefused(write, own), Trial.expected(write), call);
    }

    private void tryForMove(VipChange write, Trier trier) throws KitException {
        trier.at(write.place()).make(Trial.isTargetJudged(write) ? write : Trial.harmless(write, seen.topology()));
    }

    /** No move is due, so the real target is sent only to a server that has just shown that it does not carry the request out. */
    private void tryForPreflight(VipChange write, Trier trier) throws KitException {
        Ec2Writes ec2 = trier.at(write.place());
        VipChange harmless = Trial.harmless(write, seen.topology());
        try {
            ec2.make(harmless);
        } catch (KitException answer) {
            if (!Trial.isTargetJudged(write) || harmless.equals(write) || !DryRuns.isVerdict(answer)) {
                throw answer;
            }
            ec2.make(write);
        }
    }

    /**
     * The severity of a refused dry run. It is only a warning for a change that can stay pending, and for a source/dest
     * check that is off already.
     */
    private static Severity whenRefused(VipChange write, Eni own) {
        boolean mayWait = write instanceof SourceDestCheckOff
                ? own.sourceDestCheck() == Eni.SourceDestCheck.OFF
                : write.necessity() == Necessity.DEFERRABLE;
        return mayWait ? Severity.WARNING : Severity.ERROR;
    }

    private void addNodes(List<Preflight.Finding> all) {
        long nodes = seen.topology().enis().stream()
                .flatMap(eni -> eni.node().stream())
                .distinct()
                .count();
        if (nodes < 2 && seen.topology().unread().isEmpty()) {
            all.add(
                    warning(
                            "the network interfaces of the other nodes",
                            "none was found. A terminated instance has none; routes to an unmarked one would be treated as foreign",
                            "if those nodes exist, tag their interfaces as set in the parameter node-tag, or list them in the parameter nodes"));
        }
    }

    /** Accounts whose tables route to this node, or should, but for which no role is configured. */
    private void addStrangers(List<Preflight.Finding> all) {
        Set<String> known = seen.rights().keySet().stream().map(Place::account).collect(Collectors.toSet());
        Set<VpcId> vpcs = seen.topology().vpcs().stream().map(vpc -> vpc.id()).collect(Collectors.toSet());
        Set<TgwId> tgws = seen.topology().tgws().stream().map(Tgw::id).collect(Collectors.toSet());
        Set<String> strangers = new TreeSet<>();
        for (Attachment attachment : seen.topology().attachments()) {
            @Nullable
            String stranger = switch (attachment) {
                case Attachment.ToVpc to ->
                    vpcs.contains(to.vpc()) ? null : to.vpc().value();
                case Attachment.Peering peering -> stranger(peering, tgws, known);
                case Attachment.End _ -> null;
            };
            if (stranger != null && attachment.state() == Attachment.State.AVAILABLE) {
                strangers.add(stranger);
            }
        }
        if (!strangers.isEmpty() && seen.topology().unread().isEmpty()) {
            all.add(warning(
                    "what is attached to the transit gateways",
                    "tables of " + String.join(", ", strangers)
                            + " are not read: they belong to other accounts, and no roles for those are configured",
                    "add a role of each account whose clients need the VIP to the parameter roles"));
        }
    }

    private static @Nullable String stranger(Attachment.Peering peering, Set<TgwId> seen, Set<String> known) {
        for (Attachment.Side side : List.of(peering.requester(), peering.accepter())) {
            if (!seen.contains(side.tgw()) && !known.contains(side.place().account())) {
                return side.tgw() + " in " + side.place();
            }
        }
        return null;
    }

    private static Preflight.Finding warning(String what, String why, String next) {
        return new Preflight.Finding(Severity.WARNING, what, why, next);
    }
}
