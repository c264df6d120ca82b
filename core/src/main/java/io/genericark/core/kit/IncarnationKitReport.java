package io.genericark.core.kit;

/** The last kit report of one incarnation of a node. The kits of a later incarnation are unknown until it reports them. */
public record IncarnationKitReport(long incarnation, KitReport report) {}
