/**
 * What happened in the cluster, by operation: a failover, a switchover or a change by an operator is one entry, with its steps, from its
 * cause to its end. Pure functions and values, like the rest of the core.
 *
 * <p>May depend on {@link io.genericark.core} only. Read first: {@link HistoryMachine}, then {@link Operation} and
 * {@link ServiceOperations}.
 *
 * <table>
 * <caption>The classes of this package</caption>
 * <tr><th>Class                     <th>Purpose
 *
 * <tr><th colspan="2">Operations
 * <tr><td>{@link Operation}         <td>What happened to a hierarchy or a node, or what an operator changed.
 * <tr><td>{@link OperationId}       <td>Its name, the same on every node.
 * <tr><td>{@link OperationKind}     <td>What it is about.
 * <tr><td>{@link OperationResult}   <td>How it stands, or how it ended.
 * <tr><td>{@link Route}             <td>The nodes that took part in it.
 * <tr><td>{@link Steps}             <td>What the cluster said during it.
 * <tr><td>{@link OperationText}     <td>Writes it as a sentence.
 * <tr><td>{@link HistoryGap}        <td>A time of which a node does not know all operations.
 *
 * <tr><th colspan="2">Derivation
 * <tr><td>{@link HistoryMachine}    <td>Derives operations from the commands of the log.
 * <tr><td>{@link AppliedCommand}    <td>A command with the state before it and its result.
 * <tr><td>{@link OpenOperations}    <td>What the next command may continue.
 * <tr><td>{@link HistoryUpdate}     <td>What goes on after a command, and what it ended.
 * <tr><td>{@link HistoryStep}       <td>Holds the operations while one command is derived.
 * <tr><td>{@link UnclaimedOperations}<td>Finds the open operation of a hierarchy or a node.
 * <tr><td>{@link NodeOperations}    <td>Derives those of nodes.
 * <tr><td>{@link ServiceOperations} <td>Derives those of hierarchies.
 * <tr><td>{@link ServiceRequest}    <td>What an operator asked for a hierarchy.
 * <tr><td>{@link FailedChecks}      <td>Remembers the checks that a failure may begin with.
 * <tr><td>{@link MissedCommands}    <td>Continues after commands that a node has not seen.
 * <tr><td>{@link Repetition}        <td>Counts operations that repeat again and again.
 * </table>
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.history;
