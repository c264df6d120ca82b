package io.genericark.authoring.conformance;

import io.genericark.api.Ability;
import io.genericark.authoring.conformance.Promise.Broken;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.util.List;

/** Tests of normal operation: into service and out of it, repeatedly. */
final class Service {

    private static final String MEND_REMOVE = "make remove wait until everything of the resource has stopped";

    private Service() {}

    static String removeWhereItNeverWas(Bench bench) throws Exception {
        bench.must(KitAction.REMOVE);
        return "";
    }

    static String checkWhileOut(Bench bench) throws Exception {
        bench.needs(Ability.QUICK_CHECK, "quickCheck, so the resource is not monitored");
        var seen = bench.look();
        bench.mustNotBeHealthy(
                "before the first restore,",
                "make quickCheck test this resource's own service, at the port and address in its parameters");
        return seen.outcome().toString();
    }

    static String restore(Bench bench) throws Exception {
        bench.inService();
        bench.mustBeHealthy("after restore");
        return bench.can(Ability.QUICK_CHECK) ? "" : "the kit has no quickCheck, so the resource is not monitored";
    }

    static String restoreTwice(Bench bench) throws Exception {
        bench.inService();
        List<Long> before = bench.processes();
        bench.must(KitAction.RESTORE);
        bench.mustBeHealthy("after a second restore");
        return bench.stillRuns(before)
                ? ""
                : "it restarted the service, which interrupts clients; better leave a running service alone";
    }

    static String removeTwice(Bench bench) throws Exception {
        bench.inService();
        bench.must(KitAction.REMOVE);
        bench.mustNotBeHealthy("after remove", MEND_REMOVE);
        bench.must(KitAction.REMOVE);
        bench.mustNotBeHealthy("after a second remove", MEND_REMOVE);
        return "";
    }

    static String restoreAgain(Bench bench) throws Exception {
        bench.inService();
        bench.must(KitAction.REMOVE);
        var again = bench.act(KitAction.RESTORE);
        if (again.outcome() != Outcome.OK) {
            throw new Broken(
                    "after restore and remove, a second restore returned " + Bench.said(again),
                    "make remove delete whatever blocks the next restore");
        }
        bench.mustBeHealthy("after the second restore,");
        return "";
    }
}
