package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Python files on GraalPy. */
@Tag("long")
class GraalPythonKitTest extends PythonKitContract {

    GraalPythonKitTest() {
        super(Python.GRAALPY);
    }

    @Override
    void writeMore(ScriptFiles scripts) {
        scripts.file("looping.py", "while True: pass\n");
    }

    /** An update of GraalPy must take nothing away from the kits that users have. */
    @Test
    void theStandardLibraryHasWhatItHadInTheReleases(@TempDir Path own) throws IOException {
        new ScriptFiles(own).file("library.py", """
                def restore(ctx):
                    import hashlib, pipes
                    ctx.warn(' '.join(hashlib.new(name, b'abc').hexdigest()[:8] for name in ('blake2b', 'ripemd160')))
                def remove(ctx): pass
                """);
        try (var ownHost = new HostUnderTest(own, own.resolve("scripts"), python)) {
            ownHost.ready();

            var finished = ownHost.run("library", RESTORE, "library", Map.of(), 1, 90_000);

            assertThat(finished.warning()).as(finished.reason()).isEqualTo("ba80a53f 8eb208f7");
        }
    }

    @Test
    void aFileThatIsNeverLoadedIsRefusedWithItsLine() {
        assertThat(host.ready().refused())
                .extracting(RefusedFile::reason)
                .anySatisfy(reason -> assertThat(reason).contains("timed out", "at looping.py:1"));
    }
}
