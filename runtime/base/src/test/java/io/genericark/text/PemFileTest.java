package io.genericark.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class PemFileTest {
    private static final String CERTIFICATE = """
            -----BEGIN CERTIFICATE-----
            MIIBcDCCARWgAwIBAgIUBRqzLPwxRHxA4fMaeqakArsy2UowCgYIKoZIzj0EAwIw
            DTELMAkGA1UEAwwCdDEwHhcNMjcwMTA5MTUyMTQ0WhcNMjcwMjA4MTUyMTQ0WjAN
            MQswCQYDVQQDDAJ0MTBZMBMGByqGSM49AgEGCCqGSM49AwEHA0IABI0JVO4JNM0n
            v2A70n4hqi4oSfAhAi7hjt8LIzQiZs2yn47nwnLujVP9IuKKXWiHz04EfIxXYoQ5
            whuZnKNHiFGjUzBRMB0GA1UdDgQWBBStJwzKJQtGrEnjRky92zb6VfDQUjAfBgNV
            HSMEGDAWgBStJwzKJQtGrEnjRky92zb6VfDQUjAPBgNVHRMBAf8EBTADAQH/MAoG
            CCqGSM49BAMCA0kAMEYCIQCirQgKGfBl7A/K7gM0ahWZfGo/zvQFUc/R7xqUqWIJ
            qgIhAI/OmR4eBLTPNLUCauCwr5qKGFHpbMsXjqG8xCl4wTN0
            -----END CERTIFICATE-----
            """;

    @TempDir
    private Path directory;

    @Test
    void aChainIsReadWholeAsWindowsEditorsSaveIt() throws IOException {
        var text = "\uFEFF" + (CERTIFICATE + "issuer:\n" + CERTIFICATE).replace("\n", " \r\n");

        assertThat(PemFile.certificates(write(text)))
                .extracting(certificate -> certificate.getSubjectX500Principal().getName())
                .containsExactly("CN=t1", "CN=t1");
    }

    static Stream<String> damaged() {
        return Stream.of(
                CERTIFICATE.substring(0, 200) + "\n",
                CERTIFICATE.substring(200),
                CERTIFICATE.replace("-----END", "\u2014\u2013END"),
                CERTIFICATE.replace("-----BEGIN", "----BEGIN"));
    }

    @ParameterizedTest
    @MethodSource("damaged")
    void aDamagedCertificateIsNotLeftOutOfItsChain(String damaged) throws IOException {
        for (var text : new String[] {CERTIFICATE + damaged, damaged + CERTIFICATE}) {
            var file = write(text);

            assertThatThrownBy(() -> PemFile.certificates(file)).hasMessage(file + " has an incomplete certificate");
        }
    }

    private Path write(String text) throws IOException {
        return Files.writeString(directory.resolve("chain.pem"), text);
    }
}
