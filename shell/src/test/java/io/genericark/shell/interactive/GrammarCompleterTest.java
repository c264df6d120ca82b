package io.genericark.shell.interactive;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.shell.FakeCluster;
import io.genericark.shell.line.Words;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.Time;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jline.reader.Candidate;
import org.jline.reader.Parser;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.impl.DumbTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@org.junit.jupiter.api.Tag("ci")
class GrammarCompleterTest {
    @TempDir
    private Path dir;

    private FakeCluster cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(dir.resolve("admin.sock"));
        cluster.submit(
                new Command.CreateResource(Resource.of(new Tag("web"), "web.sh", "web", new TreeMap<>(Map.of()))));
    }

    @AfterEach
    void stop() throws IOException {
        cluster.close();
    }

    /** What Tab offers at the end of the line, in the order in which it is shown. */
    private List<Candidate> offered(String line) throws IOException {
        var nowhere = new PrintWriter(Writer.nullWriter());
        var completer = new GrammarCompleter(
                Console.plain(nowhere, nowhere, Time.SYSTEM),
                Map.of("ARK_SOCKET", dir.resolve("admin.sock").toString()));
        var found = new ArrayList<Candidate>();
        try (var terminal =
                new DumbTerminal(java.io.InputStream.nullInputStream(), java.io.OutputStream.nullOutputStream())) {
            completer.complete(
                    new LineReaderImpl(terminal),
                    Words.parser().parse(line, line.length(), Parser.ParseContext.COMPLETE),
                    found);
        }
        Collections.sort(found);
        return found;
    }

    private List<String> words(String line) throws IOException {
        return offered(line).stream().map(Candidate::value).toList();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            ignoreLeadingAndTrailingWhitespace = false,
            value = {
                "switchover |web",
                "switchover web |--to",
                "switchover web --to node-|node-a node-b node-c",
                "switchover web --to node-b --p|--plan",
                "resource create db --kit |ec2-routetable ocf: systemd: web.sh",
                "resource create db --kit ocf:|ocf:heartbeat:",
                "resource create db --kit ocf:heartbeat:|ocf:heartbeat:IPaddr2",
                "resource create db --kit web.sh --param |greeting= port=",
                "resource create db --kit web.sh --param port=80 --param |greeting=",
                "resource create db --kit web.sh |greeting= port=",
                "resource set web port=80 |greeting=",
                "resource set web --param greeting=|greeting=hello greeting=hi",
                "resource set web --policy local-recovery=|local-recovery=off local-recovery=on",
                "resource create db --extend |node-a: node-b: node-c:",
                "resource create db --extend node-a:1,|node-a:1,node-b: node-a:1,node-c:",
                "resource create db --policy u|unanswered=",
                "resource create db --policy switchback=|switchback=automatic switchback=intelligent",
                "kit new web --lang j|java js",
                "kit push web.sh --to node-a,node-b|node-a,node-b",
                "watch node li|list",
                "history 1|1 10 11 14",
                "history --node |node-a node-b node-c",
                "resource show web |--help --output --socket"
            })
    void offersWhatMayComeNext(String line, String expected) throws IOException {
        assertThat(words(line)).isEqualTo(Arrays.asList(expected.split(" ")));
    }

    @Test
    void showsDangerousOptionsLast() throws IOException {
        assertThat(words("switchover web --"))
                .startsWith("--no-wait", "--plan", "--reason")
                .endsWith("--force", "--yes");
    }

    @Test
    void leavesTheCursorBehindWhatIsNotComplete() throws IOException {
        assertThat(offered("resource create db --kit web.sh --param p"))
                .singleElement()
                .satisfies(candidate -> assertThat(candidate.complete()).isFalse());
        assertThat(offered("switchover "))
                .singleElement()
                .satisfies(candidate -> assertThat(candidate.complete()).isTrue());
    }
}
