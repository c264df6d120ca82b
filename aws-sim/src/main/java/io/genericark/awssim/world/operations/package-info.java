/**
 * The calls of EC2 and Elastic Load Balancing as changes of a region, one class for each kind of resource.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.awssim.world.operations;
