package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.protocol.FindingText;
import io.genericark.kithost.jar.JarKits;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Jars as vendors build them, with libraries and mistakes, loaded in this process as a trial loads them. */
@Tag("long")
class VendorJarsTest {
    private static final String KIT = """
            package com.vendor.kit;
            import io.genericark.api.*;
            @org.pf4j.Extension
            public class Shop implements RecoveryKit {
                public Shop() throws Exception { /*constructor*/ }
                public KitDescriptor descriptor() {
                    /*descriptor*/
                    return new KitDescriptor("shop", "1.0", "a shop", java.util.List.of(), ActionTimeouts.DEFAULT);
                }
                public void restore(KitContext ctx) {}
                public void remove(KitContext ctx) { /*remove*/ }
                public Health quickCheck(KitContext ctx) { return Health.healthy(); }
                public void recover(KitContext ctx) {}
                /*members*/
            }
            """;

    private static final String WORDS = "package org.words; public class Words { public static void trim() {} }";

    private static final String DRIVER = """
            package org.db;
            import java.sql.*;
            public class Db implements Driver {
                static { try { DriverManager.registerDriver(new Db()); } catch (SQLException e) { throw new IllegalStateException(e); } }
                public Connection connect(String url, java.util.Properties info) { return null; }
                public boolean acceptsURL(String url) { return url.equals("jdbc:db"); }
                public DriverPropertyInfo[] getPropertyInfo(String url, java.util.Properties info) { return null; }
                public int getMajorVersion() { return 1; }
                public int getMinorVersion() { return 0; }
                public boolean jdbcCompliant() { return false; }
                public java.util.logging.Logger getParentLogger() { return null; }
            }
            """;

    @TempDir
    private Path directory;

    private final Map<String, RecoveryKit> kits = new TreeMap<>();
    private final List<String> said = new ArrayList<>();

    @Test
    void eachJarAndEachKeptCopyFindsItsOwnJdbcDriver() throws IOException {
        var kit = kit("members", """
                public String toString() {
                    try { return "own: " + (java.sql.DriverManager.getDriver("jdbc:db").getClass().getClassLoader() == getClass().getClassLoader()); }
                    catch (java.sql.SQLException e) { return e.toString(); }
                }
                """);
        for (var name : List.of("first", "second")) {
            compile(name, kit.replace("\"shop\"", '"' + name + '"'), DRIVER);
            write(name, "META-INF/services/java.sql.Driver", "org.db.Db");
            pack(name);
        }

        load();
        var copy = JarKits.loadCopy(directories(), directory.resolve("plugins/first.jar"), "first");

        assertThat(List.of(String.valueOf(kits.get("second")), String.valueOf(kits.get("first")), copy.toString()))
                .containsOnly("own: true");
    }

