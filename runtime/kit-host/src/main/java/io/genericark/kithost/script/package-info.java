/**
 * Kits that are scripts: directories of executables ({@link io.genericark.kithost.script.ExecutableKit}) and files of
 * functions ({@link io.genericark.kithost.script.FunctionKit}), which are called through a
 * {@link io.genericark.kithost.script.ScriptFile}: one implementation for each language and each way to run it. Both share the base class
 * {@link io.genericark.kithost.script.ScriptKit} and the format of their description
 * ({@link io.genericark.kithost.script.ScriptDescription}). Depends on plugin-api and the packages {@code child}
 * and {@code files}.
 */
@org.jspecify.annotations.NullMarked
package io.genericark.kithost.script;
