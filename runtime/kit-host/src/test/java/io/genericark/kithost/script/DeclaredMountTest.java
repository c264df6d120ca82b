package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import com.typesafe.config.ConfigFactory;
import io.genericark.api.Ability;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DeclaredMountTest {
    @Test
    void aMountNeedsTheParameterForItsMountPoint() {
        assertThat(abilities("mount = true, parameters { directory { required = true } }"))
                .containsExactly(Ability.MOUNT);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> abilities("mount = true, parameters { path { required = true } }"))
                .withMessageContaining("the parameter 'directory'");
    }

    private static Set<Ability> abilities(String description) {
        return ScriptDescription.abilities(ConfigFactory.parseString(description), Set.of());
    }
}
