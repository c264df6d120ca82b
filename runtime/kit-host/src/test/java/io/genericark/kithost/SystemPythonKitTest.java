package io.genericark.kithost;

import io.genericark.kitclient.protocol.Python;
import org.junit.jupiter.api.Tag;

/** Python files on the system's python3. */
@Tag("long")
class SystemPythonKitTest extends PythonKitContract {

    SystemPythonKitTest() {
        super(Python.SYSTEM);
    }
}
