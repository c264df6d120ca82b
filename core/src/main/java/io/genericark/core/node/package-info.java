/**
 * What one node does: heartbeats, its lease, suspicions, and the actions on its resources. Pure functions and values, like the rest
 * of the core.
 *
 * <p>May depend on {@link io.genericark.core} only. Read first: {@link NodeMachine}, then {@link NodeView} and {@link Lease}.
 *
 * <table>
 * <caption>The classes of this package</caption>
 * <tr><th>Class                     <th>Purpose
 *
 * <tr><th colspan="2">Machine
 * <tr><td>{@link NodeMachine}       <td>Computes the next view and its effects from a view, an event and the time.
 * <tr><td>{@link EventHandler}      <td>Applies an event to the view.
 * <tr><td>{@link Backlog}           <td>Merges waiting events, so that a node that is behind needs fewer steps.
 * <tr><td>{@link ReportBatches}     <td>Puts the reports of one step into few log entries.
 * <tr><td>{@link NodeStep}          <td>Holds the mutable view during one step.
 * <tr><td>{@link WakeUpTime}        <td>Computes the latest time for the next step.
 *
 * <tr><th colspan="2">Lifecycle
 * <tr><td>{@link NodeLifecycle}     <td>Joins the cluster, takes and loses the lease, and leaves.
 * <tr><td>{@link Lease}             <td>The right to act, with the heartbeat rounds that may extend it.
 * <tr><td>{@link UnprotectedStop}   <td>Stops in maintenance, and leaves the services running.
 * <tr><td>{@link Adoption}          <td>Takes over what was left running.
 * <tr><td>{@link UnprotectedState}       <td>What a node knows about what was left running.
 * <tr><td>{@link StoreLease}        <td>Takes, keeps and gives back the vote of the store.
 * <tr><td>{@link StoreAnswers}      <td>Applies what the store answers.
 * <tr><td>{@link StoreState}        <td>What the node knows about the store.
 * <tr><td>{@link StoreStatus}       <td>What views say about the third vote.
 * <tr><td>{@link Activity}          <td>Whether the node may act: releasing, idle, or active.
 *
 * <tr><th colspan="2">Failure detection
 * <tr><td>{@link FailureDetector}   <td>Sends and acknowledges heartbeats, and suspects silent peers.
 * <tr><td>{@link PeerState}         <td>What the node knows about one peer.
 * <tr><td>{@link Reachability}      <td>Whether the sender of a heartbeat hears its receiver.
 * <tr><td>{@link NackReason}        <td>Why a heartbeat was not acknowledged.
 *
 * <tr><th colspan="2">Resources
 * <tr><td>{@link ResourceReconciler}<td>Brings the hierarchies of this node to their desired state.
 * <tr><td>{@link RestoredService}   <td>Confirms a restore by a quickCheck.
 * <tr><td>{@link SilentService}     <td>Recovers or moves a service that does not answer.
 * <tr><td>{@link DeepChecks}        <td>Runs deepChecks on their own schedule.
 * <tr><td>{@link ResourceRemoval}   <td>Takes a resource out of service, by force if necessary.
 * <tr><td>{@link OrderlyRemoval}    <td>Removes all resources while the lease runs out.
 * <tr><td>{@link QuorumLoss}        <td>Whether a node does that.
 * <tr><td>{@link ActionOutcomes}    <td>Maps the outcome of an action to the next state of its resource.
 * <tr><td>{@link LocalResource}     <td>One resource on this node: its state and the action that is running.
 * <tr><td>{@link LocalState}        <td>Whether it is in service, failed, blocked or out, and why.
 * <tr><td>{@link CheckStreak}       <td>The quickChecks since the last healthy one.
 * <tr><td>{@link LastDeepCheck}     <td>The result of the last deepCheck.
 * <tr><td>{@link RestoredParameters}<td>Keeps the parameters that a running resource was restored with.
 * <tr><td>{@link RetryTimers}       <td>Times the pause before the retry of a hierarchy that failed on every node.
 * <tr><td>{@link RetryPause}        <td>One such pause, as this node times it.
 * <tr><td>{@link ReleaseTimers}     <td>Times the releases of lost owners.
 * <tr><td>{@link CountdownTimers}   <td>Times decisions that wait.
 *
 * <tr><th colspan="2">Fencing
 * <tr><td>{@link FencingDuty}       <td>Shuts lost nodes down when it is this node's turn.
 * <tr><td>{@link FencingOrder}      <td>One attempt, for the kit-host.
 *
 * <tr><th colspan="2">Values that go in and out
 * <tr><td>{@link NodeView}          <td>Everything that one node knows.
 * <tr><td>{@link NodeEvent}         <td>What happens to a node.
 * <tr><td>{@link Effect}            <td>What a node must do next.
 * <tr><td>{@link StepResult}        <td>The next view with its effects and the time of the next step.
 * <tr><td>{@link ActionOrder}       <td>One action for the kit-host.
 * <tr><td>{@link ActionResult}      <td>How an action ended.
 * </table>
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.node;
