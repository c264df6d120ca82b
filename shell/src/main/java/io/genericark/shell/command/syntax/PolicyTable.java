package io.genericark.shell.command.syntax;

import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.FailedStop;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.FailoverAnswer;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.replication.ReplicationPolicy;
import io.genericark.core.resource.CheckAfterRemove;
import io.genericark.core.resource.DataOrigin;
import io.genericark.core.resource.KitMismatch;
import io.genericark.core.resource.LocalRecovery;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Switchback;
import io.genericark.core.state.ClusterState;
import io.genericark.shell.command.syntax.PolicyGroup.Default;
import io.genericark.shell.command.syntax.PolicyGroup.Row;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Every policy that users can set on a resource, grouped by the record that stores it. Parsing, help, completion, plans, export, {@code resource show} and
 * {@code docs/reference/policies.md} all follow from these rows.
 */
public final class PolicyTable {
    public static final PolicyGroup<Policy> RESOURCE = new PolicyGroup<>(
            Policy.DEFAULT,
            List.of(
                    new Row<>(
                            "check-interval",
                            PolicyType.duration("10s"),
                            Policy::checkIntervalMillis,
                            Policy::withCheckIntervalMillis,
                            """
            How often the node checks the resource while it is in service.
            Each check runs the kit's `quickCheck`. A shorter interval detects a failed service sooner and costs more CPU time.
            Heartbeats detect a failed node, whatever this interval is."""),
                    new Row<>("probe", PolicyType.PROBE, Policy::probe, Policy::withProbe, """
                            A request that the running service must answer, in addition to the kit's check.
                            Use it where the kit cannot notice a hang, as with a systemd unit. The probe runs after each `quickCheck` that passes,
                            within `check-timeout`, also if the kit has no check. A start counts only when it passes. It never confirms a stop.

                            - `http://127.0.0.1/health` passes with a status below 400. It follows no redirect, and accepts any certificate.
                            - `localhost:6379` passes when the service has accepted the connection. That misses a deadlock behind a thread that
                              still accepts, and any hang on Windows or behind a proxy such as Docker's. So prefer a URL or a command.
                            - `command:redis-cli ping` passes with exit code 0. `sh` runs the line as the node's user, on Linux only.

                            Silence counts as [unanswered](#unanswered). A refused connection, another status or another exit code is a
                            [failure](#failures). An unknown host or command is only a warning.
                            Only administrators can set a probe. Every role can read it, apart from the passwords that ark recognizes."""),
                    new Row<>("failures", PolicyType.count("1"), Policy::failuresToAct, Policy::withFailuresToAct, """
            How many checks in a row must fail before the node acts.
            With `failures=3` and `check-interval=10s`, the node tolerates two failed checks and acts on the third, about
            20 seconds after the first. One successful check resets the count.

            To act means to [repair](../kits/lifecycle.md#repairs) the resource on the same node, and to fail over if that does
            not help. This policy does not limit the number of failovers. It counts only checks that
            find the resource not in service; [`unanswered`](#unanswered) counts the checks that get no answer."""),
                    new Row<>(
                            "unanswered",
                            PolicyType.countOrNever("3"),
                            Policy::unansweredToAct,
                            Policy::withUnansweredToAct,
                            """
            For how many checks the service may be silent before it counts as hung.
            A check is unanswered when the service or its disk hangs. The node then asks again at once. Without any answer, it
            [repairs](../kits/lifecycle.md#repairs) the resource 3 s before the last of these checks would be due: after 17 s by
            default. It counts with `check-timeout` instead of `check-interval` if that is longer. With `1`, the node acts on the
            first unanswered check, and otherwise on the second at the earliest.

            With `0`, an unanswered check is only a warning. Use `0` if a failover cannot help, for example when all nodes
            mount the same NFS server."""),
                    new Row<>(
                            "restore-timeout",
                            PolicyType.duration("60s"),
                            Default.FROM_KIT,
                            Policy::restoreTimeoutMillis,
                            Policy::withRestoreTimeoutMillis,
                            """
            How long the kit may take to start the resource.
            A `restore` that takes longer is stopped and counts as failed. The same limit applies to `deepCheck`.
            More than two minutes declare a slow start, which gets all of that time in a [repair](../kits/lifecycle.md#repairs), too."""),
                    new Row<>(
                            "remove-timeout",
                            PolicyType.duration("30s"),
                            Default.FROM_KIT,
                            Policy::removeTimeoutMillis,
                            Policy::withRemoveTimeoutMillis,
                            """
            How long the kit may take to stop the resource gracefully.
            After that, the node stops the resource by force, and a [daemon](../kits/types.md) gets SIGKILL. A process that outlasts the `remove` of another kit may get half as much again."""),
                    new Row<>(
                            "check-after-remove",
                            PolicyType.oneOf(CheckAfterRemove.class),
                            Policy::checkAfterRemove,
                            Policy::withCheckAfterRemove,
                            """
            Whether `quickCheck` confirms that the resource has stopped.

            - `auto`: the kit's `checkAfterRemove` decides. If the kit has none, the check counts if the kit is a `daemon` or `managed`, or once it has failed before a start.
            - `on`: the resource has not stopped while its check says healthy, so no other node starts it.
            - `off`: the check is never called for a stopped service. Use it if the check stays healthy, as for a route, or
              if the check starts the service.

            See [How ark knows that a resource has stopped](stops.md)."""),
                    new Row<>(
                            "check-timeout",
                            PolicyType.duration("15s"),
                            Default.FROM_KIT,
                            Policy::checkTimeoutMillis,
                            Policy::withCheckTimeoutMillis,
                            """
            How long one `quickCheck` may take.
            A check of a local service that takes longer counts as [unanswered](#unanswered). A check that asks AWS or
            another machine and takes longer is only a warning."""),
                    new Row<>(
                            "recover-timeout",
                            PolicyType.duration("60s"),
                            Default.FROM_KIT,
                            Policy::recoverTimeoutMillis,
                            Policy::withRecoverTimeoutMillis,
                            """
            How long the kit may take to repair the resource on the same node.
            A `recover` that takes longer is stopped and counts as failed. For a daemon, more than two minutes also declare a slow restart."""),
                    new Row<>(
                            "local-recovery",
                            PolicyType.oneOf(LocalRecovery.class),
                            Policy::localRecovery,
                            Policy::withLocalRecovery,
                            """
            Whether the node tries to repair a failed resource before it fails over.
            With `on`, the node first runs the kit's `recover`, or else stops and starts the resource. With `off`, a failed resource
            fails over at once, the node does not repair drift such as a changed route, and `ark vip repair` is refused."""),
                    new Row<>(
                            "switchback",
                            PolicyType.oneOf(Switchback.class),
                            Policy::switchback,
                            Policy::withSwitchback,
                            """
            Whether the service moves back when a node with a better priority returns.
            The policy of the topmost resource applies to the whole service.

            - `intelligent`: the service stays where it is until you run `ark switchover`.
            - `automatic`: the service moves back, which interrupts it once more. It does not return to a node
              that you moved it away from, unless that node has left the cluster and rejoined since. Nor does it
              return to a node where it has failed, until `ark resource clear` or a restart of that node.

            Automatic switchback obeys [`failover`](#failover): `site` keeps it within the site, and `ask` and `notify`
            prevent it."""),
                    new Row<>(
                            "kit-mismatch",
                            PolicyType.oneOf(KitMismatch.class),
                            Policy::kitMismatch,
                            Policy::withKitMismatch,
                            """
            Whether the resource may move to a node that has a different copy of its kit.
            The cluster compares each node's kit with the kit that last ran the resource. `ark kit list --nodes` shows differences.

            - `avoid`: such a node gets the resource only if no other node can take it.
            - `refuse`: such a node never gets the resource, even if the service then stays down.
            - `allow`: such a node is treated like any other."""),
                    new Row<>(
                            "release",
                            PolicyType.durationUpTo(Policy.LONGEST_RELEASE_MILLIS, "12s"),
                            Default.FROM_KIT,
                            Policy::releaseMillis,
                            Policy::withReleaseMillis,
                            """
            How long a node that has lost its lease needs to stop the resource.
            The next node waits that long before it starts the resource, so a longer time makes the failover from a lost node
            slower. Raise it if stopping is slow, for example when unmounting a file system must write cached data first.
            The wait is never shorter than the cluster's `fence` time. With `0s`, the [type of the kit](../kits/types.md#the-forced-stop)
            decides: a script's release step gets 10 s, and a daemon, a unit, an address or a shipped database just the `fence` time."""),
                    new Row<>(
                            "deep-check-interval",
                            PolicyType.durationOrOff(1, "1h"),
                            Policy::deepCheckMillis,
                            Policy::withDeepCheckMillis,
                            """
            How often the node runs the kit's slower, more thorough `deepCheck`.
            A deep check that finds the resource not in service counts towards [`failures`](#failures). Any other finding is
            a warning. With `off`, only `ark resource check TAG --deep` runs a deep check."""),
                    new Row<>("data-origin", PolicyType.oneOf(DataOrigin.class), Policy::data, Policy::withData, """
                            On which data the resource may start, if its kit declares a data directory.
                            - `latest`: only on the data that its last owner wrote. See [A database starts only on its own data](../operate/data.md#a-database-starts-only-on-its-own-data).
                            - `any`: on whatever its node has. Use it for a cache, of which each node keeps its own copy."""),
                    new Row<>(
                            "compare",
                            PolicyType.PATHS,
                            policy -> policy.compared().paths(),
                            (policy, paths) ->
                                    policy.withCompared(policy.compared().withPaths(paths)),
                            """
            Files and directories that should be the same on all nodes of the resource.
            Nodes compare their content, mode and numeric owner, in addition to the files that the kit names. A difference is a
            note at first, and a warning after an hour. It never refuses a move. See [Compare files](../operate/diff.md)."""),
                    new Row<>(
                            "compare-except",
                            PolicyType.EXCLUSIONS,
                            policy -> policy.compared().exclusions(),
                            (policy, paths) ->
                                    policy.withCompared(policy.compared().withExclusions(paths)),
                            """
            Files and directories that may differ between the nodes.
            An absolute path excludes that file or directory, and a name without `/` excludes it in every directory. `*` stands
            for any part of a name. The exclusions also apply to the files that the kit names, so `/` turns the comparison off.""")));

