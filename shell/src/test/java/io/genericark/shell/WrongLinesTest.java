package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** {@code ark cluster apply} names every wrong line of a file, and no line that only suffers from another. */
class WrongLinesTest extends WithWebService {
    private static final Pattern NUMBER = Pattern.compile("cluster\\.ark:(\\d+): ");

    @Test
    void allKindsOfErrorsAreListedAtOnce() throws IOException {
        var before = cluster.state();

        var ran = apply("""
                resource create a --kit nothing
                resource create b --kit web.sh port=80 colour=red
                resource create c --kit web.sh port=80 --policy patience=3
                resource create good --kit web.sh port=80
                resource create d --kit web.sh port=80 --extend node-x:1
                resource create e --kit web.sh port=80 greeting=it's
                status
                resource create f --kit nothing
                resource depend good missing || true
                """);

        assertThat(lines(ran)).containsExactly(1, 2, 3, 5, 6, 7, 8);
        assertThat(ran.err())
                .containsSubsequence("no kit nothing", "[colour]", "patience", "no node node-x", "unclosed quote")
                .endsWith("\n7 lines are wrong. Nothing was done.\n");
        assertThat(ran.code()).isEqualTo(Exit.NOT_FOUND.code());
        assertThat(cluster.state()).isEqualTo(before);
    }

    @Test
    void linesThatUseAResourceWithAWrongLineAreNotListed() throws IOException {
        var ran = apply("""
                resource create --kit nothing a
                resource craete b --kit web.sh port=80 --extend node-b:1
                resource create c --kit web.sh port=80 --extend node-b:1 greeting=it's
                resource create top --kit web.sh port=80 --extend node-b:1
                resource set a size=3 --policy failures=2
                resource unset b greeting
                resource depend top a
                resource depend top b
                resource depend b c
                resource extend c node-a:2
                resource maintenance c on
                resource start top
                """);

        assertThat(lines(ran)).containsExactly(1, 2, 3);
    }

    @Test
    void theirOwnErrorsAreListed() throws IOException {
        var ran = apply("""
                resource create a --kit web.sh --prot 80
                resource set a colour=red
                resource set a --policy patience=3
                resource depend a missing
                resource create b --kit web.sh port=80
                resource depend b b
                """);

        assertThat(lines(ran)).containsExactly(1, 2, 3, 4, 6);
    }

    @Test
    void readingEndsAtTheHundredthWrongLine() throws IOException {
        var ran = apply("status\n".repeat(5_000));

        assertThat(lines(ran)).hasSize(100).endsWith(100);
        assertThat(ran.err()).endsWith("\nThese are the first 100 wrong lines. Nothing was done.\n");
        assertThat(ran.code()).isEqualTo(Exit.USAGE.code());
    }

    private Ran apply(String text) throws IOException {
        return ark("cluster apply " + Files.writeString(dir.resolve("cluster.ark"), text));
    }

    private static List<Integer> lines(Ran ran) {
        return NUMBER.matcher(ran.err())
                .results()
                .map(found -> Integer.valueOf(String.valueOf(found.group(1))))
                .toList();
    }
}
