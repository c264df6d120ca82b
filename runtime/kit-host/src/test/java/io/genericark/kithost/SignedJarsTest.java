package io.genericark.kithost;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.PluginTrial;
import io.genericark.kitclient.plugins.PluginDirectories;
import io.genericark.kitclient.plugins.PluginFiles;
import io.genericark.kitclient.plugins.SignaturePolicy;
import io.genericark.kithost.jar.JarKits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** With trusted certificates, a jar is loaded only if one of them has signed all of it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("ci")
class SignedJarsTest {
    private static final String MANIFEST = "META-INF/MANIFEST.MF";
    private static final String KIT = """
        import io.genericark.api.*;
        import java.util.*;
        @org.pf4j.Extension
        public class Signed implements RecoveryKit {
            public KitDescriptor descriptor() {
                return new KitDescriptor("signed", "1.0", "does nothing", List.of(), ActionTimeouts.DEFAULT);
            }
            public void restore(KitContext ctx) {}
            public void remove(KitContext ctx) {}
            public Health quickCheck(KitContext ctx) { return Health.healthy(); }
            public void recover(KitContext ctx) {}
        }
        """;

    private Path classes;
    private Signer vendor;
    private Signer other;
    private Signer expired;
    private Path directory;
    private Path jar;
    private List<Path> trusted = List.of();
    private final List<RecoveryKit> kits = new ArrayList<>();

    @BeforeAll
    void buildTheKitAndMakeKeys(@TempDir Path shared) throws Exception {
        KitJar.build(shared.resolve("signed.jar"), shared, "Signed", KIT, "Signed\n");
        classes = shared.resolve("Signed");
        Files.writeString(classes.resolve("rules.txt"), "original");
        vendor = Signer.make(shared, "vendor", "-1d");
        other = Signer.make(shared, "other", "-1d");
        expired = Signer.make(shared, "expired", "-9d");
    }

    @BeforeEach
    void anUnsignedJar(@TempDir Path own) throws IOException {
        directory = own;
        trusted = List.of(expired.file(), vendor.file());
        jar = pack(directory.resolve("plugins/signed.jar"), "Vendor");
    }

    @Test
    void aWhollySignedJarIsLoadedWhoeverElseHasSignedIt() throws Exception {
        vendor.sign(other.sign(jar));

        assertThat(load()).isEqualTo("loaded");
    }

    @Test
    void anUnsignedJarIsRefused() {
        assertThat(load()).startsWith("it is not signed");
    }

    @Test
    void anotherSignerIsRefusedEvenWithATrustedCertificateInItsSignature() throws Exception {
        other.sign(jar, "SHA-256", List.of(other.certificate(), vendor.certificate()));

        assertThat(load()).startsWith("it is signed by CN=other, whose certificate is not trusted");
    }

    @Test
    void aChangedEntryIsRefusedEvenIfItIsNeverLoaded() throws Exception {
        rewrite(vendor.sign(jar), entries -> entries.put("rules.txt", bytes("changed")));

        assertThat(load()).contains("it was changed after it was signed", "rules.txt");
    }

    @Test
    void aChangedManifestIsRefused() throws Exception {
        rewrite(vendor.sign(jar), entries -> editManifest(entries, "Plugin-Version: 1", "Plugin-Version: 2"));

        assertThat(load()).contains("it was changed after it was signed", "Manifest");
    }

    @Test
    void anAddedEntryIsRefusedWhereverItIs() throws Exception {
        for (var name : List.of("Added.class", "Added.class/", "META-INF/services/x", "META-INF/a/b.SF")) {
            rewrite(vendor.sign(pack(jar, "Vendor")), entries -> entries.put(name, bytes("added")));

            assertThat(load()).startsWith("it is only partly signed: CN=vendor has not signed " + name + ".");
        }
    }

    @Test
    void aSecondSignerCoversAnAddedEntryOnlyIfItIsTrusted() throws Exception {
        rewrite(vendor.sign(jar), entries -> entries.put("Added.class", bytes("added")));
        other.sign(jar);
        assertThat(load()).startsWith("it is only partly signed");

        trusted = List.of(vendor.file(), other.file());
        assertThat(load()).as("the second has signed all of it").isEqualTo("loaded");
    }

    @Test
    void aRemovedEntryIsRefusedWithOrWithoutItsDigest() throws Exception {
        rewrite(vendor.sign(jar), entries -> entries.remove("rules.txt"));
        assertThat(load()).startsWith("it was changed after it was signed: rules.txt was removed");

        rewrite(jar, entries -> editManifest(entries, "(?s)Name: rules.txt.*?\r\n\r\n", ""));
        assertThat(load()).contains("it was changed after it was signed", "rules.txt");
    }

    @Test
    void anEntryThatIsThereTwiceIsRefused() throws Exception {
        rewrite(vendor.sign(jar), entries -> entries.put("rules.tx2", bytes("original")));
        Files.writeString(jar, Files.readString(jar, ISO_8859_1).replace("rules.tx2", "rules.txt"), ISO_8859_1);

        assertThat(load()).contains("rules.txt is in it twice");
    }

