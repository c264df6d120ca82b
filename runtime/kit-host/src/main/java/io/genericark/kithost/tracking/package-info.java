/**
 * What a kit-host observes about each resource: its processes, its release steps, and how its check answers for a stopped service. The core
 * decides from that when a resource has stopped. Read {@link io.genericark.kithost.tracking.TrackedResource} first.
 */
@NullMarked
package io.genericark.kithost.tracking;

import org.jspecify.annotations.NullMarked;
