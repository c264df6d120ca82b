/**
 * Alerts: what people are told when something fails, moves or needs them. Every node derives the same alerts from the log; one of them
 * writes them into its outbox, and a short-lived process ({@code io.genericark.shell.alert}) sends them.
 *
 * <p>Read first: {@link io.genericark.alert.Alert}, then {@link io.genericark.alert.Incidents} and {@link io.genericark.alert.AlertRounds}.
 *
 * <table>
 * <caption>The classes of this package</caption>
 * <tr><th>Class                                          <th>Purpose
 *
 * <tr><th colspan="2">What is told
 * <tr><td>{@link io.genericark.alert.Alert}              <td>One message to people.
 * <tr><td>{@link io.genericark.alert.AlertKind}          <td>What it is about.
 * <tr><td>{@link io.genericark.alert.AlertJson}          <td>Alerts as JSON documents.
 * <tr><td>{@link io.genericark.alert.Incidents}          <td>Derives notices from the log.
 * <tr><td>{@link io.genericark.alert.ServiceAlerts}      <td>Writes operations of services as alerts.
 * <tr><td>{@link io.genericark.alert.Condition}          <td>What is wrong as long as the state says so.
 * <tr><td>{@link io.genericark.alert.NodeWatch}          <td>Notices that this node has no quorum, or is about to reboot.
 * <tr><td>{@link io.genericark.alert.Notice}             <td>An alert that may be due.
 * <tr><td>{@link io.genericark.alert.NoticeId}           <td>Its name, the same on every node.
 * <tr><td>{@link io.genericark.alert.Span}               <td>A length of time in words.
 *
 * <tr><th colspan="2">Who is told
 * <tr><td>{@link io.genericark.alert.AlertsFile}         <td>Reads {@code alerts.conf}.
 * <tr><td>{@link io.genericark.alert.DestinationReader}  <td>Reads one destination of it.
 * <tr><td>{@link io.genericark.alert.Destination}        <td>Somebody who gets alerts.
 * <tr><td>{@link io.genericark.alert.DestinationType}    <td>How a destination is reached.
 * <tr><td>{@link io.genericark.alert.SettingsWatch}      <td>Follows changes of the file.
 *
 * <tr><th colspan="2">Once, whatever happens
 * <tr><td>{@link io.genericark.alert.AlertRounds}        <td>What a node does, round by round.
 * <tr><td>{@link io.genericark.alert.AlertQueue}         <td>Keeps in the outbox what destinations have to get.
 * <tr><td>{@link io.genericark.alert.Delivered}          <td>What a destination has got.
 * <tr><td>{@link io.genericark.alert.SharedProgress}     <td>The same for all destinations, as nodes tell each other.
 * <tr><td>{@link io.genericark.alert.ProgressFile}       <td>The same on the disk.
 * <tr><td>{@link io.genericark.alert.Outbox}             <td>The files between the node and the process that sends.
 * <tr><td>{@link io.genericark.alert.Letter}             <td>One of them.
 * <tr><td>{@link io.genericark.alert.Attempts}           <td>How it went with a destination: pauses and limits.
 * <tr><td>{@link io.genericark.alert.SenderProcess}      <td>Starts the process that sends.
 * </table>
 */
@org.jspecify.annotations.NullMarked
package io.genericark.alert;
