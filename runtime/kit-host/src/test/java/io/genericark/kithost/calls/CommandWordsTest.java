package io.genericark.kithost.calls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandWordsTest {
    @Test
    void quotesKeepWordsTogetherAndAsText() {
        assertThat(CommandWords.of("  ctl --name=\"a b\"  'x; $y' '' C:\\shop\n"))
                .containsExactly("ctl", "--name=a b", "x; $y", "", "C:\\shop");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a | b",
                "a; b",
                "a && b",
                "a > f",
                "a $(b)",
                "a \"$b\"",
                "a *.pid",
                "a 'b",
                "A=1 b",
                "~/a",
                "a\nb",
                "a b\\ c"
            })
    void whatNeedsAShellIsRefused(String command) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> CommandWords.of(command))
                .withMessageContaining("['sh', '-c', COMMAND]");
    }
}
