package io.genericark.testbed;

import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A self-signed certificate for the page, as the PEM files that OpenSSL writes. */
record PageCertificate(Path file, Path key) {
    private static final int LONGEST_SECONDS = 120;

    static PageCertificate make(Path directory, String address) throws IOException, InterruptedException {
        requireProgram("openssl", "openssl");
        var made = new PageCertificate(directory.resolve("ui.crt"), directory.resolve("ui.key"));
        var script =
                "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=$1 -addext subjectAltName=IP:$1 -out \"$2\" -keyout \"$3\"";
        var said = Debian.run(
                LONGEST_SECONDS, List.of("sh", "-c", script, "sh", address, made.file.toString(), made.key.toString()));
        assertThat(said.ok()).as(said.text()).isTrue();
        return made;
    }
}
