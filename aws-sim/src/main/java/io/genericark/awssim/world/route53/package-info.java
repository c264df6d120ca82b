/**
 * Hosted zones and the changes of their records. Read first: {@link Dns}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.awssim.world.route53;
