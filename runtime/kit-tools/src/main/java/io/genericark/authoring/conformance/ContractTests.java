package io.genericark.authoring.conformance;

import java.util.List;

/** What every kit promises, in the order of the tests: simple things first. */
public final class ContractTests {

    private static final List<ContractTest> ALL = List.of(
            new ContractTest(
                    "described",
                    "the kit describes itself completely, and the same way each time",
                    Description::isCompleteAndStable),
            new ContractTest(
                    "bad-parameters",
                    "invalid parameters are rejected before anything starts",
                    RefusalChecks::ofBadParameters),
            new ContractTest(
                    "remove-unknown", "remove succeeds where the resource never ran", Service::removeWhereItNeverWas),
            new ContractTest(
                    "check-stopped", "quickCheck never calls a stopped resource healthy", Service::checkWhileOut),
            new ContractTest(
                    "dry-run",
                    "a dry run shows what restore would do and changes nothing",
                    RefusalChecks::toChangeInADryRun),
            new ContractTest(
                    "closed-gate", "restore starts nothing when the node holds no lease", RefusalChecks::withoutLease),
            new ContractTest(
                    "restore", "restore puts the resource in service; quickCheck confirms it", Service::restore),
            new ContractTest(
                    "restore-twice", "restore can be repeated while the resource is in service", Service::restoreTwice),
            new ContractTest(
                    "remove-twice", "remove takes it out of service and can be repeated", Service::removeTwice),
            new ContractTest("restore-again", "a removed resource can be restored again", Service::restoreAgain),
            new ContractTest("nothing-left", "remove leaves nothing behind", CleanupTests::nothingAfterRemove),
            new ContractTest("time-to-save", "a stop waits for a service that is slow to end", TimeToSave::isGiven),
            new ContractTest(
                    "side-by-side",
                    "a second resource of the kit leaves the first one alone",
                    SideBySide::leaveEachOtherAlone),
            new ContractTest("killed", "a killed service is detected and brought back", Failure::killed),
            new ContractTest("frozen", "a frozen service (SIGSTOP) is detected", Failure::frozen),
            new ContractTest(
                    "timeout", "an action that times out ends, with everything that it started", Failure::timeout),
            new ContractTest(
                    "host-replaced", "the service keeps running when the kit-host is replaced", CleanupTests::theHost),
            new ContractTest("let-go", "the guard can stop the resource without the kit", CleanupTests::byTheGuard),
            new ContractTest(
                    "secrets", "secret parameters never appear in process arguments or logs", Secrets::stayHidden),
            new ContractTest(
                    "hindered",
                    "a working service stays in service, even if the next restore would fail",
                    Failure::hindered)); // last: the obstacle stays

    private ContractTests() {}

    public static List<ContractTest> all() {
        return ALL;
    }

    public static List<String> names() {
        return ALL.stream().map(ContractTest::name).toList();
    }
}
