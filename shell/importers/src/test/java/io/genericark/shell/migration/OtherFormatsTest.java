package io.genericark.shell.migration;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OtherFormatsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "BACKUP  TAG  ID  STATE  PRIO  PRIMARY       | short status display",
                "LOCAL TAG ID STATE PRIO PRIMARY             | short status display",
                "primitive web systemd:nginx                 | crm configure show",
                "Resource: web (class=systemd type=nginx)    | pcs config",
                "* Current DC: db1                           | status of a Pacemaker cluster",
                "<cib epoch=\"1\">                           | other text before the XML",
                "totem {                                     | neither a CIB"
            })
    void aWrongFileIsCalledWhatItIs(String line, String expected) {
        assertThat(OtherFormats.refusal("$ command\n  " + line + "\n")).hasMessageContaining(expected);
    }
}
