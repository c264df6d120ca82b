/**
 * Translates the configuration of a Pacemaker cluster, the CIB, into commands: read {@link io.genericark.shell.pacemaker.CibTranslation}
 * first. What has no counterpart becomes a {@link io.genericark.shell.migration.Remark}. Pure.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.pacemaker;
