/**
 * The contract between the runtime and recovery kits. A vendor compiles against this package only.
 *
 * <p>Read {@link io.genericark.api.RecoveryKit} first, then {@link io.genericark.api.KitContext}.
 *
 * <ul>
 *   <li>What a kit is: {@link io.genericark.api.RecoveryKit}, {@link io.genericark.api.KitDescriptor},
 *       {@link io.genericark.api.ParameterSpec}, {@link io.genericark.api.ParameterType},
 *       {@link io.genericark.api.ActionTimeouts}, {@link io.genericark.api.Ability},
 *       {@link io.genericark.api.Surroundings}.
 *   <li>What it receives: {@link io.genericark.api.KitContext}, {@link io.genericark.api.Parameters},
 *       {@link io.genericark.api.Gate}, {@link io.genericark.api.LetGoStep}.
 *   <li>What it returns: {@link io.genericark.api.Health}, {@link io.genericark.api.KitException}.
 *   <li>Optional features, one small interface each: {@link io.genericark.api.Plannable},
 *       {@link io.genericark.api.Preflight}, {@link io.genericark.api.DeepCheck}, {@link io.genericark.api.Traceable},
 *       {@link io.genericark.api.Snapshottable}, {@link io.genericark.api.StandbyCheck},
 *       {@link io.genericark.api.Fencing}, {@link io.genericark.api.DataCheck}, {@link io.genericark.api.NodeCheck},
 *       {@link io.genericark.api.MovePreparation}, {@link io.genericark.api.ComparedFiles}.
 *   <li>External calls for scripts: {@link io.genericark.api.ScriptLibrary}.
 *   <li>A fast first action: {@link io.genericark.api.Warmable}.
 * </ul>
 *
 * <p>Sealed types and enums go from the kit to the runtime only, so that an older kit never meets a case that it does not know.
 * This package depends on JSpecify, slf4j-api and PF4J's {@code ExtensionPoint}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.api;
