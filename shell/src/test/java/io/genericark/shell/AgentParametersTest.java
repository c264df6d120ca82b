package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.KitList;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.shell.session.Exit;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an agent declares about its parameters gives warnings, and no errors. */
class AgentParametersTest extends WithWebService {
    private static final String KIT = "ocf:test:ledger";
    private static final String CREATE = "resource create books --kit " + KIT;
    private static final String UNDECLARED =
            "warning: books: kit ocf:test:ledger does not declare journal, so its agent may ignore it";
    private static final String MISSING = "warning: books: kit ocf:test:ledger declares book as required";
    private static final String UNEXPECTED =
            "warning: books: the agent of kit ocf:test:ledger may refuse parameter port: 'http' cannot be read";

    @BeforeEach
    void installAgent() {
        var parameters = List.of(
                new Parameter("book", "TEXT", true, "", "", List.of(), true),
                new Parameter("port", "INTEGER", false, "5150", "", List.of(), true),
                new Parameter("audit", "TEXT", false, "no", "", List.of("yes", "no"), true),
                new Parameter("start-delay", "DURATION", false, "0s", ""));
        var kits = new ArrayList<>(cluster.kits.kits());
        kits.add(new Kit(
                KIT,
                "1",
                "",
                "",
                List.of("FENCE"),
                List.of(),
                parameters,
                80_000,
                30_000,
                20_000,
                130_000,
                0,
                List.of(),
                true));
        cluster.kits = new KitList(kits, List.of(), List.of());
    }

    @Test
    void createWarnsAndKeepsTheValues() {
        var warnings = succeeds(CREATE + " journal=main node-b/port=http audit=Yes");

        assertThat(warnings).contains(UNDECLARED, MISSING, UNEXPECTED, "parameter audit: 'Yes'");
        assertThat(books().parameters()).isEqualTo(Map.of("journal", "main", "audit", "Yes"));
    }

    @Test
    void whatTheAgentDeclaresGivesNoWarning() {
        assertThat(succeeds(CREATE + " book=main port=secret:port audit=")).doesNotContain("warning");
    }

    @Test
    void setAndUnsetWarnOfWhatTheyChange() {
        succeeds(CREATE + " book=main");

        assertThat(succeeds("resource set books journal=main port=http")).contains(UNDECLARED, UNEXPECTED);
        assertThat(succeeds("resource unset books book")).contains(MISSING).doesNotContain(UNDECLARED);
        assertThat(books().parameters()).isEqualTo(Map.of("journal", "main", "port", "http"));
    }

    @Test
    void applyAndItsPlanWarn() throws IOException {
        var file = Files.writeString(
                dir.resolve("cluster.ark"),
                CREATE + " journal=main\nresource set books port=http\ncluster set fencing " + KIT
                        + " book=a plug=1\n");
        var fencing = "warning: fencing: kit ocf:test:ledger does not declare plug";

        assertThat(ark("cluster apply --plan " + file).err()).contains(UNDECLARED, MISSING, UNEXPECTED, fencing);
        assertThat(succeeds("cluster apply --no-wait " + file)).contains(UNDECLARED, MISSING, UNEXPECTED, fencing);
        assertThat(books().parameters()).containsEntry("journal", "main");
    }

    @Test
    void fencingWarns() {
        assertThat(succeeds("cluster set fencing " + KIT + " node-a/plug=1 --no-wait"))
                .contains("does not declare plug", "declares book as required");
    }

    @Test
    void theKitsOwnParametersImpossibleNamesAndOtherKitsStayStrict() {
        assertThat(List.of(CREATE + " start-delay=30", CREATE + " db.name=x", "resource set web journal=main"))
                .allSatisfy(line -> assertThat(ark(line).code()).isEqualTo(Exit.USAGE.code()));
    }

    @Test
    void theWizardKeepsATypedDefaultAndAddsNone() {
        var answers = new ArrayDeque<>(List.of(KIT, "books", "", "5150", "", "", "", "", "n"));

        var ran = Ran.as(_ -> Optional.ofNullable(answers.poll()), new SteppedTime(), socket(), "resource", "create");

        assertThat(ran.code()).as(ran.err()).isZero();
        assertThat(books().parameters()).isEqualTo(Map.of("port", "5150"));
    }

    @Test
    void showDoesNotPromiseTheAgentsDefault() {
        succeeds(CREATE + " book=main");

        assertThat(ark("resource show books").out()).contains("5150 (documented default)", "0s (default)");
    }

    @Test
    void theDefaultTimeoutsCoverTheLongestStartDelay() {
        succeeds(CREATE + " book=main start-delay=30s node-b/start-delay=2m");

        assertThat(books().policy().restoreTimeoutMillis()).isEqualTo(200_000);
        assertThat(books().policy().recoverTimeoutMillis()).isEqualTo(250_000);
    }

    @Test
    void aPolicyThatIsGivenWithADelayStays() {
        succeeds(CREATE + " book=main start-delay=30s --policy restore-timeout=45s");
        assertThat(books().policy().restoreTimeoutMillis()).isEqualTo(45_000);

        succeeds("resource set books start-delay=40s --policy restore-timeout=55s");
        succeeds("resource set books port=1");
        assertThat(books().policy().restoreTimeoutMillis()).isEqualTo(55_000);
    }

    @Test
    void aLaterDelayRaisesOnlyTimeoutsThatAreTooShort() {
        succeeds(CREATE + " book=main --policy recover-timeout=1h");

        succeeds("resource set books start-delay=5m");

        assertThat(books().policy().restoreTimeoutMillis()).isEqualTo(380_000);
        assertThat(books().policy().recoverTimeoutMillis()).isEqualTo(3_600_000);
    }

    /** Returns its warnings. */
    private String succeeds(String line) {
        var ran = ark(line);
        assertThat(ran.code()).as(ran.err()).isZero();
        return ran.err();
    }

    private Resource books() {
        return Objects.requireNonNull(cluster.state().resources().get(new Tag("books")));
    }
}
