/**
 * Dry runs: {@link io.genericark.shell.dryrun.DryRun} plays commands on a copy of the state with the
 * cluster's own state machine, {@link io.genericark.shell.dryrun.VipDryRun} moves VIPs on a stored topology with the kit's own plan.
 * Pure; behind {@code --plan}, {@code simulate} and {@code vip --from-snapshot}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.dryrun;
