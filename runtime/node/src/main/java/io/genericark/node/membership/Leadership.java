package io.genericark.node.membership;

import io.genericark.consensus.PeerLinks;
import io.genericark.consensus.RaftRole;
import io.genericark.consensus.RatisConsensus;
import io.genericark.consensus.VoterSet;
import io.genericark.node.common.ConsensusLog;
import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.util.Set;
import java.util.SortedSet;

/** What {@link CutLinks} needs of the log; {@link PeerLinks} and {@link VoterSet} describe the methods. They may block. */
interface Leadership {
    /** Whether this node leads the log. The other methods may be called only after it has once. */
    boolean leads();

    SortedSet<PeerId> answering();

    SortedSet<PeerId> silent();

    boolean answers(PeerId peer);

    boolean reaches(PeerId peer, Set<PeerId> others);

    boolean tryAnnounceTakeover(PeerId peer, Set<PeerId> others);

    long takeovers();

    /** Makes that peer the leader, even if a witness has priority. */
    void handTo(PeerId peer) throws IOException;

    Set<PeerId> demoted();

    void restorePriorities() throws IOException;

    /** The leadership of a node's log. */
    record OfLog(ConsensusLog log) implements Leadership {
        private RatisConsensus consensus() {
            return log.consensus().orElseThrow();
        }

        @Override
        public boolean leads() {
            return log.view().role() == RaftRole.LEADER;
        }

        @Override
        public SortedSet<PeerId> answering() {
            return consensus().links().answering();
        }

        @Override
        public SortedSet<PeerId> silent() {
            return consensus().links().silent();
        }

        @Override
        public boolean answers(PeerId peer) {
            return consensus().links().answers(peer);
        }

        @Override
        public boolean reaches(PeerId peer, Set<PeerId> others) {
            return consensus().links().reaches(peer, others);
        }

        @Override
        public boolean tryAnnounceTakeover(PeerId peer, Set<PeerId> others) {
            return consensus().links().tryAnnounceTakeover(peer, others);
        }

        @Override
        public long takeovers() {
            return consensus().links().takeovers();
        }

        @Override
        public void handTo(PeerId peer) throws IOException {
            consensus().voters().allowToLead(peer);
            consensus().transferLeadership(peer);
        }

        @Override
        public Set<PeerId> demoted() {
            return consensus().voters().demoted();
        }

        @Override
        public void restorePriorities() throws IOException {
            consensus().voters().restorePriorities();
        }
    }
}
