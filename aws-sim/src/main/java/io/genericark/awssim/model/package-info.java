/**
 * The resources of EC2 and of transit gateways, as immutable records. A wrong request throws {@link AwsError}. Read
 * first: {@link Resource}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.awssim.model;
