package io.genericark.consensus;

import io.genericark.store.voter.PeerId;
import java.net.InetSocketAddress;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.NameResolverProvider;
import org.apache.ratis.thirdparty.io.grpc.NameResolverRegistry;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;

/**
 * Where the peers of each group listen. Ratis keeps the first address of a peer for good, even in its log. So Ratis gets a name, which
 * gRPC looks up here for every new connection. Thread-safe.
 */
final class PeerAddresses extends NameResolverProvider {
    private static final String SCHEME = "ark";
    private static final PeerAddresses ALL = new PeerAddresses();

    static {
        NameResolverRegistry.getDefaultRegistry().register(ALL);
    }

    private final Map<String, List<InetSocketAddress>> byName = new ConcurrentHashMap<>();
    private final Set<Lookup> lookups = ConcurrentHashMap.newKeySet();

    private PeerAddresses() {}

    /** The name of a peer, for Ratis. */
    static String name(UUID group, PeerId peer) {
        return SCHEME + "://" + path(group, peer);
    }

    private static String path(UUID group, PeerId peer) {
        return "/" + group + "/" + peer;
    }

    /**
     * Connections to this peer go to the first of these addresses that accepts them, also those that wait for its address. A host name is
     * looked up each time.
     *
     * @return whether existing connections go to another address than the first one
     */
    static boolean put(UUID group, PeerId peer, List<InetSocketAddress> addresses) {
        String path = path(group, peer);
        List<InetSocketAddress> before = ALL.byName.put(path, List.copyOf(addresses));
        if (!addresses.equals(before)) {
            ALL.lookups.stream().filter(each -> each.path.equals(path)).forEach(Lookup::refresh);
        }
        return before != null && !before.getFirst().equals(addresses.getFirst());
    }

    @Override
    protected boolean isAvailable() {
        return true;
    }

    /** Gives this resolver a priority below that of DNS, which stays the default resolver. */
    @Override
    protected int priority() {
        return 1;
    }

    @Override
    public String getDefaultScheme() {
        return SCHEME;
    }

    @Override
    public NameResolver newNameResolver(URI name, NameResolver.Args args) {
        return new Lookup(String.valueOf(name.getPath()));
    }

    private final class Lookup extends NameResolver {
        private final String path;
        private volatile Listener2 listener = NO_LISTENER;

        Lookup(String path) {
            this.path = path;
        }

        /** Returns a constant, because certificates are checked by the cluster key, not by name. */
        @Override
        public String getServiceAuthority() {
            return SCHEME;
        }

        @Override
        public void start(Listener2 next) {
            listener = next;
            lookups.add(this);
            refresh();
        }

        /** Resolves the name on another thread, because a lookup may block. */
        @Override
        public void refresh() {
            Thread.ofVirtual().name("ark-peer-address").start(() -> answer(listener));
        }

        private void answer(Listener2 to) {
            List<InetSocketAddress> known = byName.get(path);
            if (known == null) {
                return; // the log names new peers before it says where they are
            }
            List<EquivalentAddressGroup> found = known.stream()
                    .map(each -> new InetSocketAddress(each.getHostString(), each.getPort()))
                    .filter(each -> !each.isUnresolved())
                    .map(EquivalentAddressGroup::new)
                    .toList();
            if (found.isEmpty()) {
                to.onError(Status.UNAVAILABLE.withDescription("unknown host " + known.getFirst()));
            } else {
                to.onResult(ResolutionResult.newBuilder()
                        .setAddressesOrError(StatusOr.fromValue(found))
                        .build());
            }
        }

        @Override
        public void shutdown() {
            lookups.remove(this);
            listener = NO_LISTENER;
        }
    }

    private static final NameResolver.Listener2 NO_LISTENER = new NameResolver.Listener2() {
        @Override
        public void onResult(NameResolver.ResolutionResult result) {}

        @Override
        public void onError(Status error) {}
    };
}
