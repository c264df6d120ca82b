package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Action;
import io.genericark.shell.session.Exit;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/** The filter. Next to web and its vip on node-a, Mail runs on node-b in maintenance, db has failed on both, and spare is stopped. */
@org.junit.jupiter.api.Tag("long")
class ResourceListTest extends WithWebService {
    @BeforeEach
    void addServices() {
        for (var line : List.of(
                "resource create db --kit web.sh port=1",
                "resource create Mail --kit web.sh port=2",
                "resource create spare --kit web.sh port=3",
                "resource start Mail --on node-b",
                "resource maintenance Mail on")) {
            assertThat(ark(line).code()).as(line).isZero();
        }
        var db = new Tag("db");
        cluster.submit(new Command.Restore(db, null));
        for (var node : List.of(FakeCluster.A, FakeCluster.B)) {
            var epoch = cluster.state().placementOf(db).epoch();
            cluster.submit(new Command.GiveUp(node, 1, epoch, db, Action.RESTORE, "disk is full"));
            cluster.submit(new Command.Released(node, 1, epoch, db));
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            mai                          | Mail
            name=web                     | web vip
            name=VI                      | vip
            kit=ec2                      | vip
            routetable                   | vip
            state=failed                 | db
            OSF                          | db
            state=osu                    | spare
            out of service               | db spare
            stopped                      | db spare
            state=in-service             | Mail web vip
            state=failed,maintenance     | Mail db
            node=node-b                  | Mail db
            node-a in-service kit=web.sh | web
            state=障害                   | db
            稼働中　ｋｉｔ＝ｅｃ２       | vip
            state=warning,unknown        | ''
            name=failed                  | ''
            node-                        | ''
            .*                           | ''
            """)
    void theTableAndTheDocumentHaveTheResourcesThatMatchEachWord(String filter, String tags) {
        var document = JsonMapper.shared()
                .readTree(ark("resource list -o json " + filter).out());
        var rows = ark("resource list " + filter).out().lines().skip(1);

        assertThat(String.join(" ", document.required("resources").findValuesAsString("tag")))
                .isEqualTo(tags);
        // not indented: the row above may belong to another service
        assertThat(String.join(" ", rows.map(row -> row.split(" ", -1)[0]).toList()))
                .isEqualTo(tags);
    }

    @Test
    void aResourceThatRunsWithAnyProblemHasAWarning() {
        assertThat(ark("node maintenance node-b on").code()).isZero(); // web has no standby now

        assertThat(ark("resource list state=warning -o name").out().lines()).containsExactly("web");
    }

    @Test
    void withoutAFilterChildrenAreIndented() {
        assertThat(ark("resource list").out()).contains("\nweb ", "\n  vip ");
    }

    @Test
    void noMatchIsSaidButIsNoFailure() {
        var ran = ark("resource list vip failed");

        assertThat(ran.code()).isZero();
        assertThat(ran.out()).isEmpty();
        assertThat(ran.err()).contains("no resource matches vip failed");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            state=failed,faild | the states are in-service, out-of-service, failed
            state=             | the states are
            node=node-x        | the nodes are node-a, node-b
            status=failed      | use name=TEXT
            kit=               | use name=TEXT
            """)
    void aMistypedFilterIsRefused(String filter, String advice) {
        var ran = ark("resource list " + filter);

        assertThat(ran.code()).isEqualTo(Exit.USAGE.code());
        assertThat(ran.err()).contains("invalid filter " + filter, advice);
    }
}
