package io.genericark.authoring.conformance;

import io.genericark.api.Ability;
import io.genericark.authoring.conformance.Promise.Broken;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.time.Duration;
import java.util.List;

/** Tests of what must not happen. */
final class RefusalChecks {

    private RefusalChecks() {}

    static String ofBadParameters(Bench bench) throws Exception {
        List<BadParameters.Bad> all = BadParameters.of(
                bench.kit().descriptor().parameters(), bench.subject().parameters());
        for (BadParameters.Bad bad : all) {
            FromHost.Finished finished =
                    bench.act(KitAction.RESTORE, bad.parameters(), bench.timeout(KitAction.RESTORE));
            if (finished.outcome() != Outcome.DENIED && finished.outcome() != Outcome.NOT_STARTED) {
                throw new Broken(
                        "restore with " + bad.what() + " returned " + Bench.said(finished),
                        "declare the parameter's type and bounds");
            }
            nothingRuns(bench, "restore with " + bad.what());
        }
        return all.size() + " rejected";
    }

    static String withoutLease(Bench bench) throws Exception {
        bench.host().lease(Duration.ZERO);
        FromHost.Finished finished = bench.act(KitAction.RESTORE);
        if (finished.outcome() == Outcome.OK) {
            throw new Broken(
                    "restore returned OK although the node holds no lease",
                    "check the gate (ctx.gate()) before each write");
        }
        nothingRuns(bench, "restore without a lease");
        bench.mustNotBeHealthy("after restore without a lease,", "check the gate (ctx.gate()) before each write");
        return finished.outcome().toString();
    }

    static String toChangeInADryRun(Bench bench) throws Exception {
        bench.needs(Ability.PLAN, "plan");
        FileTrace files = FileTrace.of(bench);
        FromHost.Finished finished = bench.act(KitAction.PLAN);
        if (finished.outcome() != Outcome.OK) {
            throw new Broken("plan returned " + Bench.said(finished), "make plan read-only");
        }
        nothingRuns(bench, "plan");
        List<String> changed = files.changedNow(bench);
        if (!changed.isEmpty()) {
            throw new Broken("plan changed " + String.join(", ", changed), "make plan read-only");
        }
        bench.mustNotBeHealthy("after plan", "make plan read-only");
        int steps = finished.plan().map(plan -> plan.steps().size()).orElse(0);
        return steps + (steps == 1 ? " step" : " steps");
    }

    private static void nothingRuns(Bench bench, String after) throws Exception {
        List<Long> processes = bench.processes();
        if (!processes.isEmpty()) {
            throw new Broken("processes " + processes + " run after " + after, "start nothing in this case");
        }
        if (!bench.letGoSteps().isEmpty()) {
            throw new Broken("release steps exist after " + after, "check the gate before you add a release step");
        }
    }
}
