package io.genericark.node.files;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.StoredText;
import io.genericark.core.Tag;
import io.genericark.core.health.FileProblems;
import io.genericark.core.resource.FileSelection;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.diff.FileComparison;
import io.genericark.diff.FileDifference;
import io.genericark.diff.FileEntry;
import io.genericark.diff.FileListing;
import io.genericark.node.checks.PeriodicCheck;
import io.genericark.text.Printable;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the compared files of this node's resources at intervals, and reports those of a standby that differ from the owner's. A difference
 * is a note. It becomes a warning when files that the policy lists have differed for {@link #LASTING}.
 *
 * <p>A comparison without a result changes nothing: what was found stays until another one disproves it, also across a restart of this
 * node. {@link #scan} blocks; it, {@link #problems} and {@link #latest} are thread-safe.
 */
public final class DiffMonitor implements PeriodicCheck<Tag> {
    /** Long enough to patch the machines in turn. */
    static final Duration LASTING = Duration.ofHours(1);

    /** How many files a problem names, and how many bytes of each path: the cluster's log carries it. */
    private static final int MOST_NAMED = 3;

    private static final int LONGEST_PATH = 200;

    private final NodeId self;
    private final DiffPort outside;
    private final FileListings listings;
    private final Duration interval;
    private final Map<Tag, Finding> findings = new TreeMap<>();
    private final Map<Tag, Message> refusals = new TreeMap<>();

    /** The resources that an operator has just had scanned, so that the status should follow soon. */
    private final Set<Tag> requested = ConcurrentHashMap.newKeySet();

    /** The nodes that have not answered in this round, and are not asked again. */
    private final Set<NodeId> silent = new HashSet<>();

    /** The first reading of all files must not slow the start of services. */
    private final long firstRoundNanos;

    private boolean hasBegun;

    /** Null until the first round has ended. */
    private volatile @Nullable List<Diagnostic> problems;

    /**
     * The last result for a resource.
     *
     * @param pair the digests of the two listings; null if the result is not from a comparison of this run
     * @param reason empty if nothing differs
     * @param path one of the files that differ; empty if none is known
     * @param listedSince since when files of the policy have differed; null if none does
     */
    private record Finding(
            NodeId reference,
            FileSelection policy,
            @Nullable Pair pair,
            Message reason,
            String path,
            @Nullable Long listedSince) {}

    private record Pair(long own, long reference) {}

    /** @param interval between two rounds; zero if there are none */
    DiffMonitor(NodeId self, DiffPort outside, FileListings listings, Duration interval) {
        this.self = self;
        this.outside = outside;
        this.listings = listings;
        this.interval = interval;
        firstRoundNanos = outside.nanoTime() + interval.toNanos();
    }

    @Override
    public Collection<Tag> subjects() {
        hasBegun = outside.nanoTime() - firstRoundNanos >= 0;
        return hasBegun ? watched(outside.state()) : Set.of();
    }

    @Override
    public boolean isOutdated(Tag tag) {
        return requested.contains(tag);
    }

    @Override
    public Duration run(Tag tag) throws InterruptedException {
        requested.remove(tag);
        var resource = outside.state().resources().get(tag);
        if (resource != null) {
            check(resource);
        }
        return interval;
    }

    @Override
    public void settle() {
        if (!hasBegun) {
            return;
        }
        var watched = watched(outside.state());
        listings.retain(watched);
        findings.keySet().retainAll(watched);
        refusals.keySet().retainAll(watched);
        silent.clear();
        problems = Stream.concat(
                        findings.entrySet().stream()
                                .filter(each -> !each.getValue().reason().isEmpty())
                                .map(each -> problem(each.getKey(), each.getValue())),
                        refusals.entrySet().stream().map(each -> refusal(each.getKey(), each.getValue())))
                .toList();
    }

    private Set<Tag> watched(ClusterState state) {
        return state.resources().values().stream()
                .filter(resource -> resource.priorities().size() > 1
                        && resource.priorities().containsKey(self))
                .map(Resource::tag)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private void check(Resource resource) throws InterruptedException {
        var tag = resource.tag();
        FileListing own;
        try {
            own = listings.scan(resource);
            refusals.remove(tag);
        } catch (NotComparedException e) {
            refusals.put(tag, e.reason());
            findings.remove(tag);
            return;
        }
        var reference = FileComparison.referenceNode(outside.state(), resource).orElse(self);
        if (reference.equals(self) || own.entries().isEmpty()) {
            findings.remove(tag);
            return;
        }
        var before = before(resource, reference);
        findings.put(tag, silent.contains(reference) ? before : compare(tag, own, before));
    }

    /** What is known from earlier comparisons with this node under this policy. */
    private Finding before(Resource resource, NodeId reference) {
        var policy = resource.policy().compared();
        var last = findings.get(resource.tag());
        if (last != null && last.reference().equals(reference) && last.policy().equals(policy)) {
            return last;
        }
        var reported = problems == null
                ? FileProblems.reported(outside.state(), self, List.of(resource.tag()))
                : List.<Diagnostic>of();
        if (reported.isEmpty()) {
            return new Finding(reference, policy, null, Message.EMPTY, "", null);
        }
        var hasLasted = reported.getFirst().severity() == Severity.WARNING;
        return new Finding(
                reference,
                policy,
                null,
                reported.getFirst().reason(),
                "",
                hasLasted ? Long.valueOf(outside.nanoTime() - LASTING.toNanos()) : null);
    }

    /** The other node sends its entries only if its listing differs from this one, and one of the two has changed. */
    private Finding compare(Tag tag, FileListing own, Finding before) {
        var pair = before.pair();
        var known = pair != null && pair.own() == own.digest() ? pair.reference() : own.digest();
        var reply = outside.ask(new AdminRequest.LastFiles(before.reference(), tag, known));
        if (reply instanceof AdminReply.Failed failed && failed.failure() == AdminReply.Failure.UNAVAILABLE) {
            silent.add(before.reference());
        }
        if (!(reply instanceof AdminReply.ListedFiles(var other)) || !own.isComparableWith(other)) {
            return before;
        }
        var now = new Pair(own.digest(), other.digest());
        if (now.equals(pair)) {
            return before;
        }
        var differences = own.digest() == other.digest() ? List.<FileDifference>of() : FileComparison.of(other, own);
        if (differences.isEmpty() && (isUnanswered(own, before.path()) || isUnanswered(other, before.path()))) {
            return before;
        }
        Long since = null;
        if (differences.stream().anyMatch(FileDifference::isListed)) {
            since = Objects.requireNonNullElse(before.listedSince(), outside.nanoTime());
        }
        var path = differences.isEmpty() ? "" : differences.getFirst().path();
        return new Finding(
                before.reference(), before.policy(), now, reason(before.reference(), differences), path, since);
    }

    private static boolean isUnanswered(FileListing listing, String path) {
        return listing.entries().stream()
                .anyMatch(entry ->
                        entry.gap() == FileEntry.Gap.UNANSWERED && (path + "/").startsWith(entry.path() + "/"));
    }

    private static Message reason(NodeId reference, List<FileDifference> differences) {
        if (differences.isEmpty()) {
            return Message.EMPTY;
        }
        var named = Message.joined(differences.stream()
                .sorted(Comparator.comparing(each -> !each.isListed()))
                .limit(MOST_NAMED)
                .map(each -> Message.of(
                        "{} ({})", StoredText.shortened(Printable.of(each.path()), LONGEST_PATH), each.text()))
                .toList());
        return differences.size() <= MOST_NAMED
                ? Message.of("compared with {}, {}", reference, named)
                : Message.of("compared with {}, {}; and {} more", reference, named, differences.size() - MOST_NAMED);
    }

    private Diagnostic problem(Tag tag, Finding finding) {
        var since = finding.listedSince();
        var hasLasted = since != null && outside.nanoTime() - since >= LASTING.toNanos();
        return new Diagnostic(
                hasLasted ? Severity.WARNING : Severity.INFO,
                FileProblems.title(tag),
                finding.reason(),
                Message.of("as root or an operator: ark diff {}", tag));
    }

    private static Diagnostic refusal(Tag tag, Message reason) {
        return Diagnostic.note(
                Message.of(MessageId.FILES_NOT_COMPARED, tag),
                reason,
                Message.of("ark resource set {} --policy compare-except=PATH", tag));
    }

    /** Until the first round has ended, these are the problems that the cluster has from before this node's restart. */
    List<Diagnostic> problems() {
        var found = problems;
        var state = outside.state();
        if (found == null) {
            return state.nodes().containsKey(self)
                            && !state.node(self).problems().isEmpty()
                    ? FileProblems.reported(state, self, watched(state))
                    : List.of();
        }
        return found;
    }

    /** Reads the files now, for an operator. */
    public AdminReply scan(Tag tag) {
        var resource = outside.state().resources().get(tag);
        if (resource == null || !resource.priorities().containsKey(self)) {
            return new AdminReply.Failed(
                    AdminReply.Failure.NOT_FOUND, Message.of("{} is not extended to {}", tag, self));
        }
        try {
            listings.retain(outside.state().resources().keySet());
            return new AdminReply.ListedFiles(listings.scan(resource));
        } catch (NotComparedException e) {
            return new AdminReply.Failed(
                    AdminReply.Failure.REFUSED, refusal(tag, e.reason()).message());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new AdminReply.Failed(AdminReply.Failure.UNAVAILABLE, Message.of("the node is stopping"));
        } finally {
            requested.add(tag);
        }
    }

    /** Answers a standby. Without rounds, the last listing may be of any age, and is not passed on. */
    public AdminReply latest(AdminRequest.LastFiles request) {
        var listing = interval.isPositive() ? listings.latest(request.tag()).orElse(null) : null;
        if (listing == null) {
            return new AdminReply.Failed(
                    AdminReply.Failure.NOT_FOUND, Message.of(MessageId.FILES_NOT_COMPARED, request.tag()));
        }
        return new AdminReply.ListedFiles(listing.digest() == request.known() ? listing.withoutEntries() : listing);
    }
}
