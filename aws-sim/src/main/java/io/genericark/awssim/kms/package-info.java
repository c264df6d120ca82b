/** KMS: describes the keys of volumes. */
@NullMarked
package io.genericark.awssim.kms;

import org.jspecify.annotations.NullMarked;