    public static final PolicyGroup<FailoverPolicy> FAILOVER = new PolicyGroup<>(
            FailoverPolicy.DEFAULT,
            List.of(
                    new Row<>(
                            "failover",
                            PolicyType.oneOf(Failover.class),
                            FailoverPolicy::failover,
                            FailoverPolicy::withFailover,
                            """
            What happens when the resource fails, or when its node is lost or stopped.
            A service moves as a whole, so the strictest policy among its resources applies.

            - `automatic`: the service moves to the node with the best priority that can take it.
            - `site`: the service moves to the best node of the same site, and waits if there is none.
              `ark node set NODE site=NAME` assigns a site.
            - `ask`: the service waits for `ark failover approve TAG` or `ark failover reject TAG`, or until
              [`failover-timeout`](#failover-timeout) expires.
            - `notify`: the service waits. `ark status` and an event name the command that moves it.

            A waiting service starts again on its own node as soon as that node can take it. The policy does not limit your
            own requests: `ark resource start`, `ark switchover`, `ark node drain` and the removal of a node."""),
                    new Row<>(
                            "critical",
                            PolicyType.BOOLEAN,
                            FailoverPolicy::critical,
                            FailoverPolicy::withCritical,
                            """
            Whether the failure of the resource is worth a failover of its service.
            With `false`, a resource that cannot be repaired is stopped and retried on its node, and the rest of the service keeps running.
            It still counts as critical while a critical resource needs it. See [A service of several parts](../operate/parts.md)."""),
                    new Row<>(
                            "failover-timeout",
                            PolicyType.durationOrOff(0, "10m"),
                            FailoverPolicy::answerMillis,
                            FailoverPolicy::withAnswerMillis,
                            """
            How long `failover=ask` waits for your answer.
            After that time, [`failover-default`](#failover-default) is the answer. With `off`, the cluster waits indefinitely."""),
                    new Row<>(
                            "failover-default",
                            PolicyType.oneOf(FailoverAnswer.class),
                            FailoverPolicy::unanswered,
                            FailoverPolicy::withUnanswered,
                            """
            The answer to `failover=ask` when no operator answers in time.
            With `approve`, the service fails over. With `reject`, it waits for its own node, or is retried there."""),
                    new Row<>(
                            "switchback-delay",
                            PolicyType.durationOrOff(0, "10m"),
                            FailoverPolicy::switchbackDelayMillis,
                            FailoverPolicy::withSwitchbackDelayMillis,
                            """
            How long a returned node must stay healthy before `switchback=automatic` moves the service back.
            Healthy means that the node can take the service, no other node suspects it, and `ark doctor` reports no error
            there. Any interruption restarts the delay. The policy of the topmost resource applies."""),
                    new Row<>(
                            "rto",
                            PolicyType.durationOrOff(0, "30s"),
                            FailoverPolicy::rtoMillis,
                            FailoverPolicy::withRtoMillis,
                            """
            The longest outage with which a drill passes: the recovery time objective.
            The shortest one among the resources of a service applies. It changes nothing about a real failover.
            See [Drills](../operate/drills.md)."""),
                    new Row<>(
                            "reboot-after",
                            PolicyType.restartsOrOff(FailoverPolicy.MOST_RETRIES, "3"),
                            FailoverPolicy::rebootAfter,
                            FailoverPolicy::withRebootAfter,
                            """
            After how many failed restarts the machine reboots, if the service can run on no other node.
            The machine also reboots if the failed service cannot be stopped. There is no second reboot until the service has
            run for 10 minutes, and none during maintenance. See [One server](../guides/one-server.md)."""),
                    new Row<>(
                            "failed-stop",
                            PolicyType.oneOf(FailedStop.class),
                            FailoverPolicy::failedStop,
                            FailoverPolicy::withFailedStop,
                            """
            What happens when a resource cannot be stopped on its node.
            One resource with `fence` is enough for its whole service.

            - `block`: the service starts on no other node until the stop succeeds, or until you decide.
            - `fence`: if another node would start the service, the cluster shuts its node down. The other services of
              that node move away first. This needs fencing, and never happens while that node or one of its services
              is in maintenance.

            See [When a stop is blocked](../operate/stopping.md#when-a-stop-is-blocked).""")));

