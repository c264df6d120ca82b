/**
 * The messages between node and kit-host: one JSON document per line on the kit-host's standard input and output.
 * Read {@link io.genericark.kitclient.protocol.ToHost} and {@link io.genericark.kitclient.protocol.FromHost}.
 *
 * <p>Both sides are started from the same build, so the messages carry no version. Depends on plugin-api and Jackson.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.protocol;
