/**
 * Derives alerts from the log. Every node derives the same alerts; one node writes them into its outbox and starts the
 * sender. Read first: {@link Incidents}, then {@link AlertMonitor}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.alert;
