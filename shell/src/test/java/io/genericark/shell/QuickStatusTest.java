package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.shell.command.ArkCommandLine;
import io.genericark.shell.command.status.QuickStatus;
import io.genericark.shell.render.Branches;
import io.genericark.shell.render.Page;
import io.genericark.shell.render.Paint;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Time;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuickStatusTest extends WithWebService {
    @ParameterizedTest
    @CsvSource({"2147483647, NONE, ASCII, C", "60, ANSI, LINES, C", "80, NONE, LINES, ja_JP.UTF-8"})
    void theNodeRendersWhatTheCommandPrints(int width, Paint paint, Branches branches, String locale) {
        var page = new Page(width, paint, branches);
        var environment = Map.of("ARK_SOCKET", socket().toString(), "LANG", locale);
        cluster.submit(new Command.Switchover(WEB, FakeCluster.B, "so that no other node must answer in time"));
        assertSameAsTheCommand(page, environment, 0);

        cluster.lose(FakeCluster.A);
        assertSameAsTheCommand(page, environment, 3);

        cluster.loseQuorum();
        assertSameAsTheCommand(page, environment, 3);
    }

    @Test
    void aMissingNodeIsLeftToTheCommand() {
        assertLeftToTheCommand(dir.resolve("missing.sock"));
    }

    @Test
    void aFailureInTheNodeIsLeftToTheCommand() {
        cluster.answerNext(new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, "it is starting"));

        assertLeftToTheCommand(socket());
    }

    @Test
    void moreThanTwoHundredResourcesAreLeftToTheCommand() {
        for (var i = 0; i < 199; i++) {
            cluster.submit(new Command.CreateResource(Resource.of(new Tag("r" + i), "web.sh", "", new TreeMap<>())));
        }

        assertLeftToTheCommand(socket());
    }

    private static void assertSameAsTheCommand(Page page, Map<String, String> environment, int exitCode) {
        var byCommand = new StringWriter();
        var byNode = new StringWriter();

        assertThat(ArkCommandLine.execute(console(byCommand, page), environment, List.of("status")))
                .isEqualTo(exitCode);
        assertThat(QuickStatus.print(console(byNode, page), environment)).hasValue(exitCode);
        assertThat(withoutAges(byNode)).contains("web").isEqualTo(withoutAges(byCommand));
    }

    /** The clock runs on between the two. */
    private static String withoutAges(StringWriter text) {
        return text.toString().replaceAll("(\\d+(ms|[dhms]) *)+", "AGE ");
    }

    private static void assertLeftToTheCommand(Path socket) {
        var out = new StringWriter();

        assertThat(QuickStatus.print(console(out, Page.PLAIN), Map.of("ARK_SOCKET", socket.toString())))
                .isEmpty();
        assertThat(out.toString()).isEmpty();
    }

    private static Console console(StringWriter text, Page page) {
        var out = new PrintWriter(text);
        return new Console(out, out, () -> page, Console.Person.NOBODY, Time.SYSTEM);
    }
}
