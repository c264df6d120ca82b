package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.render.Table;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/** What users and kits write cannot control the terminal of whoever reads it. */
class TerminalTextTest extends WithWebService {
    private static final String TYPED = "patch\u001b[2J\u001b[8m\u009b2J\u202e\r\nforged";
    private static final String OBEYED = "[\u001b\u009b\u202e\r]";

    private void enter() {
        assertThat(Ran.ark(socket(), "resource", "set", "vip", "--param", "vip=" + TYPED))
                .returns(0, Ran::code);
        assertThat(Ran.ark(socket(), "switchover", "web", "--to", "node-b", "--reason", TYPED, "--yes"))
                .extracting(Ran::code)
                .as("switchover")
                .isEqualTo(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"why web", "resource show vip", "history events"})
    void aReasonAndAParameterAreShownAsText(String command) {
        enter();

        assertThat(ark(command).out())
                .contains("patch [2J")
                .doesNotContainPattern(OBEYED)
                .doesNotContain("\nforged");
    }

    @Test
    void jsonKeepsTheValueButEscapesIt() {
        enter();
        var json = ark("resource show vip -o json").out();

        assertThat(json).doesNotContainPattern(OBEYED);
        assertThat(JsonMapper.shared().readTree(json).findValuesAsString("vip")).contains(TYPED);
    }

    @Test
    void anExportKeepsTheValueButEscapesIt() {
        cluster.submit(new Command.CreateResource(
                Resource.of(new Tag("app"), "web.sh", "app", new TreeMap<>(Map.of("port", "a\u202eb")))));

        assertThat(ark("cluster export").out()).contains("a\\u202eb");
    }

    @Test
    void anErrorThatQuotesItsInputIsText() {
        assertThat(Ran.ark(socket(), "why", TYPED).err()).contains("patch").doesNotContainPattern(OBEYED);
        assertThat(Ran.ark(socket(), "status", "--" + TYPED).err())
                .contains("patch")
                .doesNotContainPattern(OBEYED);
    }

    @Test
    void theLayoutKeepsOnlyItsOwnColours() {
        var page = new Page(80, Paint.ANSI, Branches.ASCII);
        var table = new Table("TAG", "NOTE").row(Table.cell("a\u001b[32mb", Tone.BAD), "c\nd");

        assertThat(table.text(page)).endsWith("\u001b[31;1ma [32mb\u001b[0m  c d\n");
    }
}
