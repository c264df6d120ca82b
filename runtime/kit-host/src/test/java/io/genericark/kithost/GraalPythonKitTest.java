package io.genericark.kithost;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kitclient.protocol.Python;
import io.genericark.kitclient.protocol.RefusedFile;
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
    }

    @Test
    void aFileThatIsNeverLoadedIsRefusedWithItsLine() {
        assertThat(host.ready().refused())
                .extracting(RefusedFile::reason)
                .anySatisfy(reason -> assertThat(reason).contains("timed out", "at looping.py:1"));
    }
}
