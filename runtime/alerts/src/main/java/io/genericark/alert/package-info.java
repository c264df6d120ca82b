/**
 * Alerts, their destinations in {@code alerts.conf}, and the outbox. A node writes the outbox ({@code
 * io.genericark.node.alert}), and a short-lived process sends what is in it ({@code io.genericark.alertsender}). Read
 * first: {@link Alert}, then {@link Outbox}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.alert;
