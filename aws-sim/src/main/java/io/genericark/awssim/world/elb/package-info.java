/**
 * Load balancers, target groups and their health checks, as immutable records.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.awssim.world.elb;
