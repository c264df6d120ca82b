/**
 * What a kit-host observes, learns and guesses about a kit that declares no type: its processes, its release steps, and how its check
 * answers for a stopped service. <b>This package is frozen:</b> it keeps the kits of version 0.6.0 and earlier working, and each change to it
 * has harmed some of them. Answer a new case with a declaration. Read {@link io.genericark.kithost.undeclared.UndeclaredSupervision} first.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.undeclared;
