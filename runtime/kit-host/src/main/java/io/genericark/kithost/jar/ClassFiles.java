package io.genericark.kithost.jar;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.VarHandle;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the class files of loaded classes. Unlike reflection, it needs none of the classes that their members name. For one thread; blocks. */
final class ClassFiles {
    private final Map<Class<?>, Set<String>> members = new HashMap<>();

    static ClassModel of(Class<?> type) {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            if (in == null) {
                throw new IOException(type.getName() + " has no class file");
            }
            return ClassFile.of().parse(in.readAllBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether a class declares or inherits this method or field. The methods of handles accept any signature. */
    boolean has(Class<?> type, MemberRefEntry member) {
        return type == MethodHandle.class || type == VarHandle.class || has(type, member.name() + ":" + member.type());
    }

    private boolean has(Class<?> type, String member) {
        Class<?> parent = type.isInterface() ? Object.class : type.getSuperclass();
        return members.computeIfAbsent(type, ClassFiles::declared).contains(member)
                || Stream.concat(Stream.ofNullable(parent), Stream.of(type.getInterfaces()))
                        .anyMatch(above -> has(above, member));
    }

    private static Set<String> declared(Class<?> type) {
        ClassModel model = of(type);
        return Stream.concat(
                        model.methods().stream().map(method -> method.methodName() + ":" + method.methodType()),
                        model.fields().stream().map(field -> field.fieldName() + ":" + field.fieldType()))
                .collect(Collectors.toSet());
    }
}
