package io.genericark.shell.manual;

import static io.genericark.shell.manual.Repository.ROOT;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** README stays short. */
class ManualSizeTest {
    @Test
    void theReadmeFitsIn150Lines() {
        assertThat(Repository.text(ROOT.resolve("README.md")).lines().count()).isLessThanOrEqualTo(150);
    }
}
