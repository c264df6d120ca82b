package io.genericark.simulation;

import java.util.ArrayList;
import java.util.List;

/** Creates all invariants, new for each run. */
final class Invariants {
    private Invariants() {}

    /** Whether this is one of the rules by which at most one node acts. */
    static boolean isAboutSafety(Invariant invariant) {
        return invariant instanceof OneActs
                || invariant instanceof ActsUnderLease
                || invariant instanceof LeaseEndsBeforeLoss
                || invariant instanceof EpochsGrow;
    }

    static List<Invariant> all() {
        return new ArrayList<>(List.of(
                new OneActs(),
                new ActsUnderLease(),
                new LearnsOfItsLoss(),
                new FrozenBriefly(),
                new LeaseEndsBeforeLoss(),
                new StartsEmptyHanded(),
                new EpochsGrow(),
                new ChildrenBeforeParents(),
                new PlacedWithQuorum(),
                new LeftRunsNowhereElse(),
                new PlacedWhereKitsAre(),
                new MixedSystems(),
                new TriedAgainInTime(),
                new SwitchoversLast(),
                new HealthNeverBounces(),
                new MaintenanceMovesNothing(),
                new MaintenanceHoldsService(),
                new DrainStrandsNothing(),
                new FailuresOutlastTime(),
                new StartsWhereItRan(),
                new QuorumEndsInOrder(),
                new UnprotectedStays(),
                new ShutsOnlyLostNodesDown(),
                new ConfirmedOffIsOff(),
                new FencedForAService(),
                new HealthyServicesStay(),
                new OkSurvivesAnyLoss(),
                new NotifyMovesNothing(),
                new KeepsItsParameters(),
                new WakesInTime(),
                new ReplicasAgree(),
                new HistoryFollowsTheState(),
                new RunsBesideWhatItMay(),
                new SettlesAndStays()));
    }
}