    @Test
    void aDisabledAlgorithmIsNamed() throws Exception {
        vendor.sign(jar, "SHA-1", List.of(vendor.certificate()));

        assertThat(load()).contains("an algorithm that Java has disabled");
    }

    @Test
    void anExpiredCertificateStopsAnInstallationButNoInstalledJar() throws Exception {
        expired.sign(jar);
        assertThat(load()).isEqualTo("loaded");

        assertThatThrownBy(() -> PluginTrial.of(
                        PluginFiles.read(jar),
                        PluginTrial.Origin.NEW,
                        List.of(),
                        directories().signatures(),
                        Files.createDirectory(directory.resolve("trial"))))
                .hasMessageContaining("signed.jar cannot be used: the certificate of CN=expired is valid only from");
    }

    @Test
    void aCertificateThatCannotBeReadAdmitsNothing() throws Exception {
        vendor.sign(jar);
        trusted = List.of(directory.resolve("gone.pem"));

        assertThat(load()).contains("its signature cannot be checked", "gone.pem");
    }

    @Test
    void whatIsWrittenToTheFileAfterTheCheckIsNeverRead() throws Exception {
        vendor.sign(jar);
        load();

        rewrite(jar, entries -> entries.put("rules.txt", bytes("changed")));

        try (var in = Objects.requireNonNull(kits.getFirst().getClass().getResourceAsStream("/rules.txt"))) {
            assertThat(in).hasContent("original");
        }
    }

    @Test
    void onlyTheJarsOfTheProgramAndExactCopiesNeedNoSignature() throws Exception {
        pack(jar, "Generic ARK");
        assertThat(load()).startsWith("it is not signed");

        Files.copy(jar, Files.createDirectory(directory.resolve("program")).resolve("shipped.jar"));
        assertThat(load()).isEqualTo("loaded");
        Files.delete(jar);
        assertThat(load()).isEqualTo("loaded");

        pack(directory.resolve("program/shipped.jar"), "Vendor");
        assertThat(load()).startsWith("it is not signed");
    }

    @Test
    void theSignatureOfAZipCoversItsLibraries() throws Exception {
        var entries = new LinkedHashMap<String, byte[]>();
        entries.put("classes/" + MANIFEST, bytes("Manifest-Version: 1.0\nPlugin-Id: z\nPlugin-Version: 1.0.0\n"));
        entries.put("classes/META-INF/extensions.idx", bytes("Signed\n"));
        entries.put("lib/kit.jar", Files.readAllBytes(jar));
        var zip = jar.resolveSibling("signed.zip");
        write(zip, entries);
        Files.delete(jar);
        vendor.sign(zip);
        assertThat(load()).isEqualTo("loaded");
        assertThat(load(PluginDirectories.only(directory.resolve("plugins")))).isEqualTo("loaded");

        rewrite(zip, all -> all.put("lib/more.jar", bytes("added")));
        assertThat(load()).contains("has not signed lib/more.jar");
    }

    @Test
    void theCopyOfAResourceInServiceNeedsASignatureToo() throws Exception {
        assertThatThrownBy(() -> JarKits.loadCopy(directories(), jar, "signed"))
                .hasMessageStartingWith("it is not signed");

        assertThat(JarKits.loadCopy(directories(), vendor.sign(jar), "signed")).isNotNull();
    }

    private Path pack(Path file, String provider) throws IOException {
        KitJar.pack(
                file, classes, Map.of("Plugin-Id", "signed", "Plugin-Version", "1.0.0", "Plugin-Provider", provider));
        return file;
    }

    private PluginDirectories directories() {
        var program = Optional.of(directory.resolve("program"));
        return new PluginDirectories(
                directory.resolve("plugins"),
                program,
                Optional.of(new SignaturePolicy(trusted, program, directory.resolve("copies"), List.of())));
    }

    private String load() {
        return load(directories());
    }

    /** "loaded" for the one kit, or why it was refused. */
    private String load(PluginDirectories directories) {
        var results = new ArrayList<String>();
        kits.clear();
        new JarKits(directories).load(found -> kits.add(found.kit()), refused -> results.add(refused.reason()));
        kits.forEach(_ -> results.add("loaded"));
        return String.join("; ", results);
    }

    private static void editManifest(Map<String, byte[]> entries, String pattern, String replacement) {
        var text = new String(Objects.requireNonNull(entries.get(MANIFEST)), UTF_8);
        assertThat(text).containsPattern(pattern);
        entries.put(MANIFEST, bytes(text.replaceFirst(pattern, replacement)));
    }

    private static void rewrite(Path file, Consumer<Map<String, byte[]>> change) throws IOException {
        var entries = new LinkedHashMap<String, byte[]>();
        try (var zip = new ZipFile(file.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                try (var in = Objects.requireNonNull(zip.getInputStream(entry))) {
                    entries.put(entry.getName(), in.readAllBytes());
                }
            }
        }
        change.accept(entries);
        write(file, entries);
    }

    private static void write(Path file, Map<String, byte[]> entries) throws IOException {
        try (var out = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}
