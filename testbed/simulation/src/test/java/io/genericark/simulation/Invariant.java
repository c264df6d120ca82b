package io.genericark.simulation;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.node.ActionOrder;
import io.genericark.core.node.Effect;
import io.genericark.core.node.StepResult;
import io.genericark.core.state.ClusterState;

/** A promise that must hold in every run; throws a {@link Violation} when it is broken. Keeps its own records, by true time. */
interface Invariant {
    /** Called at every event, before it happens, with the world unchanged since the last one. */
    default void check(World world) {}

    /** A machine resumes after a pause that it cannot notice. */
    default void resumed(World world, Machine machine) {}

    /** A command was committed. */
    default void committed(World world, ClusterState before, ClusterState after) {}

    /** Called for a command that was not refused. */
    default void accepted(Command command) {}

    /** Called for a command that was not refused, with the states before and after it. */
    default void decided(World world, Command command, ClusterState before, ClusterState after) {}

    /** A node has finished a step. */
    default void stepped(World world, Machine machine, StepResult next) {}

    /** A node is about to hand an action to its kit-host. */
    default void ordered(World world, Machine machine, ActionOrder order) {}

    /** A guard begins to end everything on its machine. */
    default void releasing(World world, Machine machine) {}

    /** An operator is about to stop a resource that the cluster reports as possibly still running. */
    default void stoppedByHand(World world, Machine machine, Tag tag) {}

    /** A request of a node to shut a machine down has arrived. */
    default void shutDown(World world, Machine by, Machine target) {}

    /** A node sent a heartbeat. */
    default void sent(World world, Machine machine, Effect.SendHeartbeat heartbeat) {}

    /** A node acknowledged a heartbeat. */
    default void acknowledged(World world, Machine machine, Effect.SendAck ack) {}

    /** Everything is healed and has had time to settle. */
    default void settled(World world) {}

    /** The run is over. */
    default void ended(World world) {}
}