    public static final PolicyGroup<Colocation> COLOCATION = new PolicyGroup<>(
            Colocation.ANY,
            List.of(
                    new Row<>("avoid", PolicyType.TAGS, Colocation::avoid, Colocation::withAvoid, """
            Resources whose node this resource avoids if another node can take it.
            The policy applies when the cluster chooses a node; it moves nothing that is running. Each tag stands for its whole
            service."""),
                    new Row<>("never-with", PolicyType.TAGS, Colocation::neverWith, Colocation::withNeverWith, """
            Resources with which this resource never shares a node.
            The policy binds only the resource that has it. If `batch` has `never-with=db` and `db` fails over to the node of
            `batch`, then `batch` stops there, and starts on another node or waits. For a moment, both run on that node.
            If neither may displace the other, set the policy on both."""),
                    new Row<>("only-with", PolicyType.TAGS, Colocation::onlyWith, Colocation::withOnlyWith, """
            Resources whose node this resource must run on.
            If `cache` has `only-with=db`, it follows `db`. The policy sets no start order, and a failure of `cache` does not
            move `db`. If both must start in order and move together, use `ark resource depend cache db` instead.""")));

    public static final PolicyGroup<ReplicationPolicy> REPLICATION = new PolicyGroup<>(
            ReplicationPolicy.OFF,
            List.of(
                    new Row<>(
                            "replication",
                            PolicyType.oneOf(ReplicationPolicy.Mode.class),
                            ReplicationPolicy::mode,
                            ReplicationPolicy::withMode,
                            """
            Whether the resource is a database with a primary on its owner and a replica on each of its other nodes.
            The kit must be able to replicate. See [Replication](../operate/replication.md).

            - `synchronous`: a commit waits for replicas, and a failover loses no acknowledged write. When no replica follows,
              the primary goes on alone, and only it can be the next primary.
            - `strict`: the same, but commits wait until a replica follows again.
            - `asynchronous`: a commit waits for no replica. A replica takes over only within [`accept-loss`](#accept-loss)."""),
                    new Row<>(
                            "synchronous-copies",
                            PolicyType.countUpTo(ReplicationPolicy.MOST_COPIES, "1"),
                            ReplicationPolicy::copies,
                            ReplicationPolicy::withCopies,
                            """
            How many replicas must have a write before it is acknowledged.
            With more copies, commits are slower, and fewer replicas have to answer before a failover."""),
                    new Row<>(
                            "accept-loss",
                            PolicyType.AMOUNT,
                            ReplicationPolicy::acceptLoss,
                            ReplicationPolicy::withAcceptLoss,
                            """
            How far an asynchronous replica may be behind and still take over.
            The unit is the kit's, as `ark data` shows it: bytes for PostgreSQL. The primary checks its replicas every two
            seconds, so a failover can also lose the writes since its last check. With `0`, the cluster waits for the primary.""")));

