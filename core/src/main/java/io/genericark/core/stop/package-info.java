/**
 * Resolves what is known about a resource into its {@link io.genericark.core.resource.StopContract}. Read
 * {@link io.genericark.core.stop.StopContracts} first. Depends on the package {@code resource}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.stop;
