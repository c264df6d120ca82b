package io.genericark.authoring.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretsTest {

    @ParameterizedTest
    @ValueSource(strings = {"password", "api-key", "db_passwd", "client-secret", "token"})
    void aParameterWithSuchANameIsSecret(String name) {
        assertThat(Secrets.isSecret(name)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"password-secret", "token-file", "secret-name", "port", "data-directory"})
    void aParameterThatOnlySaysWhereASecretIsMayBeShown(String name) {
        assertThat(Secrets.isSecret(name)).isFalse();
    }
}
