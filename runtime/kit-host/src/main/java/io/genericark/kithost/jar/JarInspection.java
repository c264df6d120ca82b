package io.genericark.kithost.jar;

import static java.util.Map.entry;

import io.genericark.api.Ability;
import io.genericark.api.KitContext;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.api.RecoveryKit;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the mistakes in a jar that would otherwise show only when an action runs. Runs no action; blocks while it reads classes. */
final class JarInspection {
    private static final int NAMED = 8;

    private static final String PASS_PROVIDER =
            "pass the provider itself instead, as in Cipher.getInstance(algorithm, provider)";
    private static final String SET_ON_CLIENT = "set it on your own client or connection instead";
    private static final String PASS_VALUE = "pass the value to the code that needs it instead";

    /** The methods that change the process for all kits, with what to write instead. */
    private static final Map<String, String> PROCESS_WIDE = Map.ofEntries(
            entry("java.security.Security.addProvider", PASS_PROVIDER),
            entry("java.security.Security.insertProviderAt", PASS_PROVIDER),
            entry("java.security.Security.removeProvider", PASS_PROVIDER),
            entry("java.security.Security.setProperty", SET_ON_CLIENT),
            entry("javax.net.ssl.SSLContext.setDefault", SET_ON_CLIENT),
            entry("javax.net.ssl.HttpsURLConnection.setDefaultSSLSocketFactory", SET_ON_CLIENT),
            entry("javax.net.ssl.HttpsURLConnection.setDefaultHostnameVerifier", SET_ON_CLIENT),
            entry("java.net.Authenticator.setDefault", SET_ON_CLIENT),
            entry("java.net.CookieHandler.setDefault", SET_ON_CLIENT),
            entry("java.net.ProxySelector.setDefault", SET_ON_CLIENT),
            entry("java.net.URL.setURLStreamHandlerFactory", "use URL.of(uri, handler) instead"),
            entry("java.sql.DriverManager.setLoginTimeout", SET_ON_CLIENT),
            entry("java.lang.System.setProperty", PASS_VALUE),
            entry("java.util.Locale.setDefault", PASS_VALUE),
            entry("java.util.TimeZone.setDefault", PASS_VALUE),
            entry("java.lang.System.exit", "throw a KitException instead"));

    private JarInspection() {}

    /**
     * Inspects the kits of one jar.
     *
     * @param isComplete false if an optional dependency of the jar is absent, which may have the missing classes
     */
    static List<Finding> of(KitClassLoader loader, List<RecoveryKit> kits, boolean isComplete) {
        List<Finding> findings = new ArrayList<>();
        List<Class<?>> unlisted = new ArrayList<>(KitClasses.unlisted(loader));
        for (RecoveryKit kit : kits) {
            String name = "kit " + kit.descriptor().name();
            KitCode code = new KitCode(kit.getClass());
            findings.addAll(missing(name, code, isComplete ? Severity.ERROR : Severity.WARNING));
            code.calls().stream()
                    .filter(PROCESS_WIDE::containsKey)
                    .forEach(call -> findings.add(new Finding(
                            Severity.WARNING,
                            name + " calls " + call,
                            "all kits of a node share one process, so they would affect each other",
                            String.valueOf(PROCESS_WIDE.get(call)))));
            nullCheck(name, kit).ifPresent(findings::add);
            unlisted.removeIf(code::uses);
        }
        unlisted.forEach(type -> findings.add(KitClasses.whyUnlisted(type)));
        return findings;
    }

    private static List<Finding> missing(String kit, KitCode code, Severity severity) {
        SortedMap<Cause, SortedMap<String, String>> byCause = new TreeMap<>();
        code.missingClasses()
                .forEach((name, user) -> byCause.computeIfAbsent(Cause.ofClass(name), _ -> new TreeMap<>())
                        .put(name, user));
        code.missingMembers()
                .forEach((name, user) -> byCause.computeIfAbsent(Cause.ofMember(name), _ -> new TreeMap<>())
                        .put(name, user));
        List<Finding> findings = new ArrayList<>();
        byCause.forEach((cause, names) ->
                findings.add(new Finding(severity, kit + " needs " + list(names), cause.why(), cause.next())));
        return findings;
    }

