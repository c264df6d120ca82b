package io.genericark.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.state.ClusterState;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * After each entry of a stored log, this version has the state that 0.7.0 has. Nodes begin their replay at different snapshots, so one that
 * decided an old command otherwise would disagree with its peers about who owns a service.
 *
 * <p>The logs are those in the state directories of the releases, also after crashes and from each node's own snapshot, and those that the core of 0.7.0 wrote in its golden scenarios and its
 * simulation, at level 10 and before. A few short ones show a rule that no other log reaches. They have crashes, replicated databases, fencing and drills. A log begins with {@code # NAME}, and
 * perhaps {@code snapshot JSON}. Each entry is {@code INDEX CHECKSUM JSON}, where 0.7.0 has computed the {@link StateDigest}.
 * <b>Never compute the checksums with a later build:</b> a rule that changes needs a {@link io.genericark.core.state.Feature}.
 */
@Tag("ci")
class StoredLogsTest {
    private static final Path FILE = Path.of("src/test/resources/codec/released/logs.txt.gz");
    private static final String SNAPSHOT = "snapshot ";

    static Stream<Named<List<String>>> logs() throws IOException {
        try (var in = new GZIPInputStream(Files.newInputStream(FILE))) {
            return Stream.of(new String(in.readAllBytes(), UTF_8).split("(?m)^# "))
                    .skip(1)
                    .map(log -> log.lines().toList())
                    .map(lines -> Named.of(lines.getFirst(), lines.subList(1, lines.size())));
        }
    }

    /** Those of real nodes, which are named after their release. */
    static Stream<Named<List<String>>> recordedLogs() throws IOException {
        return logs().filter(log -> Character.isDigit(log.getName().charAt(0)));
    }

    /** Replays that have reached equal states go on as one. */
    @ParameterizedTest
    @MethodSource("recordedLogs")
    void aSnapshotAfterAnyEntryChangesNothing(List<String> lines) {
        var replays = Set.of(ClusterState.EMPTY);
        for (var line : lines) {
            replays = replays.stream()
                    .map(state -> replay(state, List.of(line)))
                    .flatMap(state -> Stream.of(state, fromSnapshot(state)))
                    .collect(Collectors.toSet());
        }
    }

    private static ClusterState fromSnapshot(ClusterState state) {
        return Codec.decodeState(Codec.encodeState(state));
    }

    @ParameterizedTest
    @MethodSource("logs")
    void eachEntryIsDecidedAsBeforeAlsoAfterASnapshot(List<String> lines) {
        var cut = lines.size() / 2;
        var atCut = replay(ClusterState.EMPTY, lines.subList(0, cut));

        replay(atCut, lines.subList(cut, lines.size()));
        replay(fromSnapshot(atCut), lines.subList(cut, lines.size()));
    }

    private static ClusterState replay(ClusterState first, List<String> lines) {
        var state = first;
        for (var line : lines) {
            if (line.startsWith(SNAPSHOT)) {
                state = Codec.decodeState(line.substring(SNAPSHOT.length()).getBytes(UTF_8));
            } else {
                var fields = line.split(" ", 3);
                var result = ClusterMachine.apply(
                        state, Long.parseLong(fields[0]), Codec.decodeSubmission(fields[2].getBytes(UTF_8)));
                assertThat(StateDigest.of(result))
                        .as("the state after %s", line)
                        .isEqualTo(fields[1]);
                state = result.state();
            }
        }
        return state;
    }
}
