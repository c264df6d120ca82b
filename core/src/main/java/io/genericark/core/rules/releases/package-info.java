/**
 * What a former owner may still run, and what ends the wait for it. Uses no other subject of the rules. Read first:
 * {@link PendingReleases}, then {@link UnreleasedResources}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.core.rules.releases;
