package io.genericark.node.secrets;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminReply.Failure;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.SecretUsers;
import io.genericark.api.KitException;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.SecretChange;
import io.genericark.durable.StateDirectory;
import io.genericark.keys.ClusterKey;
import io.genericark.kitclient.secrets.SecretFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the files of this node's secrets in line with the log. The node that is given a value offers it under a random version, and writes it
 * when that version is committed. Every other node then fetches it from any node that has it, so one that was away catches up.
 *
 * <p>Thread-safe. {@link #follow} is for one thread, and blocks on the disk and the peers.
 */
public final class NodeSecrets {
    private static final Logger LOG = LoggerFactory.getLogger(NodeSecrets.class);

    private final Port outside;
    private final SecretFiles files;
    private final TakenSecrets taken;

    /** By version. A value stays after a timeout, because its command may still be committed. */
    private final Map<String, AdminRequest.SetSecret> offered = new ConcurrentHashMap<>();

    private volatile SortedMap<String, String> versions = Collections.emptySortedMap();
    private volatile List<Diagnostic> problems = List.of();

    /** What the secrets need of their node. */
    public interface Port {
        NodeId self();

        ClusterState state();

        /** Whether this run of the node has joined. Before that, it may be replaying a deletion that was undone since. */
        boolean isCurrent();

        ClusterKey key();

        AdminReply ask(AdminRequest.ToNode request);
    }

    public NodeSecrets(Port outside, SecretFiles files, StateDirectory directory) {
        this.outside = outside;
        this.files = files;
        taken = new TakenSecrets(directory);
        try {
            versions = taken.read();
        } catch (IOException e) {
            LOG.warn("all secrets of the cluster are fetched again: {}", e.toString());
        }
    }

    /** @param submit commits a command */
    public AdminReply set(AdminRequest.SetSecret request, Function<Command, AdminReply> submit) {
        var value = SecretFiles.trimmed(request.value());
        try {
            SecretFiles.requireName(request.name());
        } catch (KitException e) {
            return new AdminReply.Failed(Failure.REFUSED, Message.of(e));
        }
        if (value.isEmpty() || value.getBytes(UTF_8).length > SecretFiles.MAX_BYTES) {
            return new AdminReply.Failed(
                    Failure.REFUSED, Message.of("a secret has 1 to {} bytes; nothing was done", SecretFiles.MAX_BYTES));
        }
        var version = UUID.randomUUID().toString();
        offered.put(version, new AdminRequest.SetSecret(request.name(), value));
        var reply = submit.apply(new Command.SetSecret(request.name(), version));
        if (reply instanceof AdminReply.Failed failed && failed.failure() != Failure.UNKNOWN) {
            offered.remove(version);
        }
        return reply;
    }

    /** Answers another node. */
    public AdminReply read(AdminRequest.ReadSecret request) {
        var offer = offered.get(request.version());
        try {
            if (offer != null && offer.name().equals(request.name())) {
                return new AdminReply.SecretValue(offer.value());
            }
            // before and after, because the file may be replaced meanwhile
            var value = has(request) ? files.read(request.name()) : "";
            return has(request) && !value.isEmpty()
                    ? new AdminReply.SecretValue(value)
                    : new AdminReply.Failed(Failure.NOT_FOUND, Message.of("{} lacks it, too", outside.self()));
        } catch (KitException e) {
            return new AdminReply.Failed(Failure.NOT_FOUND, Message.of(e));
        }
    }

    private boolean has(AdminRequest.ReadSecret request) {
        return request.version().equals(versions.get(request.name()));
    }

    public AdminReply list() {
        var key = outside.key();
        var followed = versions; // first, so that the files are at least as new
        var held = new TreeMap<String, AdminReply.HeldSecret>();
        try {
            for (var name : files.names()) {
                held.put(name, held(key, name));
            }
        } catch (IOException e) {
            return new AdminReply.Failed(Failure.UNAVAILABLE, Message.of(e));
        }
        return new AdminReply.SecretList(digest(key, ""), held, followed);
    }

    private AdminReply.HeldSecret held(ClusterKey key, String name) {
        try {
            return new AdminReply.HeldSecret(digest(key, name + "\0" + files.read(name)), "");
        } catch (KitException e) {
            return new AdminReply.HeldSecret(0, e.why());
        }
    }

    /** It cannot equal the digest of a compared file, whose text begins with an absolute path. */
    private static long digest(ClusterKey key, String text) {
        return ByteBuffer.wrap(key.newFileMac().doFinal(("secret " + text).getBytes(UTF_8)))
                .getLong();
    }

    public void follow() {
        if (!outside.isCurrent()) {
            return;
        }
        var state = outside.state();
        var found = new ArrayList<Diagnostic>();
        state.secrets().forEach((name, change) -> {
            try {
                if (!change.version().equals(versions.get(name))) {
                    take(state, name, change);
                }
            } catch (IOException | KitException e) {
                found.add(Diagnostic.warning(
                        Message.of(MessageId.SECRET_NOT_TAKEN, name),
                        Message.of(e),
                        Message.literal("ark secret list")));
            }
        });
        problems = List.copyOf(found);
    }

    /** A secret that is in use again was written by hand after its deletion, and stays. */
    private void take(ClusterState state, String name, SecretChange change) throws IOException, KitException {
        if (!change.isDeletion()) {
            files.write(name, fetch(state, name, change.version()));
        } else if (change.deletedOn().contains(outside.self())
                && !SecretUsers.of(state).containsKey(name)) {
            files.delete(name);
        }
        var next = new TreeMap<>(versions);
        next.keySet().retainAll(state.secrets().keySet());
        next.put(name, change.version());
        taken.replace(next);
        versions = next;
        offered.remove(change.version());
    }

    private String fetch(ClusterState state, String name, String version) throws IOException {
        var offer = offered.get(version);
        if (offer != null) {
            return offer.value();
        }
        for (var node : state.nodes().values()) {
            if (!node.id().equals(outside.self())
                    && node.presence().mayAct()
                    && outside.ask(new AdminRequest.ReadSecret(node.id(), name, version))
                            instanceof AdminReply.SecretValue(var value)) {
                return value;
            }
        }
        throw new IOException("no node that answers has its value");
    }

    public List<Diagnostic> problems() {
        return problems;
    }
}