    @Test
    void aConstructorFindsTheServicesOfItsJar() throws IOException {
        compile(
                "shop",
                kit("constructor", "java.util.ServiceLoader.load(Runnable.class).findFirst().orElseThrow();"),
                "package org.jobs; public class Job implements Runnable { public void run() {} }");
        write("shop", "META-INF/services/java.lang.Runnable", "org.jobs.Job");
        pack("shop");

        assertThat(load()).isEmpty();
        assertThat(kits).containsOnlyKeys("shop");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "org.words.Words.trim();                 | kit.Shop",
                "Runnable later = org.words.Words::trim; | kit.Shop",
                "Object all = new org.words.Words[1][1]; | kit.Shop",
                "com.vendor.util.Text.trim();            | util.Text"
            })
    void aClassThatTheKitsOwnCodeLacksIsNamedAndTheJarStillLoads(String remove, String user) throws IOException {
        compile("library", WORDS);
        compile(
                "shop",
                kit("remove", remove),
                "package com.vendor.util; public class Text { public static void trim() { org.words.Words.trim(); } }");
        pack("shop");

        assertThat(load())
                .singleElement()
                .asString()
                .startsWith("ERROR kit shop needs org.words.Words (in com.vendor." + user + "): missing from the jar");
        assertThat(kits).containsOnlyKeys("shop");
    }

    @Test
    void optionalPartsOfLibrariesAndGuardedCallsAreNoMistake() throws IOException {
        var optional = "public class Json { public static void use() {} void extra() { org.words.Words.trim(); } }";
        compileFor("17", "library", WORDS);
        compileFor("17", "shop", "package com.vendor.kit.shaded; " + optional);
        compile("shop", "package org.json; " + optional, kit("remove", """
                org.json.Json.use();
                com.vendor.kit.shaded.Json.use();
                try { org.words.Words.trim(); } catch (NoClassDefFoundError e) { ctx.warn("no words"); }
                enum Mode { ON }
                Mode.values().clone();
                ctx.parameters().toString();
                """));
        pack("shop");

        assertThat(load()).isEmpty();
    }

    @Test
    void aZipIsInspectedWithItsLibraries() throws IOException {
        compile("library", WORDS, "package org.other; public class Other {}");
        compile("zip/classes", kit("remove", "org.words.Words.trim(); new org.other.Other();"));
        Files.delete(directory.resolve("library/org/other/Other.class"));
        KitJar.pack(directory.resolve("zip/lib/words.jar"), directory.resolve("library"), Map.of());
        write("zip", "classes/META-INF/extensions.idx", "com.vendor.kit.Shop");
        write("zip", "plugin.properties", "plugin.id=shop\nplugin.version=1.0.0");
        KitJar.pack(directory.resolve("plugins/shop.zip"), directory.resolve("zip"), Map.of());

        assertThat(load()).singleElement().asString().startsWith("ERROR kit shop needs org.other.Other (in");
    }

    @Test
    void aServiceOfAnotherAwsSdkMustFitTheRuntimesCore() throws IOException {
        compile(
                "shop",
                kit("remove", "software.amazon.awssdk.rds.Rds.stop();"),
                "package software.amazon.awssdk.standin; public class Core { public static void old() {} public static void recent() {} }",
                """
                package software.amazon.awssdk.rds;
                import software.amazon.awssdk.standin.Core;
                public class Rds { public static void stop() { Core.old(); Core.recent(); } }
                """);
        pack("shop");

        assertThat(load())
                .singleElement()
                .asString()
                .startsWith(
                        "ERROR kit shop needs software.amazon.awssdk.standin.Core.recent (in software.amazon.awssdk.rds.Rds)")
                .contains("relocate the SDK");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "/*constructor*/ | throw new java.io.IOException(\"no licence\"); | its constructor threw java.io.IOException: no licence (Shop.java:5)",
                "/*constructor*/ | org.words.Words.trim();                       | com.vendor.kit.Shop needs org.words.Words",
                "public Shop()   | public Shop(int size)                         | a public constructor without parameters",
                "/*descriptor*/  | if (true) throw new AssertionError(\"todo\");   | its descriptor() threw java.lang.AssertionError: todo",
                "/*descriptor*/  | if (true) return null;                        | its descriptor() returns null",
                "/*members*/     | public java.util.Set<Ability> abilities() { return null; } | its abilities() returns null",
                "/*members*/     | static int port = Integer.parseInt(\"x\");      | loading its class threw java.lang.NumberFormatException",
                "implements RecoveryKit | ``                                     | add 'implements RecoveryKit'",
                "return Health.healthy(); | return null;                         | ERROR quickCheck of kit shop returns null",
                "Health.healthy(); | ctx == null ? Health.healthy() : null;      | WARNING quickCheck of kit shop may return null",
                "/*remove*/      | java.security.Security.addProvider(null);     | WARNING kit shop calls java.security.Security.addProvider"
            })
    void aMistakeInTheClassIsNamed(String right, String wrong, String message) throws IOException {
        compile("library", WORDS);
        compile("shop", KIT.replace(right, wrong));
        pack("shop");

        assertThat(load()).singleElement().asString().contains(message, "Next: ");
    }

    @Test
    void aKitThatTheJarDoesNotListIsNamed() throws IOException {
        compile("plain", KIT.replace("@org.pf4j.Extension", ""));
        compile("unprocessed", KIT);
        for (var name : List.of("plain", "unprocessed")) {
            KitJar.pack(jar(name), directory.resolve(name), Map.of("Plugin-Id", name, "Plugin-Version", "1.0.0"));
        }
        KitJar.pack(jar("anonymous"), directory.resolve("unprocessed"), Map.of());

        assertThat(load())
                .satisfiesExactly(
                        text -> assertThat(text).contains("'Plugin-Id: NAME'"),
                        text -> assertThat(text).contains("com.vendor.kit.Shop is not loaded: it has no @Extension"),
                        text -> assertThat(text).contains("com.vendor.kit.Shop is not loaded", "-proc:full"));
    }

    @Test
    void theOtherKitsOfAJarLoadAndTheLostOnesAreNamed() throws IOException {
        compile(
                "shop",
                KIT,
                kit("constructor", "throw new Exception();").replace("Shop", "Broken"),
                KIT.replace("@org.pf4j.Extension", "").replace("Shop", "Forgotten"));
        write("shop", "META-INF/extensions.idx", "com.vendor.kit.Shop\ncom.vendor.kit.Broken");
        KitJar.pack(jar("shop"), directory.resolve("shop"), Map.of("Plugin-Id", "shop", "Plugin-Version", "1.0.0"));

        assertThat(load())
                .satisfiesExactly(
                        text -> assertThat(text).startsWith("ERROR com.vendor.kit.Broken is not loaded"),
                        text -> assertThat(text).startsWith("WARNING com.vendor.kit.Forgotten is not loaded"));
        assertThat(kits).containsOnlyKeys("shop");
    }

    private static String kit(String place, String code) {
        return KIT.replace("/*" + place + "*/", code);
    }

    /** Returns the refusals and findings. */
    private List<String> load() {
        var jars = new JarKits(directories());
        jars.load(found -> kits.put(found.kit().descriptor().name(), found.kit()), file -> said.add(file.reason()));
        for (var name : kits.keySet()) {
            for (Preflight.Finding finding : jars.find(name).orElseThrow().findings()) {
                said.add(finding.severity() + " " + FindingText.of(finding));
            }
        }
        return said;
    }

    private PluginDirectories directories() {
        return new PluginDirectories(
                directory.resolve("plugins"), Optional.empty(), Optional.empty(), PluginDirectories.Loading.INSPECTED);
    }

    private Path jar(String name) {
        return directory.resolve("plugins").resolve(name + ".jar");
    }

    private void pack(String name) throws IOException {
        write(name, "META-INF/extensions.idx", "com.vendor.kit.Shop");
        KitJar.pack(jar(name), directory.resolve(name), Map.of("Plugin-Id", name, "Plugin-Version", "1.0.0"));
    }

    private Path write(String name, String file, String text) throws IOException {
        var path = directory.resolve(name).resolve(file);
        Files.createDirectories(path.resolveSibling("."));
        return Files.writeString(path, text + "\n");
    }

    private void compile(String name, String... sources) throws IOException {
        compileFor("25", name, sources);
    }

    /** Against what was compiled as "library", which is in no jar. */
    private void compileFor(String java, String name, String... sources) throws IOException {
        var classes = Files.createDirectories(directory.resolve(name)).toString();
        var path = String.join(
                File.pathSeparator,
                classes,
                directory.resolve("library").toString(),
                System.getProperty("java.class.path"));
        var arguments = new ArrayList<>(List.of("-proc:none", "--release", java, "-d", classes, "-cp", path));
        for (var source : sources) {
            var type = Pattern.compile("public class (\\w+)")
                    .matcher(source)
                    .results()
                    .findFirst();
            arguments.add(write("sources", type.orElseThrow().group(1) + ".java", source)
                    .toString());
        }
        var errors = new ByteArrayOutputStream();
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, errors, errors, arguments.toArray(String[]::new)))
                .as("%s", errors)
                .isZero();
    }
}
