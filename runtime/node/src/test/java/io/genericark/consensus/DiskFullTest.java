package io.genericark.consensus;

import static io.genericark.consensus.Trio.LIMIT;
import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AtomicFileOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One peer's disk is full: that peer stops and reports it, the others continue. */
@Tag("ci")
class DiskFullTest {
    private static final PeerId VICTIM = new PeerId("n3");

    @TempDir
    Path root;

    private Path small = Path.of("not-mounted");

    @BeforeEach
    void mountASmallDisk() throws Exception {
        small = Files.createDirectory(root.resolve("small"));
        require(
                run("mount", "-t", "tmpfs", "-o", "size=2m", "ark-test", small.toString()) == 0,
                "mounting a small tmpfs takes root");
    }

    @AfterEach
    void unmount() throws Exception {
        if (Files.getFileStore(small).type().equals("tmpfs")) {
            // lazily: Ratis leaves the segment open whose first write failed
            run("umount", "-l", small.toString());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"n3", "n1"})
    void underOnePeerEndsThatPeerWithTheDirectoryNamed(String leader) throws Exception {
        try (Trio trio = Trio.stopped(root, 1_000_000)) {
            trio.place(VICTIM, small);
            trio.prefer(new PeerId(leader));
            trio.startAll();
            await().atMost(LIMIT).until(() -> trio.leader().value().equals(leader));
            PeerId other = new PeerId("n2");
            for (int i = 0; i < 60 && trio.failures().isEmpty(); i++) {
                submitOnce(trio, other, i + "x".repeat(60_000));
            }
            await().atMost(LIMIT).until(() -> !trio.failures().isEmpty());
            assertThat(trio.failures())
                    .singleElement()
                    .asString()
                    .contains("Consensus on n3 has stopped", "No space left on device", small.toString(), "Next:");
            assertThat(trio.peer(VICTIM).view().role()).isEqualTo(RaftRole.STOPPED);
            trio.stop(VICTIM);
            trio.submit(other, "the others go on");
        }
    }

    @Test
    void duringAnElectionKeepsTermAndVoteSoThatThePeerStartsAgain() throws Exception {
        try (Trio trio = Trio.stopped(root, 1_000_000)) {
            trio.place(VICTIM, small);
            trio.startAll();
            trio.submit(VICTIM, "before");
            trio.awaitSame();
            Path votes = trio.files(VICTIM).resolve("current/raft-meta");
            Path filler = small.resolve("filler");
            assertThatIOException().isThrownBy(() -> Files.write(filler, new byte[4 << 20]));
            String stored = Files.readString(votes);

            forceAnElection(trio);

            await().atMost(LIMIT).until(() -> !trio.failures().isEmpty());
            trio.stop(VICTIM);
            assertThat(votes).hasContent(stored);
            assertThat(trio.failures())
                    .singleElement()
                    .asString()
                    .contains("raft-meta could not be written", "No space left on device", "Next:");
            Files.delete(filler);
            trio.start(VICTIM);
            trio.submit(VICTIM, "after");
            trio.awaitSame();
            assertThat(trio.journal(VICTIM).commands()).containsExactly("before", "after");
        }
    }

    @Test
    void leavesAnyFileThatRatisReplacesAsItWas() throws Exception {
        Path file = Files.writeString(small.resolve("raft-meta.conf"), "old");

        assertThatIOException().isThrownBy(() -> {
            try (OutputStream out = new AtomicFileOutputStream(file.toFile())) {
                out.write(new byte[4 << 20]);
            }
        });

        assertThat(Files.size(file)).isEqualTo("old".length());
        assertThat(small.toFile().list()).containsExactly("raft-meta.conf");
    }

    private static void forceAnElection(Trio trio) throws IOException {
        PeerId leader = trio.leader();
        List<PeerId> stopped = leader.equals(VICTIM) ? List.of(new PeerId("n1"), new PeerId("n2")) : List.of(leader);
        for (PeerId peer : stopped) {
            trio.stop(peer);
        }
        await().atMost(LIMIT).until(() -> trio.peer(VICTIM).view().role() != RaftRole.LEADER);
        for (PeerId peer : stopped) {
            trio.start(peer);
        }
    }

    private static void submitOnce(Trio trio, PeerId by, String command) throws InterruptedException {
        try {
            trio.peer(by).submit(Journal.bytes(command), Duration.ofSeconds(5)).get(60, TimeUnit.SECONDS);
        } catch (ExecutionException | java.util.concurrent.TimeoutException e) {
            // timed out: the leader's disk is full, and its successor is not elected yet
            assertThat(e).hasCauseInstanceOf(SubmitException.class);
        }
    }

    private static int run(String... command) throws IOException, InterruptedException {
        return new ProcessBuilder(command).inheritIO().start().waitFor();
    }
}
