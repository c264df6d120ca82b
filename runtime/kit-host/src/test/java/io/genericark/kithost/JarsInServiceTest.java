package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.QUICK_CHECK;
import static io.genericark.kitclient.protocol.KitAction.REMOVE;
import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.Outcome;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new version of a jar takes over a resource in service only when its check passes. */
@Tag("ci")
class JarsInServiceTest {
    private static final String KIT = """
        import io.genericark.api.*;
        import java.util.*;
        @org.pf4j.Extension
        public class Vendor implements RecoveryKit {
            public KitDescriptor descriptor() {
                return new KitDescriptor("vendor", "1.0", "does nothing", List.of(), ActionTimeouts.DEFAULT);
            }
            public void restore(KitContext ctx) {}
            public void remove(KitContext ctx) throws KitException {
                if (!works(ctx)) throw new KitException(KitException.Kind.BROKEN, "stop", "a bug", "");
            }
            public Health quickCheck(KitContext ctx) {
                return works(ctx) ? Health.healthy("checked by VERSION") : Health.failed("a bug");
            }
            public void recover(KitContext ctx) {}
            private static boolean works(KitContext ctx) { return WORKS; }
        }
        """;

    @TempDir
    private Path directory;

    @Test
    void aResourceIsCheckedAndRemovedByItsCopyUntilTheNewVersionWorksForIt() throws IOException {
        install("1", "true");
        try (var host = new HostUnderTest(directory)) {
            for (var tag : List.of("good", "checked", "removed", "lost")) {
                assertThat(host.run("vendor", RESTORE, tag).outcome()).isEqualTo(Outcome.OK);
            }
        }

        install("2", "ctx.tag().equals(\"good\")");
        try (var host = new HostUnderTest(directory)) {
            assertThat(host.run("vendor", QUICK_CHECK, "good").warning()).isEqualTo("checked by 2");
            var heldBack = host.run("vendor", QUICK_CHECK, "checked");
            assertThat(heldBack.outcome()).isEqualTo(Outcome.HEALTHY);
            assertThat(heldBack.warning()).contains("only its new quickCheck fails (a bug)", "ark plugin rollback");
            assertThat(host.run("vendor", REMOVE, "checked").outcome()).isEqualTo(Outcome.OK);
            assertThat(host.run("vendor", REMOVE, "removed").outcome()).isEqualTo(Outcome.OK);

            try (var files = Files.walk(directory.resolve("state"))) {
                assertThat(files.filter(file -> file.endsWith("vendor.jar"))).hasSize(2);
            }
        }

        try (var files = Files.walk(directory.resolve("state"))) {
            var copy = files.filter(file -> file.endsWith("users/lost"))
                    .findFirst()
                    .orElseThrow();
            KitJar.garbage(copy.resolve("../../scripts/vendor.jar").normalize());
        }
        try (var host = new HostUnderTest(directory)) {
            assertThat(host.run("vendor", QUICK_CHECK, "lost").outcome())
                    .as("a copy that cannot be loaded hides no failure")
                    .isEqualTo(Outcome.FAILED);
        }

        Files.delete(directory.resolve("plugins/vendor.jar"));
        try (var host = new HostUnderTest(directory)) {
            assertThat(host.run("vendor", QUICK_CHECK, "good").warning())
                    .contains("checked by 2", "its jar is missing or refused");
        }
    }

    private void install(String version, String works) throws IOException {
        KitJar.build(
                directory.resolve("plugins/vendor.jar"),
                directory,
                "Vendor",
                KIT.replace("VERSION", version).replace("WORKS", works),
                "Vendor\n");
    }
}
