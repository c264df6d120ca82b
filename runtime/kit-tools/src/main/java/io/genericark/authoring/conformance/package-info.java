/**
 * Conformance tests for kits ({@code ark kit test}): a real kit-host without a cluster, one resource, and one test for each
 * promise. Read {@link io.genericark.authoring.conformance.ContractTests} first: it lists them.
 *
 * <ul>
 *   <li>{@link io.genericark.authoring.conformance.Conformance}: runs the tests.
 *   <li>{@link io.genericark.authoring.conformance.KitFixture}: the kit-host and the resource under test.
 *   <li>{@code Description}, {@code Service}, {@code Failure}, {@code RefusalChecks}, {@code CleanupTests}, {@code SideBySide}: the tests.
 *   <li>{@link io.genericark.authoring.conformance.JUnitXml}: the results for a build server.
 * </ul>
 */
@org.jspecify.annotations.NullMarked
package io.genericark.authoring.conformance;
