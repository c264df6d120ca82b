package io.genericark.authoring.conformance;

import io.genericark.api.Ability;
import io.genericark.authoring.conformance.ContractTest.Broken;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.util.List;

/** Tests of what must not happen. */
final class RefusalChecks {

    private RefusalChecks() {}

    static String ofBadParameters(KitFixture fixture) throws Exception {
        List<BadParameters.Bad> all =
                BadParameters.of(fixture.kit(), fixture.subject().parameters());
        for (BadParameters.Bad bad : all) {
            FromHost.Finished finished =
                    fixture.act(KitAction.RESTORE, bad.parameters(), fixture.timeout(KitAction.RESTORE));
            if (finished.outcome() != Outcome.DENIED && finished.outcome() != Outcome.NOT_STARTED) {
                throw new Broken(
                        "restore with " + bad.what() + " returned " + KitFixture.describe(finished),
                        "declare the parameter's type and bounds");
            }
            nothingRuns(fixture, "restore with " + bad.what());
        }
        return all.size() + " rejected";
    }

    static String withoutLease(KitFixture fixture) throws Exception {
        fixture.host().lease(Duration.ZERO);
        FromHost.Finished finished = fixture.act(KitAction.RESTORE);
        if (finished.outcome() == Outcome.OK) {
            throw new Broken(
                    "restore returned OK although the node holds no lease",
                    "check the gate (ctx.gate()) before each write");
        }
        nothingRuns(fixture, "restore without a lease");
        fixture.mustLookStopped("after restore without a lease,", "check the gate (ctx.gate()) before each write");
        return finished.outcome().toString();
    }

    static String toChangeInADryRun(KitFixture fixture) throws Exception {
        fixture.needs(Ability.PLAN, "plan");
        FileTrace files = FileTrace.of(fixture);
        FromHost.Finished finished = fixture.act(KitAction.PLAN);
        if (finished.outcome() != Outcome.OK) {
            throw new Broken("plan returned " + KitFixture.describe(finished), "make plan read-only");
        }
        nothingRuns(fixture, "plan");
        List<String> changed = files.changedNow(fixture);
        if (!changed.isEmpty()) {
            throw new Broken("plan changed " + String.join(", ", changed), "make plan read-only");
        }
        fixture.mustLookStopped("after plan", "make plan read-only");
        int steps = finished.plan().map(plan -> plan.steps().size()).orElse(0);
        return steps + (steps == 1 ? " step" : " steps");
    }

    private static void nothingRuns(KitFixture fixture, String after) throws Exception {
        List<Long> processes = fixture.processes();
        if (!processes.isEmpty()) {
            throw new Broken("processes " + processes + " run after " + after, "start nothing in this case");
        }
        if (!fixture.releaseSteps().isEmpty()) {
            throw new Broken("release steps exist after " + after, "check the gate before you add a release step");
        }
    }
}
