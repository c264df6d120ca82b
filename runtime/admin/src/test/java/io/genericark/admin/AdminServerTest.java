package io.genericark.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.audit.Requester;
import io.genericark.codec.SubmitResult;
import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedByInterruptException;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

@org.junit.jupiter.api.Tag("ci")
class AdminServerTest {
    @TempDir
    private Path dir;

    private static final Logger LOG = LoggerFactory.getLogger(AdminServerTest.class);

    private AdminServer server;
    private final List<AdminRequest> asked = new ArrayList<>();

    private final AdminService service = new AdminService() {
        @Override
        public AdminReply answer(AdminRequest request, String by) {
            asked.add(request);
            return new AdminReply.Submitted(
                    new SubmitResult.Accepted(1, List.of(event(7, "by " + Requester.account(by)))));
        }

        @Override
        public Subscription watch(long afterIndex, Consumer<List<ClusterEvent>> listener) {
            listener.accept(List.of(event(afterIndex + 1, "first"), event(afterIndex + 2, "second")));
            return () -> {};
        }
    };

    private Path socket() {
        return dir.resolve("admin.sock");
    }

    @BeforeEach
    void start() throws IOException {
        server = AdminServer.start(new AdminAccess(socket(), Optional.empty(), Optional.empty()), service);
    }

    private static ClusterEvent event(long index, String text) {
        return new ClusterEvent(index, 0, Severity.INFO, "web", Message.dynamic(text), "");
    }

    @AfterEach
    void stop() throws IOException {
        server.close();
    }

    @Test
    void aCommandReachesTheServiceWithTheUserWhoAsked() throws IOException {
        var command = new AdminRequest.Submit(new Command.Restore(new Tag("web"), null), 1000);
        try (var client = AdminClient.connect(socket())) {
            var reply = client.ask(command);
            assertThat(asked).containsExactly(command);
            assertThat(reply)
                    .isEqualTo(new AdminReply.Submitted(
                            new SubmitResult.Accepted(1, List.of(event(7, "by " + System.getProperty("user.name"))))));
        }
    }

    @Test
    void eventsAreStreamedUntilTheClientHasEnough() throws IOException {
        var seen = new ArrayList<AdminReply>();
        try (var client = AdminClient.connect(socket())) {
            client.watch(3, reply -> {
                seen.add(reply);
                return seen.size() < 2;
            });
        }
        assertThat(seen)
                .containsExactly(new AdminReply.Event(event(4, "first")), new AdminReply.Event(event(5, "second")));
    }

