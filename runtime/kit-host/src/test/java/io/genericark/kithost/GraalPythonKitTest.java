package io.genericark.kithost;

import static io.genericark.kitclient.protocol.KitAction.RESTORE;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Python files on GraalPy. */
@Tag("long")
class GraalPythonKitTest extends PythonKitContract {

    GraalPythonKitTest() {
        super(Python.GRAALPY);
    }

    @Override
    void writeMore(ScriptFiles scripts) {
        scripts.file("looping.py", "while True: pass\n");
        scripts.file("library.py", """
                def restore(ctx):
                    import hashlib, pipes
                    ctx.warn(' '.join(hashlib.new(name, b'abc').hexdigest()[:8] for name in ('blake2b', 'ripemd160')))
                def remove(ctx): pass
                """);
    }

    /** An update of GraalPy must take nothing away from the kits that users have. */
    @Test
    void theStandardLibraryHasWhatItHadInTheReleases() {
        var finished = host.run("library", RESTORE, "library", Map.of(), 1, 90_000);

        assertThat(finished.warning()).as(finished.reason()).isEqualTo("ba80a53f 8eb208f7");
    }

    @Test
    void aFileThatIsNeverLoadedIsRefusedWithItsLine() {
        assertThat(host.ready().refused())
                .extracting(RefusedFile::reason)
                .anySatisfy(reason -> assertThat(reason).contains("timed out", "at looping.py:1"));
    }
}
