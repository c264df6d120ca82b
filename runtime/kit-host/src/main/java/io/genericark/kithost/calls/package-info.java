/**
 * The functions that a script can call during an action. Read {@link io.genericark.kithost.calls.HostFunctions} first. Each
 * group of calls (programs, processes, files, network, state) has a small class. {@link io.genericark.kithost.calls.Needs}
 * decides what a kit may use. The calls work on a {@link io.genericark.kithost.calls.HostContext}.
 *
 * <p>Knows no language. Depends on plugin-api, the packages {@code child}, {@code process}, {@code durable} and {@code tls}, Jackson and
 * dnsjava.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.calls;
