package io.genericark.durable;

/** A node's identity: its name, its cluster's id, and its current incarnation. */
public record NodeIdentity(String nodeName, String clusterId, long incarnation) {}
