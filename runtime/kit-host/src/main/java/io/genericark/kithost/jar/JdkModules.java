package io.genericark.kithost.jar;

import static java.util.Map.entry;

import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/** The modules of the JDK that a reduced Java may lack, by their packages. Such a Java knows nothing about them. */
final class JdkModules {
    private static final Map<String, String> BY_PACKAGE = Map.ofEntries(
            entry("java.rmi.", "java.rmi"),
            entry("javax.rmi.ssl.", "java.rmi"),
            entry("javax.management.remote.rmi.", "java.management.rmi"),
            entry("javax.script.", "java.scripting"),
            entry("javax.smartcardio.", "java.smartcardio"),
            entry("java.sql.", "java.sql"),
            entry("javax.sql.", "java.sql"),
            entry("javax.sql.rowset.", "java.sql.rowset"),
            entry("javax.xml.crypto.", "java.xml.crypto"),
            entry("com.sun.java.accessibility.util.", "jdk.accessibility"),
            entry("com.sun.source.", "jdk.compiler"),
            entry("com.sun.tools.javac.", "jdk.compiler"),
            entry("jdk.dynalink.", "jdk.dynalink"),
            entry("jdk.security.jarsigner.", "jdk.jartool"),
            entry("jdk.javadoc.doclet.", "jdk.javadoc"),
            entry("com.sun.tools.jconsole.", "jdk.jconsole"),
            entry("com.sun.jdi.", "jdk.jdi"),
            entry("jdk.jshell.", "jdk.jshell"),
            entry("jdk.management.jfr.", "jdk.management.jfr"),
            entry("jdk.nio.mapmode.", "jdk.nio.mapmode"),
            entry("com.sun.nio.sctp.", "jdk.sctp"),
            entry("com.sun.security.jgss.", "jdk.security.jgss"),
            entry("org.w3c.dom.css.", "jdk.xml.dom"),
            entry("org.w3c.dom.html.", "jdk.xml.dom"),
            entry("org.w3c.dom.stylesheets.", "jdk.xml.dom"),
            entry("org.w3c.dom.xpath.", "jdk.xml.dom"));

    private JdkModules() {}

    /** The module of a class, if it is one of the JDK that this Java lacks. */
    static Optional<String> missingFor(String className) {
        return BY_PACKAGE.keySet().stream()
                .filter(className::startsWith)
                .max(Comparator.comparingInt(String::length))
                .map(BY_PACKAGE::get)
                .filter(module -> Objects.requireNonNull(ModuleLayer.boot())
                        .findModule(module)
                        .isEmpty());
    }
}
