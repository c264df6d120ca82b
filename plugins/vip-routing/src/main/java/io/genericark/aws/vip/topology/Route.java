package io.genericark.aws.vip.topology;

/** A route of a VPC route table. */
public record Route(Destination destination, Target target, RouteState state, Origin origin) {
    /** The route's target as text, marked if it is a blackhole. */
    public String shown() {
        return state == RouteState.BLACKHOLE ? target + " (blackhole)" : target.toString();
    }
}
