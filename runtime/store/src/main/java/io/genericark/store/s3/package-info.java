/**
 * One object in Amazon S3, or in a service that understands its requests and keeps its conditions.
 *
 * <p>Read {@link io.genericark.store.s3.S3Object} first.
 *
 * <ul>
 *   <li>{@code Attempts}: repeats a request that is not decided, on new connections.
 *   <li>{@code S3Requests}: signs a request ({@code SigV4}), sends it once and says whether it is decided ({@code Reply}).
 *   <li>{@code S3Error}: the error document of S3; {@code S3Problems}: what it means, and the next step.
 *   <li>{@link io.genericark.store.s3.S3Address}: the configured object; {@code S3Target}: its URL and region.
 * </ul>
 */
@NullMarked
package io.genericark.store.s3;

import org.jspecify.annotations.NullMarked;
