package io.genericark.authoring.conformance;

import java.util.List;

/** What every kit promises, in the order of the tests: simple things first. */
public final class Promises {

    private static final List<Promise> ALL = List.of(
            new Promise(
                    "described",
                    "the kit describes itself completely, and the same way each time",
                    Description::isCompleteAndStable),
            new Promise(
                    "bad-parameters",
                    "invalid parameters are rejected before anything starts",
                    RefusalChecks::ofBadParameters),
            new Promise(
                    "remove-unknown", "remove succeeds where the resource never ran", Service::removeWhereItNeverWas),
            new Promise("check-stopped", "quickCheck never calls a stopped resource healthy", Service::checkWhileOut),
            new Promise(
                    "dry-run",
                    "a dry run shows what restore would do and changes nothing",
                    RefusalChecks::toChangeInADryRun),
            new Promise(
                    "closed-gate", "restore starts nothing when the node holds no lease", RefusalChecks::withoutLease),
            new Promise("restore", "restore puts the resource in service; quickCheck confirms it", Service::restore),
            new Promise(
                    "restore-twice", "restore can be repeated while the resource is in service", Service::restoreTwice),
            new Promise("remove-twice", "remove takes it out of service and can be repeated", Service::removeTwice),
            new Promise("restore-again", "a removed resource can be restored again", Service::restoreAgain),
            new Promise("nothing-left", "remove leaves nothing behind", Leaving::nothingAfterRemove),
            new Promise(
                    "side-by-side",
                    "a second resource of the kit leaves the first one alone",
                    SideBySide::leaveEachOtherAlone),
            new Promise("killed", "a killed service is detected and brought back", Failure::killed),
            new Promise("frozen", "a frozen service (SIGSTOP) is detected", Failure::frozen),
            new Promise("timeout", "an action that times out ends, with everything that it started", Failure::timeout),
            new Promise("host-replaced", "the service keeps running when the kit-host is replaced", Leaving::theHost),
            new Promise("let-go", "the guard can stop the resource without the kit", Leaving::byTheGuard),
            new Promise("secrets", "secret parameters never appear in process arguments or logs", Secrets::stayHidden),
            new Promise(
                    "hindered",
                    "a working service stays in service, whatever the next restore would stumble over",
                    Failure::hindered)); // last: the obstacle stays

    private Promises() {}

    /** All of them. */
    public static List<Promise> all() {
        return ALL;
    }

    /** Their names. */
    public static List<String> names() {
        return ALL.stream().map(Promise::name).toList();
    }
}
