package io.genericark.keys;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KeyFileTest {
    private static final String FIRST = "R/Kq1zZ2pWcJm8uY4sTn0vXbLd7hGfQe+Ai5oU3rE9w=";
    private static final String SECOND = "mW8xT5kQ0nZ1bV7cJ4hL2gF9dS6aP3oI+uY/rE0tR1q=";

    @TempDir
    Path directory;

    @Test
    void theFirstKeySignsAndCommentsAndEmptyLinesDoNotCount() throws Exception {
        assertThat(KeyFile.parse("# made in December\n\n" + FIRST + "\n  \n# the old one:\n" + SECOND + "\n"))
                .containsExactly(ClusterKey.of(FIRST), ClusterKey.of(SECOND));
    }

    @Test
    void whatEditorsAddToAFileDoesNotChangeItsKeys() throws Exception {
        String text = "\uFEFF" + FIRST + " \r\n" + SECOND + "\r\n";
        Path file = Files.writeString(directory.resolve("key"), text);

        assertThat(KeyFile.read(file)).containsExactly(ClusterKey.of(FIRST), ClusterKey.of(SECOND));
    }

    @Test
    void aLongKeyThatAProgramHasWrappedIsOneKey() throws Exception {
        String wrapped = "k".repeat(64) + "\n" + "l".repeat(24);

        assertThat(KeyFile.parse(wrapped + "\n")).containsExactly(ClusterKey.of(wrapped));
        assertThat(KeyFile.parse(wrapped.replace("\n", "\r\n"))).containsExactly(ClusterKey.of(wrapped));
        assertThat(KeyFile.parse(FIRST + "\n" + wrapped + "\n" + SECOND))
                .containsExactly(ClusterKey.of(FIRST), ClusterKey.of(wrapped), ClusterKey.of(SECOND));
    }

    @Test
    void aFileWithoutAUsableKeyIsRefusedWithTheCause() throws Exception {
        assertRefused("", "holds no key");
        assertRefused("# " + FIRST, "holds no key");
        assertRefused(FIRST + "\nshort", "line 2", "5 characters", "at least 32");
        assertRefused((FIRST + "\n").repeat(9), "9 keys", "at most 8");
        Path other = Files.writeString(directory.resolve("key"), FIRST + "\n# 鍵\n", Charset.forName("windows-31j"));
        assertThatThrownBy(() -> KeyFile.read(other))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("key:2: this is not UTF-8", "save it as UTF-8");
    }

    @Test
    void aCommentWithAnotherMarkDoesNotBecomeAKey() throws Exception {
        String words = " the key of the cluster prod, made in December";
        for (String mark : List.of("//", ";", "＃", "\uFEFF#", "\u001B[32m#")) {
            assertRefused(FIRST + "\n" + mark + words, "line 2 looks like a comment", "is not #");
        }

        assertThat(KeyFile.parse("!" + words)).containsExactly(ClusterKey.of("!" + words));
        assertThat(KeyFile.parse(words + "\n/" + FIRST))
                .containsExactly(ClusterKey.of(words), ClusterKey.of("/" + FIRST));
    }

    @Test
    void aKeyIsNeverPrinted() {
        assertThat(ClusterKey.of(FIRST).toString()).doesNotContain(FIRST.substring(0, 4));
        assertThatThrownBy(() -> ClusterKey.of("secret")).hasMessageNotContaining("secret");
    }

    private static void assertRefused(String text, String... why) {
        assertThatThrownBy(() -> KeyFile.parse(text))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll(why);
    }
}
