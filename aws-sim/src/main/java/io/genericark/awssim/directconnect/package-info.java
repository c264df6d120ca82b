/** Direct Connect: the associations of its gateways with transit gateways. Depends on {@code world} and {@code http}. */
@NullMarked
package io.genericark.awssim.directconnect;

import org.jspecify.annotations.NullMarked;
