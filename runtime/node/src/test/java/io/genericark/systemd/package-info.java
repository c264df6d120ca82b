/** Tests of what a process says to systemd. */
@org.jspecify.annotations.NullMarked
package io.genericark.systemd;
