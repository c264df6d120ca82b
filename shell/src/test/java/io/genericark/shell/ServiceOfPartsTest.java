package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Action;
import io.genericark.core.state.Hierarchies;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code web} and {@code api} both need {@code vip}, and {@code api} was added while the others ran. */
class ServiceOfPartsTest extends WithWebService {

    private static final Tag API = new Tag("api");

    @BeforeEach
    void addApi() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));
        ok("resource create api --kit web.sh port=81");
        assertThat(ok("resource depend api vip").out()).contains("api joins the service web");
        ok("resource start api");
    }

    @Test
    void aRestartTouchesOnlyTheResourceAndWhatNeedsIt() {
        assertThat(ark("resource restart api --plan").out())
                .contains("stops api", "starts api")
                .doesNotContain("stops web", "stops vip");
        assertThat(ark("resource set api port=82 --now --plan").out())
                .contains("stops api")
                .doesNotContain("stops web");
        assertThat(ark("resource restart vip api --plan").out()).contains("stops api", "stops web", "stops vip");
        assertThat(ark("resource restart api --service --plan").out()).contains("stops api", "stops web", "stops vip");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "status hub",
                "why hub",
                "history hub",
                "history events --tag hub",
                "resource tree hub",
                "resource prefer hub node-b --yes",
                "resource maintenance hub on",
                "resource clear hub",
                "resource restart hub --yes",
                "simulate fail hub",
                "switchover hub node-b --at +30m"
            })
    void aCommandTakesTheNameOfTheService(String command) {
        ok("service rename api hub");

        var ran = ark(command);

        assertThat(ran.code()).as(ran.err()).isZero();
    }

    @Test
    void theNameStandsForAllResources() {
        ok("service rename web hub");

        assertThat(ok("switchover api node-b --yes").out()).isEqualTo("hub is in service on node-b\n");
        assertThat(ok("resource stop hub --yes").out()).isEqualTo("hub is out of service\n");
        assertThat(cluster.state().resources().values()).noneMatch(resource -> resource.wanted());
        ok("resource start hub");
        assertThat(cluster.state().resources().values()).allMatch(resource -> resource.wanted());
        assertThat(ark("resource set hub port=1").err())
                .contains("hub is a service. Next: name one of its resources: api vip web");
        ok("resource delete hub --yes");
        assertThat(cluster.state().resources()).isEmpty();
        assertThat(cluster.state().policies().rules().names()).isEmpty();
    }

    @Test
    void theNameSurvivesAStopAndIsExported() {
        ok("resource stop web --yes");

        assertThat(Hierarchies.of(cluster.state(), API).name()).isEqualTo(new Tag("web"));
        assertThat(ok("cluster export").out()).contains("service rename api web");
    }

    @Test
    void theStatusOfOneServiceHasItsRowsUnderAGivenName() {
        ok("service rename web hub");

        assertThat(ok("status api -o json").out()).contains("\"name\":\"hub\"", "\"hierarchy\":\"hub\"");
    }

    @Test
    void aServiceWhoseApplicationsAreAllStoppedDoesNotServe() {
        ok("service rename web hub");
        ok("resource stop web --yes");
        assertThat(ok("status -o json").out()).contains("\"serving\":true");

        ok("resource stop api --yes");

        assertThat(ok("status -o json").out()).contains("\"serving\":false");
    }

    @Test
    void theStatusShowsAServiceThatRunsInPart() {
        ok("resource set api --policy critical=false");
        var placement = cluster.state().placementOf(API);

        cluster.submit(new Command.GiveUp(
                Objects.requireNonNull(placement.owner()),
                placement.incarnation(),
                placement.epoch(),
                API,
                Action.RECOVER,
                "port 81 is taken"));

        var status = ark("status");
        assertThat(status.code()).isEqualTo(3);
        assertThat(status.out()).contains("web runs only in part on node-a (down: api)", "ark resource start api");
        assertThat(cluster.state().placementOf(API).epoch()).isEqualTo(placement.epoch());
        assertThat(List.of("web", "vip"))
                .allMatch(tag -> cluster.state()
                        .statusOf(new Tag(tag), Objects.requireNonNull(placement.owner()))
                        .state()
                        .inService());
    }

    private Ran ok(String line) {
        var ran = ark(line);
        assertThat(ran.code()).as(ran.err()).isZero();
        return ran;
    }
}
