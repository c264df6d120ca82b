package io.genericark.core.health;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.advice.Remedies;
import io.genericark.core.command.Command;
import io.genericark.core.command.Submission;
import io.genericark.core.kit.KitReport;
import io.genericark.core.kit.KitTrait;
import io.genericark.core.kit.KitVersion;
import io.genericark.core.kit.OperatingSystem;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageProblemsTest {
    private static final NodeId A = new NodeId("a");
    private static final NodeId B = new NodeId("b");
    private static final NodeId C = new NodeId("c");
    private static final Tag OUTER = new Tag("outer");
    private static final Tag USER = new Tag("user");

    private ClusterState state = ClusterState.EMPTY;

    StorageProblemsTest() {
        var voters = new TreeMap<>(Map.of(A, NodeRole.VOTER, B, NodeRole.VOTER, C, NodeRole.VOTER));
        apply(new Command.Form("test", Timing.DEFAULT, voters));
        voters.keySet().forEach(node -> apply(new Command.Join(node, 1)));
        create("outer", "filesystem", "device=/dev/sdb directory=/srv/db/");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            filesystem               | device=/dev/sdc directory=/srv/db/logs          | directory names /srv/db/logs
            ocf:heartbeat:Filesystem | device=/dev/sdc directory=/srv//db/./logs       | directory names /srv//db/./logs
            filesystem               | type=bind device=/srv/db/www directory=/var/www | device names /srv/db/www
            postgresql               | data-directory=/srv/db                          | data-directory names /srv/db
            nfs-server               | directories=/home,/srv/db/export                | directories names /srv/db/export
            ocf:heartbeat:mysql      | config=/srv/db/my.cnf datadir=/srv/db/mysql     | datadir names /srv/db/mysql
            """)
    void aDependencyIsMissingUntilItExists(String kit, String parameters, String named) {
        create("user", kit, parameters);
        create("app", "group", "");
        depend("app", "user");
        depend("app", "outer");

        assertThat(StorageProblems.firstMissing(state, List.of(new Tag("app"), USER, OUTER)))
                .map(missing -> missing.what() + ": " + missing.why() + ". Next: "
                        + Remedies.depend(missing.parent(), missing.child()).text())
                .contains("user lacks a dependency on outer: its parameter " + named
                        + ", which is on that file system. Next: ark resource depend user outer");
        assertThat(problems()).isEmpty();

        depend("user", "outer");
        apply(new Command.Restore(new Tag("app"), null));
        assertThat(StorageProblems.missingDependencies(state)).isEmpty();
    }

    @Test
    void whatIsStartedAllTheSameHasAProblem() {
        create("user", "filesystem", "device=/dev/sdc directory=/srv/db/logs");

        apply(new Command.Restore(USER, null));

        assertThat(problems()).singleElement().asString().endsWith("Next: ark resource depend user outer");
    }

    @Test
    void aValueThatOnlyLooksLikeAPathIsANote() {
        create("user", "http", "health=/srv/db/alive");

        apply(new Command.Restore(USER, null));

        assertThat(problems()).isEmpty();
        assertThat(ClusterProblems.notes(ClusterView.withoutClock(state), LocalKnowledge.NONE))
                .extracting(note -> note.what().text())
                .containsExactly("user may lack a dependency on outer");
    }

    @Test
    void aPathNeedsTheInnermostFileSystemDirectlyOrNot() {
        create("inner", "filesystem", "device=/dev/sdc directory=/srv/db/logs");
        create("user", "shipper", "dir=/srv/db/logs/old config-dir=/srv/db/etc");
        depend("inner", "outer");
        depend("user", "outer");
        assertThat(missing()).containsExactly("ark resource depend user inner");

        apply(new Command.Undepend(USER, OUTER));
        depend("user", "inner");
        assertThat(missing()).isEmpty();
    }

    @Test
    void correctDefinitionsImplyNothing() {
        create("neighbour", "postgresql", "data-directory=/srv/db2 bin-directory=/srv/db/../bin");
        create("alternative", "filesystem", "device=/dev/sdc directory=/srv/db");
        create("user", "postgresql", "data-directory=/srv/db/pg");
        depend("user", "outer");
        create("prepare", "script", "directory=/srv/db");
        depend("outer", "prepare");
        apply(new Command.CreateResource(
                resource("elsewhere", "redis", "data-directory=/srv/db").withPriorities(new TreeMap<>(Map.of(C, 1)))));

        assertThat(missing()).isEmpty();
    }

    @Test
    void theParametersOfOneNodeCountAndSoDoesAReversedOrder() {
        create("user", "filesystem", "device=/dev/sdc directory=/logs");
        apply(new Command.SetNodeParameters(USER, B, new TreeMap<>(Map.of("directory", "/srv/db/logs"))));
        depend("outer", "user");

        assertThat(missing()).containsExactly("ark resource depend user outer");
    }

    @Test
    void onlyADiskThatTwoNodesCanWriteToIsUnprotected() {
        create("labelled", "filesystem", "device=LABEL=x directory=/a");
        create("reserved", "filesystem", "device=/dev/sdc directory=/b reservation=true");
        create("nfs", "filesystem", "device=server:/dev/x directory=/c");
        create("replicated", "filesystem", "device=/dev/drbd0 directory=/d");
        create("attached", "filesystem", "device=UUID=1 directory=/e");
        create("volume", "ebs-volume", "");
        depend("attached", "volume");
        apply(new Command.CreateResource(resource("local", "filesystem", "device=/dev/sdd directory=/f")
                .withPriorities(new TreeMap<>(Map.of(C, 1)))));

        assertThat(StorageProblems.unprotectedDisks(state))
                .extracting(Problem::subject)
                .containsExactly("labelled", "outer");
    }

    @Test
    void aDiskThatMayBeReservedByDefaultIsNotCalledUnreserved() {
        create("declined", "filesystem", "device=/dev/sdc directory=/a reservation=false");

        assertThat(StorageProblems.unprotectedDisks(state))
                .extracting(problem -> problem.what().text())
                .containsExactly(
                        "the disk of declined has neither a reservation nor fencing before a takeover",
                        "the disk of outer may have no reservation, and has no fencing before a takeover");
    }

    @Test
    void aVendorsKitGetsTheChecksOfWhatItDeclares() {
        create("shared", "acme-fs", "device=/dev/sdc directory=/srv/shop");
        create("reservable", "acme-scsi.py", "device=/dev/sdd directory=/srv/mail");
        create("attached", "filesystem", "device=/dev/sde directory=/srv/www");
        create("volume", "acme-volume", "");
        depend("attached", "volume");
        create("user", "shop", "data-dir=/srv/shop/data");
        assertThat(missing()).isEmpty();

        report(Map.of(
                "acme-fs", Set.of(KitTrait.MOUNT),
                "acme-scsi", Set.of(KitTrait.MOUNT, KitTrait.RESERVATION),
                "acme-volume", Set.of(KitTrait.EXCLUSIVE_DISK)));

        assertThat(missing()).containsExactly("ark resource depend user shared");
        assertThat(StorageProblems.unprotectedDisks(state))
                .extracting(Problem::subject, problem -> problem.next().text().contains("reservation=true"))
                .containsExactly(tuple("outer", true), tuple("reservable", true), tuple("shared", false));
    }

    @Test
    void aCopyOfAShippedKitThatDeclaresNothingKeepsItsChecks() {
        create("user", "shop", "data-dir=/srv/db/data");

        report(Map.of("filesystem", Set.of(), "acme-fs", Set.of(KitTrait.MOUNT)));

        assertThat(missing()).containsExactly("ark resource depend user outer");
    }

    private void report(Map<String, Set<KitTrait>> declared) {
        var kits = new TreeMap<String, KitVersion>();
        var traits = new TreeMap<String, SortedSet<KitTrait>>();
        declared.forEach((kit, its) -> {
            kits.put(kit, new KitVersion("1.0", "3f2a9c01"));
            traits.put(kit, new TreeSet<>(its));
        });
        traits.values().removeIf(Set::isEmpty);
        apply(new Command.ReportKits(
                B, 1, new KitReport(kits, new TreeMap<>(), OperatingSystem.LINUX, new TreeMap<>(), traits)));
    }

    private List<String> missing() {
        return StorageProblems.missingDependencies(state)
                .map(problem -> problem.next().text())
                .toList();
    }

    private List<String> problems() {
        return ClusterProblems.of(state).stream()
                .filter(problem -> problem.kind() != Problem.Kind.OUTAGE)
                .map(Problem::sentence)
                .toList();
    }

    private void create(String tag, String kit, String parameters) {
        apply(new Command.CreateResource(resource(tag, kit, parameters)));
    }

    private static Resource resource(String tag, String kit, String parameters) {
        var values = new TreeMap<String, String>();
        for (var pair : parameters.split(" ", -1)) {
            if (!pair.isEmpty()) {
                values.put(pair.substring(0, pair.indexOf('=')), pair.substring(pair.indexOf('=') + 1));
            }
        }
        return Resource.of(new Tag(tag), kit, tag, values).withPriorities(new TreeMap<>(Map.of(A, 1, B, 2)));
    }

    private void depend(String parent, String child) {
        apply(new Command.Depend(new Tag(parent), new Tag(child)));
    }

    private void apply(Command command) {
        var result = ClusterMachine.apply(state, state.index() + 1, new Submission(command, "root", 1_000));
        assertThat(result.refusal()).isNull();
        state = result.state();
    }
}
