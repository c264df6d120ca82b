/**
 * The settings of a kit-host, and its messages: one JSON document per line on its standard input and output. Read
 * first: {@link ToHost} and {@link FromHost}.
 *
 * <p>Both sides are started from the same build, so the messages carry no version.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kitclient.protocol;
