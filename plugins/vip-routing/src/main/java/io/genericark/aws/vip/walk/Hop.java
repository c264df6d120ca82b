package io.genericark.aws.vip.walk;

import io.genericark.aws.vip.topology.TableId;

/**
 * One table on a path.
 *
 * @param of the VPC or transit gateway that the table belongs to
 * @param region its region
 * @param to where it sends the packet
 * @param rule the route that applies
 */
public record Hop(TableId table, String of, String region, String to, String rule) {}
