package io.genericark.aws.vip.topology;

/** Whether AWS delivers to the target of a route. */
public enum RouteState {
    ACTIVE,
    /** The target no longer exists or is not attached, or the route is meant to drop packets. */
    BLACKHOLE
}
