package io.genericark.kithost.adapter;

import java.util.Map;
import java.util.Optional;

/** The fence agents and options with which "off" does not mean that the machine is off. Pure. */
final class UnsafeFenceAgents {

    private static final String POWER = "use an agent that controls the power, such as fence:ipmilan or fence:redfish";
    private static final String FABRIC = "it cuts a node off from its disks or network, but leaves it running";

    /** The unsafe agents that must be known by name, because their meta-data is like that of a power switch, or they have none. */
    private static final Map<String, Objection> BY_NAME = Map.of(
            "ack_manual",
            new Objection(
                    "it only asks an administrator",
                    POWER + "; to confirm by hand that a node is off: ark node confirm-lost NODE"),
            "aws_vpc_net",
            new Objection(FABRIC, "use the kit ec2-fencing"),
            "crosslink",
            new Objection("it takes a node that does not answer a ping for off", POWER),
            "dummy",
            new Objection("it only pretends to power a machine off", POWER),
            "evacuate",
            new Objection("it moves the instances of an OpenStack host, and powers nothing off", POWER),
            "legacy",
            new Objection("the plugins of cluster-glue cannot report whether a machine is off", POWER),
            "sbd",
            new Objection(
                    "it leaves a message for the daemon sbd, and cannot see whether the machine is off",
                    "set ark.guard.watchdog on each node, or " + POWER),
            "watchdog",
            new Objection(
                    "it only waits for the watchdog of the daemon sbd",
                    "set ark.guard.watchdog on each node, or " + POWER));

    private static final Map<String, String> BY_PARAMETER = Map.of(
            "network_fencing", "with it, the agent reports a running machine as off once its network is cut",
            "baremetalsolution", "with it, the agent cannot report that the machine is off");

    /** Why an agent is refused, and what to use instead. */
    record Objection(String why, String next) {}

    private UnsafeFenceAgents() {}

    /** @param name without {@code fence_} */
    static Optional<Objection> named(String name) {
        return Optional.ofNullable(BY_NAME.get(name));
    }

    /**
     * What an agent's meta-data shows to be unsafe. By the FenceAgentAPI, an agent that cuts a node off from its storage
     * has no {@code reboot}.
     */
    static Optional<Objection> describedBy(FenceMetaData metaData) {
        if (metaData.unfences()) {
            return Optional.of(new Objection(
                    FABRIC, POWER + "; to protect a shared disk, use the reservation of the kit filesystem"));
        }
        if (!metaData.actions().contains("off")) {
            return lacks("off", "it cannot power a machine off");
        }
        if (!metaData.actions().contains("status")) {
            return lacks("status", "it cannot confirm that a machine is off");
        }
        return metaData.actions().contains("reboot")
                ? Optional.empty()
                : lacks("reboot", "it does not control a machine's power");
    }

    private static Optional<Objection> lacks(String action, String consequence) {
        return Optional.of(new Objection("its meta-data has no action " + action + ", so " + consequence, POWER));
    }

    /** Why a parameter is refused. Its value does not matter: the agents only test whether it is there. */
    static Optional<String> withParameter(String name) {
        return Optional.ofNullable(BY_PARAMETER.get(name.replace('-', '_')));
    }
}
