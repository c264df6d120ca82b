package io.genericark.kithost.jar;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.api.KitContext;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.api.RecoveryKit;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.net.URI;
import java.net.URL;
import java.net.URLConnection;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.pf4j.Extension;
import org.pf4j.processor.ExtensionStorage;

/**
 * The kits that a jar lists in its index of extensions. PF4J would only log those that it cannot create, and would use the index of a
 * dependency for a jar without one.
 *
 * @param failures one for each listed class that should be a kit and is none
 */
record KitClasses(List<RecoveryKit> kits, List<Finding> failures) {
    private static final String INDEX = "META-INF/extensions.idx";
    private static final String API = RecoveryKit.class.getPackageName().replace('.', '/');

    /** Runs the constructors. */
    static KitClasses create(KitClassLoader loader) {
        List<RecoveryKit> kits = new ArrayList<>();
        List<Finding> failures = new ArrayList<>();
        for (String name : index(loader)) {
            try {
                Class<?> type = Class.forName(name, false, loader);
                if (RecoveryKit.class.isAssignableFrom(type)) {
                    kits.add(create(type.asSubclass(RecoveryKit.class), loader));
                }
            } catch (ClassNotFoundException e) {
                failures.add(
                        failure(name, INDEX + " lists it, but the jar lacks it", "build the jar again from scratch"));
            } catch (NoSuchMethodException | IllegalAccessException | InstantiationException e) {
                failures.add(failure(
                        name,
                        "it cannot be created",
                        "make it a public class with a public constructor without parameters"));
            } catch (InvocationTargetException e) {
                failures.add(thrown(name, "its constructor", Objects.requireNonNullElse(e.getCause(), e)));
            } catch (Indescribable e) {
                failures.add(e.finding);
            } catch (Throwable e) {
                failures.add(thrown(name, "loading its class", e));
            }
        }
        return new KitClasses(kits, failures);
    }

    private static final class Indescribable extends Exception {
        private static final long serialVersionUID = 1L;
        private final transient Finding finding;

        Indescribable(Finding finding) {
            this.finding = finding;
        }
    }

    private static RecoveryKit create(Class<? extends RecoveryKit> type, KitClassLoader loader) throws Exception {
        RecoveryKit kit = loader.asContext(() -> described(type.getConstructor().newInstance()));
        return described(kit); // as later callers do it, with their own context class loader
    }

    private static RecoveryKit described(RecoveryKit kit) throws Indescribable {
        String name = kit.getClass().getName();
        String method = "descriptor()";
        try {
            if (kit.descriptor() != null) {
                method = "abilities()";
                if (kit.abilities() != null) {
                    return kit;
                }
            }
        } catch (Throwable e) {
            throw new Indescribable(thrown(name, "its " + method, e));
        }
        throw new Indescribable(failure(name, "its " + method + " returns null", "return a constant"));
    }

    private static Finding thrown(String kit, String where, Throwable thrown) {
        Throwable cause =
                thrown instanceof ExceptionInInitializerError e && e.getCause() != null ? e.getCause() : thrown;
        if (cause instanceof NoClassDefFoundError && cause.getCause() instanceof ClassNotFoundException missing) {
            return JarInspection.missing(kit, String.valueOf(missing.getMessage()));
        }
        String place = Stream.of(cause.getStackTrace())
                .filter(frame -> frame.getClassName().equals(kit))
                .findFirst()
                .map(frame -> " (" + frame.getFileName() + ":" + frame.getLineNumber() + ")")
                .orElse("");
        return failure(
                kit, where + " threw " + cause + place, "fix that, and move work that can fail into the actions");
    }

    private static Finding failure(String kit, String why, String next) {
        return new Finding(Severity.ERROR, kit + " is not loaded", why, next);
    }

    private static SortedSet<String> index(KitClassLoader loader) {
        SortedSet<String> names = new TreeSet<>();
        URL index = loader.findResource(INDEX);
        if (index == null) {
            return names;
        }
        try {
            URLConnection connection = index.openConnection();
            connection.setUseCaches(false); // the cache knows a jar by its path, and keeps it open
            try (Reader in = new InputStreamReader(connection.getInputStream(), UTF_8)) {
                ExtensionStorage.read(in, names);
            }
            return names;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The classes that look like kits, and are not loaded as such. Reads the whole jar. */
    static List<Class<?>> unlisted(KitClassLoader loader) {
        SortedSet<String> listed = index(loader);
        return usersOfTheApi(loader).stream()
                .<Class<?>>flatMap(name -> load(name, loader).stream())
                .filter(type -> type.getClassLoader() == loader
                        && !Modifier.isAbstract(type.getModifiers())
                        && !type.isAnonymousClass())
                .filter(type ->
                        RecoveryKit.class.isAssignableFrom(type) ? !listed.contains(type.getName()) : hasRestore(type))
                .toList();
    }

    static Finding whyUnlisted(Class<?> type) {
        String what = type.getName() + " is not loaded";
        if (!RecoveryKit.class.isAssignableFrom(type)) {
            return new Finding(
                    Severity.WARNING,
                    what,
                    "it has the methods of a kit, but is no RecoveryKit",
                    "add 'implements RecoveryKit' and @org.pf4j.Extension to the class");
        }
        return type.isAnnotationPresent(Extension.class)
                ? new Finding(
                        Severity.WARNING,
                        what,
                        INDEX + " does not list it",
                        "build the jar with PF4J's annotation processor (javac -proc:full)")
                : new Finding(Severity.WARNING, what, "it has no @Extension", "add @org.pf4j.Extension to the class");
    }

    private static boolean hasRestore(Class<?> type) {
        return ClassFiles.of(type).methods().stream()
                .anyMatch(method -> method.methodName().equalsString("restore")
                        && method.methodType().equalsString("(" + KitContext.class.descriptorString() + ")V"));
    }

    /** Loads a class without initializing it; empty if that fails, as for a test whose framework is not in the jar. */
    private static Optional<Class<?>> load(String name, KitClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException | LinkageError e) {
            return Optional.empty();
        }
    }

    private static SortedSet<String> usersOfTheApi(KitClassLoader loader) {
        SortedSet<String> names = new TreeSet<>();
        for (URL url : loader.getURLs()) {
            Path place = Path.of(URI.create(url.toString()));
            try (FileSystem jar = Files.isDirectory(place) ? null : FileSystems.newFileSystem(place);
                    Stream<Path> files = Files.walk(jar == null ? place : jar.getPath("/"))) {
                for (Path file : files.filter(each -> each.toString().endsWith(".class") && Files.isRegularFile(each))
                        .toList()) {
                    byte[] content = Files.readAllBytes(file);
                    if (new String(content, ISO_8859_1).contains(API)) {
                        names.add(ClassFile.of()
                                .parse(content)
                                .thisClass()
                                .asInternalName()
                                .replace('/', '.'));
                    }
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
        return names;
    }
}
