/**
 * The topology as a file: canonical JSON with a version, written and read by {@link io.genericark.aws.vip.snapshot.Snapshot}.
 */
@NullMarked
package io.genericark.aws.vip.snapshot;

import org.jspecify.annotations.NullMarked;