    public static final List<PolicyGroup<?>> GROUPS = List.of(RESOURCE, FAILOVER, COLOCATION, REPLICATION);

    private PolicyTable() {}

    public static Stream<Row<?, ?>> rows() {
        return GROUPS.stream().flatMap(group -> group.rows().stream());
    }

    public static boolean has(String name) {
        return rows().anyMatch(row -> row.name().equals(name));
    }

    /** The value of every policy for a resource on which none was set. */
    public static Map<String, String> defaults(Policy ofKit) {
        var all = new LinkedHashMap<>(RESOURCE.texts(ofKit));
        all.putAll(FAILOVER.texts(FAILOVER.defaults()));
        all.putAll(COLOCATION.texts(COLOCATION.defaults()));
        all.putAll(REPLICATION.texts(REPLICATION.defaults()));
        return all;
    }

    /** The policies of a resource that do not have their default, by name. */
    public static Map<String, String> differences(ClusterState state, Resource resource) {
        var rules = state.policies().rules();
        var all = new LinkedHashMap<>(RESOURCE.differences(resource.policy()));
        all.putAll(FAILOVER.differences(rules.failoverOf(resource.tag())));
        all.putAll(COLOCATION.differences(rules.colocationOf(resource.tag())));
        all.putAll(REPLICATION.differences(state.replicationOf(resource.tag()).policy()));
        return all;
    }

    /** All policies with sample values, on one line. */
    static String synopsis() {
        return rows().map(row -> row.name() + "=" + row.type().sample()).collect(Collectors.joining(" "));
    }
}
