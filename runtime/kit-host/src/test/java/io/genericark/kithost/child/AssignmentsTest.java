package io.genericark.kithost.child;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class AssignmentsTest {
    @Test
    void aFileIsReadAsSystemdReadsIt() {
        var variables = Assignments.ofFile("""
                # A=comment
                ; B=comment
                export C=no
                  PLAIN = two words $HOME\s\s
                INNER=say "it's"
                SINGLE='a \\n
                NOT=b'
                DOUBLE="a \\"b\\" \\$c \\n"
                LONG=one \\
                two
                EMPTY=
                CRLF=x\r
                """);

        assertThat(variables)
                .isEqualTo(Map.of(
                        "PLAIN", "two words $HOME",
                        "INNER", "say \"it's\"",
                        "SINGLE", "a \\n\nNOT=b",
                        "DOUBLE", "a \"b\" $c \\n",
                        "LONG", "one two",
                        "EMPTY", "",
                        "CRLF", "x"));
    }

    @Test
    void quotesKeepAWordTogether() {
        assertThat(Assignments.words(" A=1 \"B=two words\" C='$x, y' D=it's"))
                .containsExactly("A=1", "B=two words", "C=$x, y", "D=it's");
    }
}
