package io.genericark.testing;

import static java.lang.constant.ConstantDescs.CD_String;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DynamicCallSiteDesc;
import java.lang.constant.MethodTypeDesc;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Loads ark a second time, with every English text of the core reworded. Each word gets a mark that differs from one place in the code to the
 * next, so no text equals, begins with or contains another any more. {@link #plain} removes the marks, to compare two runs.
 */
public final class RewordedCore extends ClassLoader {
    private static final String CORE = "io.genericark.core.";
    private static final Pattern ENGLISH = Pattern.compile("[a-z]{2} | [a-z]{2}");
    private static final char FIRST_MARK = '\uE000';
    private static final int MARKS = 6_000;

    private int places;

    public RewordedCore() {
        super(RewordedCore.class.getClassLoader());
    }

    /** A new instance of this function that uses the reworded core. It must take and return types of the JDK. */
    @SuppressWarnings("unchecked") // the same class, from this loader
    public <T, R> Function<T, R> copyOf(Class<? extends Function<T, R>> function) throws ReflectiveOperationException {
        var constructor = loadClass(function.getName()).getDeclaredConstructor();
        constructor.setAccessible(true);
        return (Function<T, R>) constructor.newInstance();
    }

    /** The text as it was before it was reworded. */
    public static String plain(String text) {
        var plain = new StringBuilder(text.length());
        text.chars().filter(c -> c < FIRST_MARK || c >= FIRST_MARK + MARKS).forEach(c -> plain.append((char) c));
        return plain.toString();
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
        if (!name.startsWith("io.genericark.") || name.startsWith("io.genericark.testing.")) {
            return super.loadClass(name, resolve);
        }
        var loaded = findLoadedClass(name);
        if (loaded != null) {
            return loaded;
        }
        try (var file = getResourceAsStream(name.replace('.', '/') + ".class")) {
            if (file == null) {
                throw new ClassNotFoundException(name);
            }
            var bytes = changed(name, file.readAllBytes());
            return defineClass(name, bytes, 0, bytes.length);
        } catch (IOException e) {
            throw new ClassNotFoundException(name, e);
        }
    }

    private byte[] changed(String name, byte[] original) {
        var files = ClassFile.of();
        return files.transformClass(
                files.parse(original),
                ClassTransform.transformingMethodBodies(
                        name.startsWith(CORE) ? this::reword : RewordedCore::readPlain));
    }

    private void reword(CodeBuilder code, CodeElement element) {
        switch (element) {
            case ConstantInstruction constant
            when constant.constantValue() instanceof String text -> code.loadConstant(reworded(text));
            case InvokeDynamicInstruction call
            when call.name().equalsString("makeConcatWithConstants") -> {
                var arguments = call.bootstrapArgs().toArray(ConstantDesc[]::new);
                arguments[0] = reworded((String) arguments[0]);
                code.invokedynamic(DynamicCallSiteDesc.of(
                        call.bootstrapMethod(), call.name().stringValue(), call.typeSymbol(), arguments));
            }
            default -> code.with(element);
        }
    }

    private String reworded(String text) {
        var mark = String.valueOf((char) (FIRST_MARK + places++ % MARKS));
        return ENGLISH.matcher(text).find() ? mark + text.replace(" ", " " + mark) : text;
    }

    /** The invariants of the simulation may read the messages that they check. */
    private static void readPlain(CodeBuilder code, CodeElement element) {
        code.with(element);
        if (element instanceof InvokeInstruction call
                && call.owner().name().equalsString("io/genericark/core/Message")
                && call.name().stringValue().matches("text|template")) {
            code.invokestatic(
                    ClassDesc.of(RewordedCore.class.getName()), "plain", MethodTypeDesc.of(CD_String, CD_String));
        }
    }
}
