/**
 * The {@link io.genericark.process.Platform} of Linux: {@code /proc}, control groups and Unix sockets. Read {@link Linux} first, then
 * {@link ControlGroups}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.process.linux;
