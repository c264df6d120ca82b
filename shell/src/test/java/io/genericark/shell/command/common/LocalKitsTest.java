package io.genericark.shell.command.common;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("ci")
class LocalKitsTest {

    @Test
    void jarsAreLookedForWhereThereAreSomeAndNotAmongTheSourcesOfACheckout(@TempDir Path directory) throws IOException {
        Path checkout = Files.createDirectories(directory.resolve("checkout/plugins"));
        Files.createDirectory(checkout.resolve("ip-address"));
        Path built = Files.createDirectories(directory.resolve("dist/plugins"));
        assertThat(LocalKits.archivesFirst(List.of(checkout, built))).containsExactly(checkout, built);
        Files.createFile(built.resolve("ip-address.jar"));
        assertThat(LocalKits.archivesFirst(List.of(checkout, built))).containsExactly(built, checkout);
    }

    @Test
    void anInstalledKitIsFoundByItsName(@TempDir Path directory) throws IOException {
        Path program = Files.createDirectories(directory.resolve("program"));
        Path installed = Files.createDirectories(directory.resolve("installed"));
        try (var jar = new JarOutputStream(Files.newOutputStream(installed.resolve("disk-mount-0.1.0.jar")))) {
            jar.putNextEntry(new JarEntry("plugin.properties"));
            jar.write("plugin.id=disk-mount\n".getBytes(StandardCharsets.UTF_8));
        }

        assertThat(LocalKits.withPlugin(List.of(program, installed), "disk-mount"))
                .isEqualTo(installed);
        assertThat(LocalKits.withPlugin(List.of(program, installed), "other")).isEqualTo(program);
    }

    @Test
    void aDirectoryThatIsNotThereHoldsNone(@TempDir Path directory) {
        Path missing = directory.resolve("missing");
        assertThat(LocalKits.archivesFirst(List.of(missing))).containsExactly(missing);
    }

    @Test
    void aKitInTheWorkingDirectoryIsFoundBeforeThoseOfTheInstallation() {
        var here = Path.of("/home/me");
        var installed = Path.of("/usr/lib/generic-ark/scripts");

        assertThat(LocalKits.withHere(List.of(installed), here)).containsExactly(here, installed);
        assertThat(LocalKits.withHere(List.of(here.resolve("scripts"), installed), here))
                .containsExactly(here.resolve("scripts"), here, installed);
    }
}
