package io.genericark.kithost.script;

import io.genericark.kitclient.protocol.Python;
import org.junit.jupiter.api.Tag;

/** {@code postgresql.py} on the system's python3. */
@Tag("long")
class SystemPythonPostgresqlKitTest extends PostgresqlContract {

    SystemPythonPostgresqlKitTest() {
        super(Python.SYSTEM);
    }
}
