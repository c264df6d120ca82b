/**
 * The process that runs kits, and the only one with GraalVM. {@link KitHostMain} starts {@code host.Host}, which runs
 * the kits that {@code jar}, {@code script} and {@code adapter} load. The other side of its pipe is {@code
 * io.genericark.kitclient}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost;
