/**
 * What all nodes agree on: the replicated state machine of the cluster. Values and pure functions only: no clock, no I/O, no threads,
 * no logging, no randomness.
 *
 * <p>{@link ClusterMachine#apply} applies one committed command. It decides which nodes are lost, which node owns a hierarchy, and under
 * which epoch, in the same way on every replica. What one node does about these decisions is in {@link io.genericark.core.node}. Both
 * are level-triggered: they act on the current state, so a lost, doubled or late event does no harm. What happened, by operation, is
 * derived in {@link io.genericark.core.history}.
 *
 * <p>Must not depend on any other package of this project. Read first: {@link ClusterState}, then {@link PlacementScheduler}.
 *
 * <table>
 * <caption>The classes of this package</caption>
 * <tr><th>Class                      <th>Purpose
 *
 * <tr><th colspan="2">State
 * <tr><td>{@link ClusterState}       <td>Everything the cluster has agreed on.
 * <tr><td>{@link ClusterNode}        <td>One node: its role, mode, incarnation and suspicions.
 * <tr><td>{@link MembershipState}    <td>Whether a node is absent, joined, leaving, left or lost.
 * <tr><td>{@link Suspicion}          <td>The latest suspicion or clear of one voter about a node.
 * <tr><td>{@link Resource}           <td>A resource as the administrator configured it.
 * <tr><td>{@link Dependency}         <td>One resource needs another.
 * <tr><td>{@link Placement}          <td>The owner of a hierarchy, its epoch, and where it has failed.
 * <tr><td>{@link Phase}              <td>Whether a hierarchy is out, placed or being released.
 * <tr><td>{@link ResourceStatus}     <td>What a node last reported about a resource.
 * <tr><td>{@link ResourceState}      <td>The state of a resource on a node: ISP, ISU, OSU, OSF or ILLSTATE.
 * <tr><td>{@link InconclusiveCheck}  <td>What a node reports about checks that showed nothing.
 * <tr><td>{@link FailedCheck}        <td>What a node reports about failed checks before it acts on them.
 * <tr><td>{@link ClusterEvent}       <td>One decision or observation, with its reason.
 *
 * <tr><th colspan="2">Commands
 * <tr><td>{@link Command}            <td>All commands that the replicated log can contain.
 * <tr><td>{@link Submission}         <td>A command with its submitter.
 * <tr><td>{@link ClusterMachine}     <td>Applies a committed command to the state.
 * <tr><td>{@link ClusterTransaction} <td>Holds the next state while a command is applied.
 * <tr><td>{@link CommandResult}      <td>The new state with its events, or a rejection.
 * <tr><td>{@link Rejection}          <td>Why a command changed nothing.
 * <tr><td>{@link RejectedException}  <td>Ends the application of a command that is rejected.
 * <tr><td>{@link ResourceCommands}   <td>Creates, extends and deletes resources, and changes how they are monitored.
 * <tr><td>{@link ParameterCommands}  <td>Changes parameters, and keeps those of a running resource.
 * <tr><td>{@link DependencyCommands} <td>Joins and splits hierarchies.
 * <tr><td>{@link ServiceCommands}    <td>Restores, removes, restarts and moves hierarchies on request.
 * <tr><td>{@link OwnerCommands}      <td>Applies the reports of an owner about its hierarchy.
 * <tr><td>{@link BatchCommands}      <td>Applies several such reports as one log entry.
 *
 * <tr><th colspan="2">Membership
 * <tr><td>{@link Membership}         <td>Decides which nodes are members and which are lost.
 * <tr><td>{@link VoterChanges}       <td>Adds and removes voters, one at a time.
 * <tr><td>{@link ClusterStore}       <td>The shared object that votes in a cluster of two nodes.
 * <tr><td>{@link StoreCommands}      <td>Makes the store a voter, and records which node has its vote.
 * <tr><td>{@link StoreChanges}       <td>Gives two nodes a store, or another one, while services run.
 * <tr><td>{@link StoreChange}        <td>A store that was chosen and does not vote yet.
 * <tr><td>{@link StoreVote}          <td>Whom that vote belongs to, as written in the object itself.
 * <tr><td>{@link Reconfiguration}    <td>What operators have changed about the cluster itself.
 * <tr><td>{@link NodeChanges}        <td>Adds, removes and replaces nodes while services run.
 * <tr><td>{@link NodeChange}         <td>A change of nodes that is not finished, and its next step.
 * <tr><td>{@link NodeAddress}        <td>Where the other nodes reach a node.
 * <tr><td>{@link TimingChanges}      <td>Changes the timing while services run.
 * <tr><td>{@link TimingChange}       <td>A change of timing that is not finished.
 * <tr><td>{@link RollingUpgrade}     <td>Raises the format level when all nodes run the new version.
 *
 * <tr><th colspan="2">Placement
 * <tr><td>{@link PlacementScheduler} <td>Decides which node owns each hierarchy.
 * <tr><td>{@link Candidates}         <td>Orders the nodes that can take a hierarchy.
 * <tr><td>{@link AutomaticSwitchback}<td>Moves a hierarchy back to a better node that has returned.
 * <tr><td>{@link CutOffNode}         <td>Moves the hierarchies of a node that its clients do not reach.
 * <tr><td>{@link DelayedSwitchback}  <td>Lets it wait until that node has been healthy for a while.
 * <tr><td>{@link Countdowns}         <td>Delays decisions.
 * <tr><td>{@link Countdown}          <td>A decision that waits until a time is over.
 * <tr><td>{@link Maintenance}        <td>Keeps a hierarchy in maintenance with its node.
 * <tr><td>{@link FailoverLimits}     <td>Keeps a hierarchy from moving by itself where its policy forbids that.
 * <tr><td>{@link FailoverQuestions}  <td>Asks a person before a hierarchy fails over.
 * <tr><td>{@link ColocationConstraints}<td>Keeps hierarchies on the same node, or on different ones.
 * <tr><td>{@link PlacementCommands}  <td>Changes sites and failover policies.
 * <tr><td>{@link PlacementPolicies}  <td>The placement rules, and what must be remembered to keep them.
 * <tr><td>{@link PlacementRules}     <td>What administrators have defined about where hierarchies run.
 * <tr><td>{@link UnprotectedServices}<td>Keeps what a stopped node left running for that node.
 * <tr><td>{@link PlacementRetries}   <td>Retries a hierarchy that has failed on every node.
 * <tr><td>{@link Reboots}            <td>Says when a reboot is the last step for a hierarchy that can run nowhere else.
 * <tr><td>{@link Hierarchy}          <td>Resources that depend on each other and move as a whole.
 * <tr><td>{@link Hierarchies}        <td>Finds the hierarchies of a cluster, and what a resource needs.
 * <tr><td>{@link DependencyGraph}    <td>Keeps the dependencies with children, parents and hierarchies.
 *
 * <tr><th colspan="2">Releases that take long or fail
 * <tr><td>{@link PendingReleases}    <td>Delays a restore while a lost owner may still be releasing.
 * <tr><td>{@link ReleaseProgress}    <td>What delays or blocks the release of one hierarchy.
 * <tr><td>{@link UnreleasedResources}<td>Keeps other nodes from starting what a node could not release.
 * <tr><td>{@link UnreleasedResource} <td>One such resource, and what resolves it.
 * <tr><td>{@link ReleaseConfirmations}    <td>Applies confirmations that an unreleased resource does not run.
 *
 * <tr><th colspan="2">Fencing
 * <tr><td>{@link Fencing}            <td>What the cluster knows about shutting lost nodes down.
 * <tr><td>{@link FencingSettings}    <td>The kit that does it, with its parameters.
 * <tr><td>{@link FencingMode}        <td>Whether other nodes take over before or after that.
 * <tr><td>{@link Fence}              <td>A lost node that has to be shut down, and the attempts to do it.
 * <tr><td>{@link Fences}             <td>Decides who shuts a lost node down, and what waits for it.
 * <tr><td>{@link FencingCheck}       <td>Whether a node could do it.
 *
 * <tr><th colspan="2">Replicated data
 * <tr><td>{@link DataCommands}       <td>Keeps a hierarchy off nodes whose copy of its data lacks writes.
 * <tr><td>{@link DataCopies}         <td>The copies of one resource's data.
 * <tr><td>{@link DataCopy}           <td>One node's copy.
 * <tr><td>{@link DataState}          <td>Whether a copy is current, outdated, inconsistent or in a split brain.
 *
 * <tr><th colspan="2">Kits
 * <tr><td>{@link ClusterKits}        <td>What the cluster knows about kits.
 * <tr><td>{@link KitCommands}        <td>Applies the kit reports of nodes.
 * <tr><td>{@link KitReport}          <td>The kits of a node.
 * <tr><td>{@link IncarnationKitReport}       <td>A kit report with the incarnation that sent it.
 * <tr><td>{@link KitVersion}         <td>Version and hash of a kit on a node.
 * <tr><td>{@link KitInService}       <td>The kit that a resource was last in service with.
 * <tr><td>{@link KitCompatibility}   <td>Whether a node has the right kits for a hierarchy.
 * <tr><td>{@link PushCommands}       <td>Distributes kits to nodes, and stops it.
 * <tr><td>{@link PushedKit}          <td>A kit that nodes write to their disks.
 * <tr><td>{@link PushedFile}         <td>One file of a pushed kit.
 *
 * <tr><th colspan="2">Preflight
 * <tr><td>{@link Preflights}         <td>The problems that a restore would have on each node.
 * <tr><td>{@link PreflightCommands}  <td>Applies the preflight reports of nodes.
 *
 * <tr><th colspan="2">Rules
 * <tr><td>{@link Safeguard}          <td>The rules that the safety argument needs, each removable in a test.
 * <tr><td>{@link CommandValidation}  <td>Checks the commands of administrators before they are submitted.
 * <tr><td>{@link TagRules}           <td>Checks the tag of a new resource.
 * <tr><td>{@link PushRules}          <td>Checks the files of a kit before they are pushed and written.
 *
 * <tr><th colspan="2">Settings
 * <tr><td>{@link Timing}             <td>Heartbeat interval, lease, fence budget and clock drift.
 * <tr><td>{@link StoreTiming}        <td>How often the holder of the store's vote writes it, and how long that lasts.
 * <tr><td>{@link Policy}             <td>How a resource is monitored, and how long its actions may take.
 * <tr><td>{@link DesiredState}       <td>Whether the operator wants a resource in service.
 * <tr><td>{@link Monitoring}         <td>Whether a resource is checked.
 * <tr><td>{@link LocalRecovery}      <td>Whether {@code recover} is tried before a failover.
 * <tr><td>{@link Switchback}         <td>Whether a hierarchy moves back to a better node by itself.
 * <tr><td>{@link FailoverPolicy}     <td>What a hierarchy does without being asked to.
 * <tr><td>{@link Failover}           <td>Where a hierarchy moves by itself after a failure.
 * <tr><td>{@link Colocation}         <td>Beside which other hierarchies a resource may run.
 * <tr><td>{@link FailoverAnswer}     <td>Whether a person approves a failover.
 * <tr><td>{@link KitMismatch}        <td>Whether a node with a different kit may take a resource.
 * <tr><td>{@link NodeMode}               <td>Whether a node is online, in standby or in maintenance.
 * <tr><td>{@link NodeRole}           <td>Whether a node can hold resources or is a witness.
 * <tr><td>{@link KitOverride}          <td>What a request for a certain node may ignore there.
 *
 * <tr><th colspan="2">Small values
 * <tr><td>{@link NodeId}             <td>The name of a node.
 * <tr><td>{@link Tag}                <td>The name of a resource.
 * <tr><td>{@link Action}             <td>Restore, remove, quickCheck, recover or deepCheck.
 * <tr><td>{@link Diagnostic}         <td>A problem with its reason and what to do next.
 * <tr><td>{@link Message}            <td>A sentence as a template with values, rendered only where it is shown.
 * <tr><td>{@link Severity}           <td>How important an event or a problem is.
 * <tr><td>{@link SortedMaps}         <td>Copies a map with one entry more or less.
 * <tr><td>{@link PersistentMap}      <td>An immutable sorted map whose changed copies share the rest.
 * </table>
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core;
