/**
 * How another process uses a kit-host: starts it, talks to it, and ends it. Nothing here runs a kit. Read first: {@link
 * KitHost}, then {@link KitHostClient}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kitclient;
