package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SecretCommandTest extends WithWebService {
    @Test
    void theListShowsWhatDiffersOrIsMissingUntilItIsSet(@TempDir Path directory) throws IOException {
        var file = Files.writeString(directory.resolve("value"), "tiger\n");
        assertThat(ark("resource set web greeting=secret:db").code()).isZero();

        var before = ark("secret list");
        assertThat(before.out())
                .containsPattern("db +web +missing +missing")
                .containsPattern("old +- +differs +differs");
        assertThat(before.code()).isEqualTo(3);

        assertThat(ark("secret set db --file " + file).out()).startsWith("the secret db is set on node-a node-b");
        ark("secret set old --file " + file);
        assertThat(ark("secret list").code()).isZero();
    }

    @Test
    void aSecretIsDeletedOnlyIfItExistsAndNothingNamesIt() {
        ark("resource set web greeting=secret:old");
        assertThat(ark("secret delete old --yes").err()).contains("the secret old is used by web");
        assertThat(ark("secret delete typo --yes").err()).contains("there is no secret typo");

        ark("resource unset web greeting");
        assertThat(ark("secret delete old").err()).contains("pass --yes");
        assertThat(ark("secret delete old --yes").out()).startsWith("the secret old is deleted on node-a");
        assertThat(ark("secret list").out()).startsWith("no secrets yet");
    }
}
