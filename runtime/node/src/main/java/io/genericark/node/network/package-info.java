/**
 * Heartbeats between the loop and the communication paths, the addresses that consensus uses, and checks of remote
 * hosts. Read first: {@link UdpPaths}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.node.network;
