package io.genericark.shell.command.common;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PasswordHintsTest {
    private static final Tag DB = new Tag("db");

    @ParameterizedTest
    @CsvSource({"password, x", "node-a/password, x", "OCF_passwd, x", "api-key, x", "db-token, x", "reader_pass, x"})
    void aPasswordInClearIsToldWhereItBelongs(String name, String value) {
        assertThat(PasswordHints.of(DB, Map.of(name, value)))
                .singleElement()
                .asString()
                .contains(name + " has a password", "ark resource set db " + name + "=secret:NAME");
    }

    @ParameterizedTest
    @CsvSource({
        "password, secret:db",
        "password, ''",
        "password-file, /etc/db.pass",
        "password-secret, db",
        "password_script, /etc/ark/ipmi-password",
        "port, 80",
        "compass, north",
        "bypass, true"
    })
    void othersAreNot(String name, String value) {
        assertThat(PasswordHints.of(DB, Map.of(name, value))).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"title, secret:my key", "password, secret:vault/db"})
    void whatOnlyBeginsLikeASecretIsTold(String name, String value) {
        assertThat(PasswordHints.of(DB, Map.of(name, value)))
                .singleElement()
                .asString()
                .contains("is used literally");
    }
}
