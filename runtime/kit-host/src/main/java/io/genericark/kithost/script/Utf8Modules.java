package io.genericark.kithost.script;

import io.genericark.text.TextFile;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.graalvm.polyglot.io.FileSystem;

/**
 * Refuses to read JavaScript files that are not UTF-8. The language itself replaces what it cannot decode, so that kits would use imported
 * texts garbled.
 */
final class Utf8Modules {

    private Utf8Modules() {}

    /**
     * Wraps a file system so that it checks the encoding of each file that is opened.
     *
     * @param named how messages name a file
     */
    static FileSystem of(FileSystem files, UnaryOperator<Path> named) {
        return (FileSystem) Proxy.newProxyInstance(
                Utf8Modules.class.getClassLoader(), new Class<?>[] {FileSystem.class}, (self, method, arguments) -> {
                    if (method.getName().equals("newByteChannel")) {
                        check((Path) Objects.requireNonNull(arguments)[0], named);
                    }
                    try {
                        return method.invoke(files, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                });
    }

    private static void check(Path file, UnaryOperator<Path> named) throws IOException {
        if (file.toString().endsWith(".js") || file.toString().endsWith(".mjs")) {
            TextFile.requireUtf8(named.apply(file), Files.readAllBytes(file));
        }
    }
}
