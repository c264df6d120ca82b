/**
 * Sends alerts: {@link io.genericark.alertsender.AlertSender} is a short-lived process that a node starts when alerts wait in its outbox,
 * {@link io.genericark.alertsender.Receiver} one way to reach people, and {@link io.genericark.alertsender.Delivery} one attempt.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.alertsender;
