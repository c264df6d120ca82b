package io.genericark.consensus;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.genericark.store.voter.PeerId;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which other nodes the consensus of this peer reaches, and which ones they reach. Thread-safe; a question blocks for as long as a
 * message between peers may take.
 *
 * <p>Questions and answers are words behind a zero byte, with which no other query begins.
 */
public final class PeerLinks {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLinks.class);
    /** The shortest silence that counts: long enough for a TLS handshake on a busy machine. */
    private static final long SHORTEST_SILENCE_MILLIS = 5_000;

    private static final String MARK = "\0";
    private static final String PING = "ping";
    private static final String REACH = "reach";
    private static final String TAKE_OVER = "take-over";
    private static final String TIME = "time";

    /** Makes a ping and its answer larger than a jumbo frame. A link that loses large packets carries no log, and must count as cut. */
    private static final String PADDING = " " + "-".repeat(10_000);

    private static final String YES = "yes";
    private static final String NO = "no";

    private final RaftServer.Division division;
    private final LeaderAccess access;
    private final ConsensusSettings settings;
    private final AtomicLong takeovers = new AtomicLong();

    PeerLinks(RaftServer.Division division, LeaderAccess access, ConsensusSettings settings) {
        this.division = division;
        this.access = access;
        this.settings = settings;
    }

    /** The nodes that have answered this leader lately; empty unless this peer leads. */
    public SortedSet<PeerId> answering() {
        return followers(silence -> silence <= silenceLimitMillis());
    }

    /** The voting nodes that have not; empty unless this peer leads. */
    public SortedSet<PeerId> silent() {
        return followers(silence -> silence > silenceLimitMillis());
    }

    private long silenceLimitMillis() {
        return Math.max(
                SHORTEST_SILENCE_MILLIS, RatisTuning.requestTimeout(settings).toMillis());
    }

    private SortedSet<PeerId> followers(LongPredicate withSilenceMillis) {
        SortedSet<PeerId> found = new TreeSet<>();
        for (var follower :
                division.getInfo().getRoleInfoProto().getLeaderInfo().getFollowerInfoList()) {
            PeerId peer = new PeerId(follower.getId().getId().toStringUtf8());
            if (settings.isNode(peer) && withSilenceMillis.test(follower.getLastRpcElapsedTimeMs())) {
                found.add(peer);
            }
        }
        return found;
    }

    /** Whether a peer answers a question now. It needs neither a leader nor its disk for that. */
    public boolean answers(PeerId peer) {
        return ask(peer, PING + PADDING, List.of()).isPresent();
    }

    /** Whether another peer has just got an answer from each of these. */
    public boolean reaches(PeerId peer, Collection<PeerId> others) {
        return ask(peer, REACH, others).filter((MARK + YES)::equals).isPresent();
    }

    /** Like {@link #reaches}, and announces that the peer is to lead because this one does not reach them all. */
    public boolean tryAnnounceTakeover(PeerId peer, Collection<PeerId> others) {
        return ask(peer, TAKE_OVER, others).filter((MARK + YES)::equals).isPresent();
    }

    /** The wall clock of a peer; empty if it does not answer. */
    public Optional<Long> wallMillis(PeerId peer) {
        return ask(peer, TIME, List.of())
                .filter(answer -> answer.matches(MARK + "\\d{1,18}"))
                .map(answer -> Long.valueOf(answer.substring(1)));
    }

    /** How many takeovers were announced to this peer. */
    public long takeovers() {
        return takeovers.get();
    }

    private Optional<String> ask(PeerId peer, String verb, Collection<PeerId> about) {
        String question =
                about.stream().map(each -> " " + each.value()).collect(Collectors.joining("", MARK + verb, ""));
        try {
            return Optional.of(access.ask(RatisTuning.raftId(peer), question.getBytes(UTF_8))
                    .toStringUtf8());
        } catch (IOException e) {
            LOG.debug("{} does not answer: {}", peer, e.getMessage());
            return Optional.empty();
        }
    }

    static boolean isQuestion(byte[] query) {
        return query.length > 0 && query[0] == MARK.charAt(0);
    }

    /** Answers a question of another peer. Blocks for half of the time that the other peer waits, at most. */
    byte[] answer(byte[] question) {
        List<String> words = List.of(new String(question, UTF_8).substring(1).split(" ", -1));
        String verb = words.getFirst();
        if (verb.equals(PING)) {
            return (MARK + YES + PADDING).getBytes(UTF_8);
        }
        if (verb.equals(TIME)) {
            return (MARK + System.currentTimeMillis()).getBytes(UTF_8);
        }
        boolean reached = (verb.equals(REACH) || verb.equals(TAKE_OVER)) && allAnswer(words.subList(1, words.size()));
        if (reached && verb.equals(TAKE_OVER)) {
            takeovers.incrementAndGet();
        }
        return (MARK + (reached ? YES : NO)).getBytes(UTF_8);
    }

    private boolean allAnswer(List<String> peers) {
        long limit = RatisTuning.requestTimeout(settings).toMillis() / 2;
        List<CompletableFuture<Boolean>> answers = peers.stream()
                .map(peer -> CompletableFuture.supplyAsync(() -> answers(new PeerId(peer)), Thread::startVirtualThread)
                        .completeOnTimeout(false, limit, TimeUnit.MILLISECONDS))
                .toList();
        return answers.stream().allMatch(CompletableFuture::join);
    }
}
