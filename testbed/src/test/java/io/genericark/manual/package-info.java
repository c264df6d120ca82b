/**
 * Generates the output in the manual. {@code ManualOutputTest} gives each page a {@code Reader}, who types its commands into the real shell.
 * They reach a {@code SimulatedCluster}: the real core of several nodes under a fixed clock, with scripted kits. The README of the
 * situations in the test resources describes the syntax. {@code ProceduresTest} follows each {@code Procedure} of docs/operate on two
 * nodes and on three. {@code ServedCluster} offers the same nodes to the tests of the web page. Starts no process.
 */
@NullMarked
package io.genericark.manual;

import org.jspecify.annotations.NullMarked;