    @Test
    void onlyOwnerAndGroupMayUseTheSocket() throws IOException {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket())))
                .isEqualTo("rw-rw----");
    }

    @Test
    void aSocketThatSomebodyAnswersOnIsNotTakenOver() {
        assertThatThrownBy(() -> AdminServer.start(
                        new AdminAccess(socket(), Optional.empty(), Optional.empty()), new NoService()))
                .hasMessageContaining("another node answers")
                .hasMessageContaining("ark.node.admin-socket");
    }

    @Test
    void anInterruptIsNotTakenForAMissingNode() {
        Thread.currentThread().interrupt();
        try {
            assertThatThrownBy(() -> AdminClient.connect(socket())).isInstanceOf(ClosedByInterruptException.class);
        } finally {
            assertThat(Thread.interrupted()).isTrue();
        }
    }

    @Test
    void aMissingNodeIsNamedWithTheNextStep() {
        assertThatThrownBy(() -> AdminClient.connect(dir.resolve("none.sock")))
                .hasMessageContaining("no ark node answers")
                .hasMessageContaining("ark agent --config");
    }

    @Test
    void whoMayOnlyReadSeesTheClusterAndIsToldWhoMayChangeIt() throws IOException {
        try (var reading = reading();
                var client = AdminClient.connect(readSocket())) {
            assertThat(client.ask(new AdminRequest.GetSnapshot())).isInstanceOf(AdminReply.Submitted.class);
            asked.clear();
            var changes = List.of(
                    new AdminRequest.Submit(new Command.Restore(new Tag("web"), null), 1000),
                    new AdminRequest.PushKit("web", List.of(), new TreeSet<>(), 1000),
                    new AdminRequest.KitFiles(),
                    new AdminRequest.InstallKit("web", new TreeSet<>(), List.of(), 1000),
                    new AdminRequest.ChangePlugin(AdminRequest.PluginChange.DISABLE, "web"),
                    new AdminRequest.Inspect(new Tag("web"), AdminRequest.Inspection.DEEP_CHECK),
                    new AdminRequest.Examine(AdminRequest.Scope.ALL),
                    new AdminRequest.OneKit("ocf:heartbeat:anything"));
            for (var change : changes) {
                assertThat(client.ask(change)).isInstanceOfSatisfying(AdminReply.Failed.class, failed -> {
                    assertThat(failed.failure()).isEqualTo(AdminReply.Failure.NOT_PERMITTED);
                    assertThat(failed.text())
                            .contains("read-only access", "Nothing was done", "root", "group " + ownGroup());
                });
            }
            assertThat(asked).isEmpty();
            LOG.trace("{}", reading);
        }
    }

    @Test
    void aGroupThatTheMachineDoesNotHaveIsNamedWithItsKey() {
        var access = new AdminAccess(dir.resolve("other.sock"), Optional.empty(), Optional.of("no-such-group"));
        assertThatThrownBy(() -> AdminServer.start(access, new NoService()))
                .hasMessageContaining("ark.node.read-group names group no-such-group")
                .hasMessageContaining("groupadd");
        assertThat(dir.resolve("other.sock")).doesNotExist();
    }

    @Test
    void tooManyReadersLockOutNobodyWhoMayChange() throws IOException {
        var open = new ArrayList<AdminClient>();
        try (var reading = reading()) {
            for (var i = 0; i < Permission.READ.connections(); i++) {
                open.add(AdminClient.connect(readSocket()));
                open.getLast().ask(new AdminRequest.GetSnapshot());
            }
            try (var late = AdminClient.connect(readSocket());
                    var admin = AdminClient.connect(socket())) {
                assertThat(late.ask(new AdminRequest.GetSnapshot()))
                        .isInstanceOfSatisfying(
                                AdminReply.Failed.class,
                                failed -> assertThat(failed.text()).contains("it already has"));
                assertThat(admin.ask(new AdminRequest.GetSnapshot())).isInstanceOf(AdminReply.Submitted.class);
            }
            for (var client : open) {
                client.close();
            }
            LOG.trace("{}", reading);
        }
    }

    @Test
    void aSilentClientIsClosedAndOneThatWaitsForEventsIsNot() throws IOException {
        var path = dir.resolve("short.sock");
        var listeners = new LinkedBlockingQueue<Consumer<List<ClusterEvent>>>();
        var service = new AdminService() {
            @Override
            public AdminReply answer(AdminRequest request, String by) {
                throw new IllegalStateException("never asked");
            }

            @Override
            public Subscription watch(long afterIndex, Consumer<List<ClusterEvent>> listener) {
                listeners.add(listener);
                return () -> {};
            }
        };
        var access = new AdminAccess(path, Optional.empty(), Optional.empty());
        var seen = new CompletableFuture<AdminReply>();
        try (var impatient = AdminServer.start(access, service, Duration.ofMillis(100));
                var watching = AdminClient.connect(path)) {
            Thread.ofVirtual().start(() -> {
                try {
                    watching.watch(0, event -> !seen.complete(event));
                } catch (IOException e) {
                    seen.completeExceptionally(e);
                }
            });
            var listener = listeners.take();
            try (var silent = SocketChannel.open(UnixDomainSocketAddress.of(path))) {
                assertThat(silent.read(ByteBuffer.allocate(1))).isEqualTo(-1);
            }
            listener.accept(List.of(event(1, "at last")));
            assertThat(seen.join()).isEqualTo(new AdminReply.Event(event(1, "at last")));
            LOG.trace("{}", impatient);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }

    private AdminServer reading() throws IOException {
        server.close();
        server = AdminServer.start(new AdminAccess(socket(), Optional.empty(), Optional.of(ownGroup())), service);
        return server;
    }

    private Path readSocket() {
        return dir.resolve("admin.sock.ro");
    }

    private String ownGroup() {
        try {
            return Files.readAttributes(dir, PosixFileAttributes.class).group().getName();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private record NoService() implements AdminService {
        @Override
        public AdminReply answer(AdminRequest request, String by) {
            throw new IllegalStateException("never asked");
        }

        @Override
        public Subscription watch(long afterIndex, Consumer<List<ClusterEvent>> listener) {
            throw new IllegalStateException("never asked");
        }
    }
}
