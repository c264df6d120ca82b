/**
 * Shared code of the AWS kits. It is on the kit-host's class path together with the AWS SDK; kits depend on it as {@code provided}.
 *
 * <p>Read {@link io.genericark.aws.ReconcilingKit} first: a kit consists of observe, plan and apply.
 *
 * <ul>
 *   <li>The kit: {@link io.genericark.aws.ReconcilingKit}, {@link io.genericark.aws.Reconciliation},
 *       {@link io.genericark.aws.ServiceState}, {@link io.genericark.aws.Change}, {@link io.genericark.aws.Wait}; how changes are applied: {@code Convergence}, {@code ConvergencePass}, {@code TargetProgress},
 *       {@link io.genericark.aws.Parallel}, {@link io.genericark.aws.RetryPolicy}.
 *   <li>Calls to AWS: {@link io.genericark.aws.AwsClients}, {@code ProxiedHttpClient}, {@link io.genericark.aws.CallBounds}, {@link io.genericark.aws.AwsCall},
 *       {@link io.genericark.aws.AwsErrors}, {@link io.genericark.aws.RequestBudget}; EC2 for one action:
 *       {@link io.genericark.aws.Ec2Calls}; access to another account: {@link io.genericark.aws.Role}, {@code RoleCredentials}.
 *   <li>Parameters: {@link io.genericark.aws.ParameterReader}, {@link io.genericark.aws.NodeSettings},
 *       {@link io.genericark.aws.Endpoints}, {@link io.genericark.aws.Vips}.
 *   <li>Warm-up: {@link io.genericark.aws.WarmUpClients}, {@code WarmUp}; preflight:
 *       {@link io.genericark.aws.DryRuns}, {@link io.genericark.aws.PolicySimulation}, {@link io.genericark.aws.PreflightFindings},
 *       {@code ClockWatch}.
 *   <li>The identity of this instance: {@link io.genericark.aws.AwsNode}, {@link io.genericark.aws.InstanceMetadata},
 *       {@link io.genericark.aws.InstanceIdentity}. Addresses: {@link io.genericark.aws.IpAddress},
 *       {@link io.genericark.aws.CidrBlock}. Routes: {@link io.genericark.aws.VpcRoute}, {@link io.genericark.aws.KnownRoutes}.
 * </ul>
 *
 * <p>Depends on plugin-api and the AWS SDK only, not on any kit.
 */
@NullMarked
package io.genericark.aws;

import org.jspecify.annotations.NullMarked;
