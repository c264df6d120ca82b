package io.genericark.authoring.conformance;

import io.genericark.api.Ability;
import io.genericark.authoring.conformance.ContractTest.Broken;
import io.genericark.authoring.conformance.ContractTest.NotTried;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.util.List;

/** Tests of normal operation: into service and out of it, repeatedly. */
final class Service {

    private static final String MEND_REMOVE = "make remove wait until everything of the resource has stopped";

    private Service() {}

    static String removeWhereItNeverWas(KitFixture fixture) throws Exception {
        fixture.must(KitAction.REMOVE);
        return "";
    }

    static String checkWhileOut(KitFixture fixture) throws Exception {
        fixture.needs(Ability.QUICK_CHECK, "quickCheck, so the resource is not monitored");
        if (!fixture.isCheckedWhenStopped()) {
            throw new NotTried("by the kit's declaration, its check says nothing about a stopped resource");
        }
        var seen = fixture.checkStopped();
        fixture.mustLookStopped(
                "before the first restore,",
                "make quickCheck test this resource's own service, at the port and address in its parameters");
        return seen.outcome().toString();
    }

    static String restore(KitFixture fixture) throws Exception {
        fixture.inService();
        fixture.mustBeHealthy("after restore");
        return fixture.can(Ability.QUICK_CHECK) ? "" : "the kit has no quickCheck, so the resource is not monitored";
    }

    static String restoreTwice(KitFixture fixture) throws Exception {
        fixture.inService();
        List<Long> before = fixture.processes();
        fixture.must(KitAction.RESTORE);
        fixture.mustBeHealthy("after a second restore");
        return fixture.stillRuns(before)
                ? ""
                : "it restarted the service, which interrupts clients; better leave a running service alone";
    }

    static String removeTwice(KitFixture fixture) throws Exception {
        fixture.inService();
        fixture.must(KitAction.REMOVE);
        fixture.mustLookStopped("after remove", MEND_REMOVE);
        fixture.must(KitAction.REMOVE);
        fixture.mustLookStopped("after a second remove", MEND_REMOVE);
        return "";
    }

    static String restoreAgain(KitFixture fixture) throws Exception {
        fixture.inService();
        fixture.must(KitAction.REMOVE);
        var again = fixture.act(KitAction.RESTORE);
        if (again.outcome() != Outcome.OK) {
            throw new Broken(
                    "after restore and remove, a second restore returned " + KitFixture.describe(again),
                    fixture.kit().leftToArk().contains(KitAction.REMOVE)
                            ? "make restore cope with what an earlier run has left"
                            : "make remove delete whatever blocks the next restore");
        }
        fixture.mustBeHealthy("after the second restore,");
        return "";
    }
}
