/**
 * What a node tells the outside: its report, metrics and alerts, and the reboot that follows the last alert.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.monitoring;