    /** The finding for a class that was found missing while a kit was created. */
    static Finding missing(String user, String className) {
        Cause cause = Cause.ofClass(className);
        return new Finding(Severity.ERROR, user + " needs " + className, cause.why(), cause.next());
    }

    private record Cause(String why, String next) implements Comparable<Cause> {
        static Cause ofClass(String name) {
            Optional<String> module = JdkModules.missingFor(name);
            if (module.isPresent()) {
                return new Cause(
                        "the Java of this node lacks the module " + module.get(),
                        "do without that module, or run ark on a full JDK");
            }
            return KitCode.isOfAwsSdk(name)
                    ? new Cause(
                            "missing from the jar and from the runtime's AWS SDK " + awsSdkVersion(),
                            "build the jar with that version, and shade the services that the runtime lacks")
                    : new Cause(
                            "missing from the jar and from the runtime",
                            "shade the library into the jar, or deliver a zip with classes/ and lib/*.jar");
        }

        static Cause ofMember(String name) {
            return KitCode.isOfAwsSdk(name.substring(name.lastIndexOf(' ') + 1))
                    ? new Cause(
                            "missing from the runtime's AWS SDK " + awsSdkVersion()
                                    + ", whose classes replace those in the jar",
                            "build the jar with that version, or relocate the SDK when you shade it")
                    : new Cause(
                            "the jar was compiled against another version of that class than the one it runs with",
                            "build it with the versions that the jar and the runtime have");
        }

        @Override
        public int compareTo(Cause other) {
            return why.compareTo(other.why);
        }
    }

    private static String awsSdkVersion() {
        try {
            return String.valueOf(Class.forName("software.amazon.awssdk.core.util.VersionInfo")
                    .getField("SDK_VERSION")
                    .get(null));
        } catch (ReflectiveOperationException e) {
            return "(not installed)";
        }
    }

    private static String list(SortedMap<String, String> usersByName) {
        String named = usersByName.entrySet().stream()
                .limit(NAMED)
                .map(each -> each.getKey() + " (in " + each.getValue() + ")")
                .collect(Collectors.joining(", "));
        return usersByName.size() <= NAMED ? named : named + " and " + (usersByName.size() - NAMED) + " more";
    }

    /** An error if the check does nothing else, like the stub that an IDE writes. */
    private static Optional<Finding> nullCheck(String name, RecoveryKit kit) {
        List<Opcode> code = kit.abilities().contains(Ability.QUICK_CHECK) ? quickCheck(kit.getClass()) : List.of();
        List<Opcode> returnNull = List.of(Opcode.ACONST_NULL, Opcode.ARETURN);
        if (Collections.indexOfSubList(code, returnNull) < 0) {
            return Optional.empty();
        }
        boolean always = code.equals(returnNull);
        return Optional.of(new Finding(
                always ? Severity.ERROR : Severity.WARNING,
                "quickCheck of " + name + (always ? " returns null" : " may return null"),
                "that counts as unknown, so a failed service is not recovered",
                "return Health.healthy() or Health.failed(reason)"));
    }

    private static List<Opcode> quickCheck(Class<?> kit) {
        for (Class<?> type = kit; type != null; type = type.getSuperclass()) {
            var code = ClassFiles.of(type).methods().stream()
                    .filter(method -> method.methodName().equalsString("quickCheck")
                            && method.methodType()
                                    .stringValue()
                                    .startsWith("(" + KitContext.class.descriptorString() + ")"))
                    .flatMap(method -> method.code().stream())
                    .findFirst();
            if (code.isPresent()) {
                return code.get()
                        .elementStream()
                        .filter(Instruction.class::isInstance)
                        .map(element -> ((Instruction) element).opcode())
                        .toList();
            }
        }
        return List.of();
    }
}
