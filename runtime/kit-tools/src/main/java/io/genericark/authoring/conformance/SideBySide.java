package io.genericark.authoring.conformance;

import io.genericark.api.Ability;
import io.genericark.authoring.conformance.ContractTest.Broken;
import io.genericark.authoring.conformance.ContractTest.NotTried;
import io.genericark.authoring.conformance.SecondParameters.Difference;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import java.util.List;

/** Tests a second resource of the kit next to the first one. */
final class SideBySide {
    private static final String KEEP_APART =
            "put the tag (ARK_TAG, ctx.tag) into the names of PID files, sockets and locks, and stop only the"
                    + " resource's own processes";
    private static final String OWN_SERVER =
            "let each resource start its own processes; start a server that several resources use with"
                    + " ctx.exec(..., { shared: true })";

    private final KitFixture fixture;
    private final SecondParameters parameters;
    private final TestedResource second;

    private SideBySide(KitFixture fixture, SecondParameters parameters) {
        this.fixture = fixture;
        this.parameters = parameters;
        this.second = fixture.second(parameters.values());
    }

    /** A resource in service, with the processes that it had then. */
    private record Served(String which, TestedResource resource, List<Long> processes) {}

    /** The second resource is restored, recovered and removed while the first one is in service; then the other way round. */
    static String leaveEachOtherAlone(KitFixture fixture) throws Exception {
        SecondParameters parameters =
                SecondParameters.of(fixture.kit().descriptor().parameters(), fixture.subject());
        fixture.inService();
        fixture.mustBeHealthy("after restore");
        SideBySide two = new SideBySide(fixture, parameters);
        two.secondLeavesFirstAlone();
        two.firstLeavesSecondAlone();
        String differs = parameters.text(fixture.subject().parameters());
        return differs.isEmpty() ? "" : "the second resource had " + differs;
    }

    private void secondLeavesFirstAlone() throws Exception {
        Served first = new Served("first", fixture.first(), fixture.processes());
        FromHost.Finished restored = fixture.act(second, KitAction.RESTORE);
        mustServe(first, "a second resource was restored", KEEP_APART);
        mustRun(restored, Outcome.OK, "restore");
        if (fixture.can(Ability.QUICK_CHECK)) {
            mustRun(fixture.act(second, KitAction.QUICK_CHECK), Outcome.HEALTHY, "quickCheck");
        }
        if (fixture.can(Ability.RECOVER)) {
            FromHost.Finished recovered = fixture.act(second, KitAction.RECOVER);
            mustServe(first, "the second resource was recovered", KEEP_APART);
            mustRun(recovered, Outcome.OK, "recover");
        }
        FromHost.Finished removed = fixture.act(second, KitAction.REMOVE);
        mustServe(first, "the second resource was removed", KEEP_APART);
        if (removed.outcome() != Outcome.OK) {
            throw new Broken("remove of the second resource returned " + KitFixture.describe(removed), KEEP_APART);
        }
    }

    private void firstLeavesSecondAlone() throws Exception {
        mustRun(fixture.act(second, KitAction.RESTORE), Outcome.OK, "restore");
        Served served = new Served("second", second, fixture.processes(second));
        FromHost.Finished removed = fixture.act(fixture.first(), KitAction.REMOVE);
        mustServe(served, "the first resource was removed", OWN_SERVER);
        if (removed.outcome() != Outcome.OK) {
            throw new Broken("remove of the first resource returned " + KitFixture.describe(removed), KEEP_APART);
        }
    }

    /** Requires an action of the second resource to succeed. A failure is the kit's fault only if the author said that both can run. */
    private void mustRun(FromHost.Finished seen, Outcome wanted, String action) throws Broken, NotTried {
        if (seen.outcome() == wanted) {
            return;
        }
        String what = action + " of a second resource returned " + KitFixture.describe(seen);
        if (parameters.difference() == Difference.GIVEN) {
            throw new Broken(what, KEEP_APART);
        }
        throw new NotTried(what + ". Next: add --second NAME=VALUE for each parameter in which two resources differ");
    }

    private void mustServe(Served served, String when, String next) throws Exception {
        String trouble = trouble(served);
        if (trouble.isEmpty()) {
            return;
        }
        if (parameters.difference() == Difference.NONE) {
            throw new NotTried("two resources with the same parameters stand for the same service: when " + when + ", "
                    + trouble + ". Next: add --second NAME=VALUE if the kit is for several");
        }
        throw new Broken("when " + when + ", " + trouble, next);
    }

    private String trouble(Served served) throws Exception {
        if (!fixture.stillRuns(served.resource(), served.processes())) {
            return "the processes of the " + served.which() + " one ended";
        }
        if (!fixture.can(Ability.QUICK_CHECK)) {
            return "";
        }
        FromHost.Finished seen = fixture.act(served.resource(), KitAction.QUICK_CHECK);
        return seen.outcome() == Outcome.HEALTHY
                ? ""
                : "quickCheck of the " + served.which() + " one returned " + KitFixture.describe(seen);
    }
}
