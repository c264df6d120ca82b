package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Guess;
import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.KitList;
import io.genericark.admin.AdminReply.KitWarning;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.codec.FormatLevels;
import io.genericark.core.command.Command;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code ark doctor} on an upgraded node of a cluster that still has the format of version 0.4.0. */
class DoctorUpgradeTest extends WithWebService {
    private static final int FORMAT_OF_0_4_0 = 7;

    @BeforeEach
    void defineResources() {
        cluster.examinationShows(new AdminReply.Examined(List.of()));
        cluster.submit(new Command.FinishUpgrade(FORMAT_OF_0_4_0, new TreeSet<>()));
        var own = Stream.of(
                kit("lb", "/scripts/lb.sh", List.of("STANDBY_CHECK"), List.of()),
                kit("dummy", "/scripts/dummy", List.of(), List.of()),
                kit(
                        "ocf:acme:Shop",
                        "/ocf/acme/Shop",
                        List.of(),
                        List.of(agent("port", "80"), agent("user", "shop"), agent("note", ""))));
        cluster.kits = new KitList(
                Stream.concat(Samples.KITS.kits().stream(), own).toList(),
                List.of(),
                List.of(),
                List.of(),
                List.of(new KitWarning("/scripts/dummy", "is empty"), new KitWarning("/scripts/unused", "is odd")));
        for (var line : List.of(
                "resource create proxy --kit lb",
                "resource create patient --kit lb --policy release=5s",
                "resource create marker --kit dummy",
                "resource create shop --kit ocf:acme:Shop port=80 user=www note=",
                "resource create lone --kit web.sh port=81 --extend node-a:1 --policy reboot-after=3",
                "resource maintenance vip on")) {
            assertThat(ark(line))
                    .satisfies(ran -> assertThat(ran.code()).as(ran.err()).isZero());
        }
    }

    @Test
    void itNamesEachResourceThatTheUpgradeAffectsAndNoOther() {
        var ran = ark("doctor");

        assertThat(ran.out().replaceAll("\\s+", " "))
                .contains(
                        "the kit of marker needs attention: /scripts/dummy is empty",
                        "ark resource set proxy --policy release=DURATION",
                        "ark resource unset shop port",
                        "ark resource unset shop note",
                        "ark resource set lone --policy unanswered=0",
                        "the upgrade affects vip: its maintenance")
                .doesNotContain("affects patient", "affects web", "unset shop user", "is odd");
        assertThat(ran.code()).isZero();
    }

    @Test
    void afterTheUpgradeOnlyTheWarningsOfKitsRemain() {
        cluster.submit(new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()));

        assertThat(ark("doctor").out()).contains("the kit of marker").doesNotContain("the upgrade affects");
    }

    @Test
    void aNodeThatHasJustStartedSaysThatItsKitsAreNotExaminedYet() {
        var note = "the kits of node-b have not been examined";
        assertThat(ark("doctor").out()).doesNotContain(note);

        cluster.kits = new KitList(List.of(), List.of(), List.of());

        assertThat(ark("doctor").out()).containsOnlyOnce(note);
    }

    private static Parameter agent(String name, String documentedDefault) {
        return new Parameter(name, "TEXT", false, documentedDefault, "", List.of(), true);
    }

    private static Kit kit(String name, String source, List<String> abilities, List<Parameter> parameters) {
        var guesses = List.of(new Guess(source, 0, "its verbs are assumed", "declare them"));
        return new Kit(
                name, "1", "", source, abilities, List.of(), parameters, 9_000, 9_000, 9_000, 9_000, 0, guesses, false);
    }
}
