package io.genericark.consensus;

import io.genericark.store.voter.PeerId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The passive voters that this peer can use, by name. The log may name one that is not known here yet. Thread-safe. */
final class PassiveVoters {
    private final Map<PeerId, PassiveVoter> voters = new ConcurrentHashMap<>();

    void add(PassiveVoter voter) {
        voters.put(voter.id(), voter);
    }

    Optional<PassiveVoter> find(PeerId name) {
        return Optional.ofNullable(voters.get(name));
    }
}
