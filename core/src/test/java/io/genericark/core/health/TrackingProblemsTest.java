package io.genericark.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.NodeId;
import io.genericark.core.SortedMaps;
import io.genericark.core.Tag;
import io.genericark.core.placement.LastOwner;
import io.genericark.core.resource.Resource;
import io.genericark.core.resource.Tracking;
import io.genericark.core.resource.Tracking.Answer;
import io.genericark.core.resource.Tracking.Check;
import io.genericark.core.resource.Tracking.Processes;
import io.genericark.core.state.ClusterState;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TrackingProblemsTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            shop      | UNDECLARED | SEEN | false | false | type = daemon
            shop      | UNDECLARED | NONE | true  | false | type = managed
            shop      | UNDECLARED | NONE | false | false | or type = external
            shop      | UNDECLARED | SEEN | false | true  | type = daemon,without that user's HOME
            shop      | DAEMON     | SEEN | false | false |
            ocf:a:Web | UNDECLARED | SEEN | true  | false |
            """)
    void onlyTheDoctorProposesATypeOrNamesAMissingHome(
            String kit,
            Tracking.Type type,
            Processes processes,
            boolean hasSteps,
            boolean lacksOwnHome,
            @Nullable String said) {
        var node = new NodeId("node-a");
        var shop = Resource.of(new Tag("shop"), kit, "shop", new TreeMap<>());
        var tracking = new Tracking(processes, hasSteps, Check.DECLARED_ON, Answer.FAILED, false, type, lacksOwnHome);
        var state = ClusterState.EMPTY
                .withFormatLevel(10)
                .withResources(SortedMaps.with(new TreeMap<>(), shop.tag(), shop))
                .withLastOwners(SortedMaps.with(
                        new TreeMap<>(), shop.tag(), new LastOwner(node, LastOwner.Ending.NOT_YET, 0, tracking)));

        assertThat(TrackingProblems.proposals(state)
                        .map(problem -> problem.message().text()))
                .zipSatisfy(
                        said == null ? List.<String>of() : List.of(said.split(",", -1)),
                        (text, words) -> assertThat(text).contains(words));
        assertThat(TrackingProblems.notes(state, shop.tag()))
                .noneMatch(note -> note.message().text().contains("type = daemon"));
    }

    /** A notification that is sent in the background leaves a process for a few seconds. */
    @ParameterizedTest
    @CsvSource({"OUTLIVED, false, 1", "ESCAPED, false, 1", "OUTLIVED, true, 0", "ESCAPED, true, 0"})
    void aResourceMayOutliveItsProcessesIfItHasNothingToRelease(
            Processes processes, boolean hasNothingToRelease, int problems) {
        var hook = Resource.of(new Tag("mail"), "notify", "mail", new TreeMap<>());
        var tracking = new Tracking(processes, false, Check.DECLARED_OFF, Answer.NOT_ASKED)
                .withHasNothingToRelease(hasNothingToRelease);

        assertThat(TrackingProblems.onOwner(hook, new NodeId("node-a"), tracking))
                .hasSize(problems);
    }
}
