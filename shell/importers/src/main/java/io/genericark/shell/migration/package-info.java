/**
 * What translations of other products' configurations have in common: each fills a {@link io.genericark.shell.migration.Draft}, which
 * decides what may be started. Pure.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.shell.migration;
