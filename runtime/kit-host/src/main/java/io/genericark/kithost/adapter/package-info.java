/**
 * Kits for existing OCF agents, fence agents and systemd units, which run unmodified. Read {@link io.genericark.kithost.adapter.Adapters}
 * first.
 *
 * <ul>
 *   <li>{@link io.genericark.kithost.adapter.Adapters}: finds the kit for a name such as {@code ocf:heartbeat:IPaddr2}.
 *   <li>{@code OcfAgents}, {@code OcfMetaData}, {@code OcfKit}, {@code OcfRun}, {@code OcfExit}: OCF resource agents.
 *   <li>{@code PromotableAgent}, {@code Promotion}: agents that run as one promoted instance.
 *   <li>{@code FenceAgents}, {@code FenceMetaData}, {@code UnsafeFenceAgents}, {@code FenceKit}, {@code FenceParameters},
 *       {@code FenceRun}: fence agents.
 *   <li>{@code SystemdKit}, {@code UnitState}, {@code UnitHistory}, {@code UnitStarters}, {@code UnitTimeouts}, {@code LoadProblem}:
 *       systemd units. {@code UnitJobs}, {@code TimerHandovers} and {@code TimerSchedule} move the jobs of timers;
 *       {@code DueRuns} and {@code JobWarnings} report the runs that are missing or have failed.
 *   <li>{@code AdapterKit}, {@code AdapterRun}, {@code AgentXml}: what they have in common.
 *   <li>{@code ReleaseScript}, {@code OcfRelease}: what the guard runs when the lease expires.
 * </ul>
 *
 * <p>Uses the packages {@code child} and {@code calls}; the package {@code host} uses this one.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.adapter;
