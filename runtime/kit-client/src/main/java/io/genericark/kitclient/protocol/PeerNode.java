package io.genericark.kitclient.protocol;

/**
 * Another node of the cluster.
 *
 * @param name its name
 * @param address its host name or IP address, as the configuration writes it
 */
public record PeerNode(String name, String address) {}
