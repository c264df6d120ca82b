/**
 * The periodic checks of what a failover will need: preflights, standbys, copies of data, fencing, rehearsals.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.checks;
