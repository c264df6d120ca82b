/**
 * Translates the configuration of a LifeKeeper cluster into commands: read {@link io.genericark.shell.lifekeeper.LifeKeeperTranslation}
 * first. Its source is the detailed status display, because that is the documented view of the whole configuration. Pure.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.lifekeeper;
