package io.genericark.kithost.jar;

import java.lang.classfile.ClassModel;
import java.lang.classfile.CodeElement;
import java.lang.classfile.CodeModel;
import java.lang.classfile.Label;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.MethodHandleEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.ConstantInstruction;
import java.lang.classfile.instruction.ExceptionCatch;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.classfile.instruction.LabelTarget;
import java.lang.classfile.instruction.NewMultiArrayInstruction;
import java.lang.classfile.instruction.NewObjectInstruction;
import java.lang.classfile.instruction.NewReferenceArrayInstruction;
import java.lang.classfile.instruction.TypeCheckInstruction;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * What a kit's own code uses, and what of that this process lacks. Loads classes, but runs none of their code.
 *
 * <p>A class is the kit's own if the kit refers to it, directly or through other own classes, if it shares the first two parts of the kit's
 * package, and if it was compiled for the same Java. The last tells a library that was relocated into the vendor's packages from the vendor's
 * code. Libraries are not searched, because most of them refer to classes that they can do without. Neither is a {@code try} block that
 * catches a {@link LinkageError}.
 *
 * <p>Services of the AWS SDK that the jar brings are the exception: they run on the runtime's core of the SDK, which must have what they call.
 */
final class KitCode {
    private static final String AWS_SDK = "software.amazon.awssdk.";
    private static final Set<String> LINKAGE_ERRORS = Set.of(
            "java/lang/LinkageError",
            "java/lang/NoClassDefFoundError",
            "java/lang/IncompatibleClassChangeError",
            "java/lang/NoSuchMethodError",
            "java/lang/NoSuchFieldError");

    private final String vendor;
    private final int javaVersion;
    private final ClassFiles files = new ClassFiles();
    private final Set<Class<?>> reached = new HashSet<>();
    private final Deque<Class<?>> unread = new ArrayDeque<>();
    private final SortedMap<String, String> missingClasses = new TreeMap<>();
    private final SortedMap<String, String> missingMembers = new TreeMap<>();
    private final SortedSet<String> calls = new TreeSet<>();

    /** Blocks while it reads the classes. */
    KitCode(Class<?> kit) {
        vendor = vendor(kit);
        javaVersion = ClassFiles.of(kit).majorVersion();
        reach(kit);
        while (!unread.isEmpty()) {
            read(unread.remove());
        }
    }

    /** Each with the first class that needs it. */
    SortedMap<String, String> missingClasses() {
        return missingClasses;
    }

    /** Methods and fields that are missing from classes that exist, each with the first class that needs it. */
    SortedMap<String, String> missingMembers() {
        return missingMembers;
    }

    /** The methods and fields that it uses, such as {@code java.lang.System.exit}. */
    SortedSet<String> calls() {
        return calls;
    }

    boolean uses(Class<?> type) {
        return reached.contains(type);
    }

    static boolean isOfAwsSdk(String name) {
        return name.startsWith(AWS_SDK);
    }

    private static String vendor(Class<?> type) {
        return type.getPackageName().replaceFirst("^([^.]+\\.[^.]+)\\..*", "$1");
    }

    private static boolean isInJar(Class<?> type) {
        return type.getClassLoader() instanceof KitClassLoader;
    }

    private void reach(Class<?> type) {
        if (isInJar(type) && (vendor(type).equals(vendor) || isOfAwsSdk(type.getName())) && reached.add(type)) {
            unread.add(type);
        }
    }

    private void read(Class<?> type) {
        ClassModel model = ClassFiles.of(type);
        if (model.majorVersion() != javaVersion && !isOfAwsSdk(type.getName())) {
            return;
        }
        Stream.concat(model.superclass().stream(), model.interfaces().stream()).forEach(above -> load(type, above));
        model.methods().stream()
                .flatMap(method -> method.code().stream())
                .flatMap(code -> required(code).stream())
                .flatMap(KitCode::operands)
                .distinct()
                .forEach(operand -> resolve(type, operand));
    }

    /** Leaves out the blocks that are prepared for a missing class. */
    private static List<CodeElement> required(CodeModel code) {
        List<ExceptionCatch> guards = code.exceptionHandlers().stream()
                .filter(handler -> handler.catchType()
                        .filter(caught -> LINKAGE_ERRORS.contains(caught.asInternalName()))
                        .isPresent())
                .toList();
        List<CodeElement> required = new ArrayList<>();
        Set<Label> passed = new HashSet<>();
        for (CodeElement element : code) {
            if (element instanceof LabelTarget target) {
                passed.add(target.label());
            } else if (guards.stream()
                    .noneMatch(guard -> passed.contains(guard.tryStart()) && !passed.contains(guard.tryEnd()))) {
                required.add(element);
            }
        }
        return required;
    }

    private static Stream<? extends PoolEntry> operands(CodeElement element) {
        return switch (element) {
            case InvokeInstruction call -> Stream.of(call.method());
            case InvokeDynamicInstruction call -> call.invokedynamic().bootstrap().arguments().stream();
            case FieldInstruction access -> Stream.of(access.field());
            case NewObjectInstruction creation -> Stream.of(creation.className());
            case NewReferenceArrayInstruction creation -> Stream.of(creation.componentType());
            case NewMultiArrayInstruction creation -> Stream.of(creation.arrayType());
            case TypeCheckInstruction check -> Stream.of(check.type());
            case ConstantInstruction.LoadConstantInstruction constant -> Stream.of(constant.constantEntry());
            case ExceptionCatch handler -> handler.catchType().stream();
            default -> Stream.empty();
        };
    }

    private void resolve(Class<?> user, PoolEntry operand) {
        switch (operand) {
            case ClassEntry type -> load(user, type);
            case MethodHandleEntry handle -> resolve(user, handle.reference());
            case MemberRefEntry member ->
                load(user, member.owner())
                        .filter(owner -> !owner.isArray())
                        .ifPresent(owner -> use(user, owner, member));
            default -> {}
        }
    }

    private void use(Class<?> user, Class<?> owner, MemberRefEntry member) {
        String name = member.name().equalsString("<init>")
                ? "a constructor of " + owner.getName()
                : owner.getName() + "." + member.name();
        boolean isOwn = !isOfAwsSdk(user.getName());
        if (isOwn) {
            calls.add(name);
        }
        if ((isOwn || (isOfAwsSdk(owner.getName()) && !isInJar(owner))) && !files.has(owner, member)) {
            missingMembers.putIfAbsent(name, user.getName());
        }
    }

    private Optional<Class<?>> load(Class<?> user, ClassEntry entry) {
        String name = entry.asInternalName().replace('/', '.');
        try {
            Class<?> type = Class.forName(name, false, user.getClassLoader());
            reach(element(type));
            return Optional.of(type);
        } catch (ClassNotFoundException e) {
            lack(user, name.replaceAll("^\\[+L|;$", ""));
        } catch (LinkageError e) { // the class exists, but one of its supertypes may not
            lack(
                    user,
                    e.getCause() instanceof ClassNotFoundException above ? String.valueOf(above.getMessage()) : name);
        }
        return Optional.empty();
    }

    private static Class<?> element(Class<?> type) {
        return type.isArray() ? element(type.getComponentType()) : type;
    }

    private void lack(Class<?> user, String name) {
        if (!isOfAwsSdk(user.getName())) {
            missingClasses.putIfAbsent(name, user.getName());
        }
    }
}
