/**
 * Translates the configuration of a Pacemaker cluster, the CIB, into commands: read {@link io.genericark.shell.pacemaker.CibTranslation}
 * first. A hierarchy that loses a mandatory constraint is held; see {@link io.genericark.shell.migration.Draft}. Pure.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.pacemaker;
