package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.Preflight;
import io.genericark.api.StandbyCheck;
import io.genericark.process.Signals;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the kits for file servers have in common: each is tried with its real server and a real client. */
abstract class FileServerContract extends SampleKitContract {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    FileServerContract(String name) {
        super(name);
    }

    /** The command that copies a file to the server under this name, and succeeds if the server has acknowledged it. */
    abstract List<String> upload(Path file, String name) throws Exception;

    /** Reads a file through the server. */
    abstract String download(String name) throws Exception;

    /** The directory that {@link #upload} writes to. */
    abstract Path share();

    final String parameter(String name) throws Exception {
        return resource().parameters().asTexts().getOrDefault(name, "");
    }

    /** The resource with another value for one parameter. */
    final ContractContext with(String name, String value) throws Exception {
        Map<String, String> changed = new HashMap<>(resource().parameters().asTexts());
        changed.put(name, value);
        return ContractContext.open(kit(), resource().tag(), changed);
    }

    @Override
    protected final void breakResource() throws Exception {
        Services.kill(pidFile().orElseThrow());
    }

    /** The next node has only the disk: it gets a run directory of its own. */
    @Test
    final void noAcknowledgedFileIsLostWhenTheServerIsKilledDuringLoad(@TempDir Path client) throws Exception {
        kit().restore(resource());
        ContractContext next = with("run-directory", parameter("run-directory") + "-b");
        List<String> acknowledged = new CopyOnWriteArrayList<>();
        AtomicBoolean stop = new AtomicBoolean();
        try (var thread = Executors.newSingleThreadExecutor()) {
            Future<Integer> load = thread.submit(() -> write(client, acknowledged, stop));
            try {
                await().atMost(PATIENCE).until(() -> acknowledged.size() >= 3);
                breakResource();
                assertThat(kit().quickCheck(resource())).isInstanceOfAny(Health.Failed.class, Health.Stopped.class);
                kit().remove(resource());

                kit().restore(next);
                int before = acknowledged.size();
                await().atMost(PATIENCE).until(() -> acknowledged.size() >= before + 3);
            } finally {
                stop.set(true);
            }
            assertThat(load.get()).as("writes that failed").isPositive();
            for (String name : acknowledged) {
                assertThat(download(name).equals(contentOf(name))).as(name).isTrue();
            }
        } finally {
            kit().remove(next);
        }
    }

    private int write(Path client, List<String> acknowledged, AtomicBoolean stop) throws Exception {
        int failures = 0;
        for (int number = 0; !stop.get(); number++) {
            String name = "file-" + number;
            Path file = Files.writeString(client.resolve("file"), contentOf(name));
            Process copy = new ProcessBuilder(upload(file, name))
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start();
            if (copy.waitFor(1, TimeUnit.MINUTES) && copy.exitValue() == 0) {
                acknowledged.add(name);
            } else {
                copy.destroyForcibly();
                failures++;
            }
        }
        return failures;
    }

    /** The content of a test file, of one size for all names: nfs-cp cannot write 4,000 bytes by NFSv4. */
    private static String contentOf(String name) {
        return (name + "\n").repeat(400).substring(0, 2800);
    }

    /** The server still runs and listens then. */
    @Test
    final void aDiskThatHasFailedFailsTheCheckAndIsReleased(@TempDir Path scratch) throws Exception {
        Services.need(Path.of("/usr/sbin/xfs_io"), "xfsprogs");
        Path share = share();
        String mount = "truncate -s 320M \"$0\"; mkfs.xfs -q \"$0\"; mount -o loop \"$0\" \"$1\"";
        Services.run(
                "root", List.of("sh", "-ec", mount, scratch.resolve("image").toString(), share.toString()));
        try {
            kit().restore(resource());
            Services.run("root", List.of("xfs_io", "-x", "-c", "shutdown", share.toString()));

            assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Failed.class);
        } finally {
            kit().remove(resource());
            Services.run("root", List.of("umount", share.toString()));
        }
    }

    @Test
    final void aFrozenServerIsUnansweredAndRecovered() throws Exception {
        kit().restore(resource());
        long pid = Services.pid(pidFile().orElseThrow());
        Signals.process(pid, Signals.Signal.STOP);

        assertThat(kit().quickCheck(resource().within(Duration.ofSeconds(6)))).isInstanceOf(Health.Unanswered.class);

        kit().recover(resource());
        assertThat(Services.pid(pidFile().orElseThrow())).isNotEqualTo(pid);
        assertThat(kit().quickCheck(resource())).isInstanceOf(Health.Healthy.class);
    }

    @Test
    final void itDoesNotStartWithoutItsDisk() throws Exception {
        Path state = Path.of(parameter("state-directory")).resolve("not-mounted");

        assertThatThrownBy(() -> kit().restore(with("state-directory", state.toString())))
                .hasMessageContaining("its disk is not mounted here");
        assertThat(state).doesNotExist();
        assertThat(((Preflight) kit()).preflight(with("state-directory", state.toString())))
                .extracting(Preflight.Finding::severity)
                .contains(Preflight.Severity.ABSENT);
    }

    @Test
    final void anotherProgramOnItsPortIsNotTakenForIt() throws Exception {
        try (var _ = new ServerSocket(Integer.parseInt(parameter("port")), 9, InetAddress.getLoopbackAddress())) {
            assertThatThrownBy(() -> kit().restore(resource())).hasMessageContaining("is in use");
            assertThat(((Preflight) kit()).preflight(resource()))
                    .extracting(Preflight.Finding::what)
                    .containsExactly("port " + parameter("port") + " is in use");
        }
    }

    @Test
    final void aParameterCannotAddSettings() throws Exception {
        for (String name : List.of("state-directory", "address")) {
            assertThatThrownBy(() -> kit().restore(with(name, parameter(name) + "\";\nother = 1")))
                    .hasMessageContaining(name + " cannot be used");
        }
    }

    @Test
    final void onAStandbyItIsReportedWhileItRuns() throws Exception {
        StandbyCheck kit = (StandbyCheck) kit();
        assertThat(kit.standbyCheck(resource())).isEmpty();
        kit().restore(resource());

        assertThat(kit.standbyCheck(resource()))
                .singleElement()
                .satisfies(finding -> assertThat(finding.next())
                        .contains("kill ", Long.toString(Services.pid(pidFile().orElseThrow()))));
    }
}
