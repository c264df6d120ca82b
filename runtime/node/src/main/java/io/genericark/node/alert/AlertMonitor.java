package io.genericark.node.alert;

import io.genericark.alert.Alert;
import io.genericark.alert.AlertKind;
import io.genericark.alert.Attempts;
import io.genericark.alert.DeliveryProgress;
import io.genericark.alert.Destination;
import io.genericark.alert.NoticeId;
import io.genericark.alert.Outbox;
import io.genericark.alert.Outbox.Box;
import io.genericark.alert.OutboxEntry;
import io.genericark.alert.OutboxEntry.Origin;
import io.genericark.alert.ProgressFile;
import io.genericark.alert.SharedProgress;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.history.AppliedCommand;
import io.genericark.core.state.ClusterNode;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.MembershipState;
import io.genericark.heartbeat.Datagram;
import io.genericark.heartbeat.PeerNews;
import io.genericark.node.alert.AlertQueue.Sender;
import io.genericark.node.alert.NodeWatch.Observation;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Derives alerts from the log on each tick and, if this node is the sender, puts them into the
 * outbox. The node that joined first sends, so a node that returns takes nothing over. A node whose sender has failed leaves
 * that to the others. For one thread; blocks on the disk.
 */
public final class AlertMonitor {
    /** How long after joining a node assumes that its peers can send alerts, because it does not know yet which ones can. */
    private static final long PEERS_KNOWN_MILLIS = 10_000;

    private static final int FAILURES_TOLERATED = 3;

    private static final int MOST_SHARED = 16;

    private final Self self;
    private final PeerNews news;
    private final Sending sending;
    private final SettingsWatch settings;
    private final Outbox outbox;
    private final Incidents incidents = new Incidents();
    private final NodeWatch quorum;
    private final NodeWatch reboot;
    private final AlertQueue ofCluster;
    private final AlertQueue ofNode;
    private final TestMessages tests;
    private final ProgressFile progress;
    private final IncidentFile incidentFile;
    private boolean isRestored;
    private final Map<String, Long> firstSeen = new HashMap<>();
    private List<Destination> written = List.of();
    private Stage stage = Stage.NEW;
    private long joinedMillis;
    private volatile List<Diagnostic> problems = List.of();
    private volatile Message deliveredRebootReason = Message.EMPTY;

    /** The identity of this node, and the files and directories that its alerts use. */
    public record Self(String cluster, NodeId node, Path alertsFile, Path secretsDir, Path directory) {}

    /** The process that sends. */
    public interface Sending {
        boolean isRunning();

        /** Starts the process, unless it is running or has just failed. */
        void start(long now) throws IOException;

        /** Why the process failed when it last ran; present until it has run well. */
        Optional<Diagnostic> problem();
    }

    private enum Stage {
        NEW,
        /** The node can send alerts about itself, but not yet about the cluster. */
        ALONE,
        JOINED
    }

    /** Whether this node may speak for the cluster. */
    public enum Standing {
        JOINING,
        JOINED,
        /** The node has a lease, and so is part of a majority. */
        WITH_QUORUM
    }

    /**
     * The moment of a tick.
     *
     * @param obstacle why this node has no quorum; empty when it has one, or cannot know
     * @param reboot why this machine is about to reboot; empty when it is not
     * @param unprotectedSince by the name of a service: since when this node has seen it without protection
     * @param now of the boot clock
     */
    public record Moment(
            ClusterState state,
            Standing standing,
            Message obstacle,
            Message reboot,
            Map<Tag, Long> unprotectedSince,
            long wallMillis,
            long now) {}

    public AlertMonitor(Self self, PeerNews news, Sending sending) {
        this.self = self;
        this.news = news;
        this.sending = sending;
        settings = new SettingsWatch(self.alertsFile(), self.secretsDir());
        outbox = new Outbox(self.directory());
        quorum = new NodeWatch(NodeWatch.Topic.QUORUM, self.node().value());
        reboot = new NodeWatch(NodeWatch.Topic.REBOOT, self.node().value());
        ofCluster = new AlertQueue(outbox, Origin.CLUSTER, this::signed);
        ofNode = new AlertQueue(outbox, Origin.NODE, this::signed);
        tests = new TestMessages(self, outbox);
        progress = new ProgressFile(self.directory());
        incidentFile = new IncidentFile(self.directory());
        settings.poll(0);
    }

    private Alert signed(Alert alert) {
        return alert.from(self.cluster(), self.node().value());
    }

    /** Whether any alert destination is configured. Without one, committed commands need not be examined. */
    public boolean isWanted() {
        return !settings.destinations().isEmpty();
    }

    public void apply(AppliedCommand applied, long now) {
        restore(now);
        incidents.apply(applied, now);
    }

    private void restore(long now) {
        if (!isRestored) {
            isRestored = true;
            incidents.restore(incidentFile.read(), now);
        }
    }

    /** Problems of this machine with alerts. Any thread. */
    public List<Diagnostic> problems() {
        return problems;
    }

    /** Whether the alert about a reboot for this reason has reached every destination that wants it. Thread-safe. */
    public boolean isRebootAlertDelivered(Message rebootReason) {
        return deliveredRebootReason.equals(rebootReason);
    }

    public void tick(Moment moment) throws IOException {
        settings.poll(moment.now());
        if (!isWanted()) {
            news.publish("");
            deliveredRebootReason = moment.reboot();
            problems = settings.problems();
            return;
        }
        if (!settings.destinations().equals(written)) {
            outbox.write(settings.destinations());
            written = settings.destinations();
        }
        if (stage == Stage.NEW) {
            restore(moment.now());
            takeBackOutbox();
            continueFormerRun(quorum);
            continueFormerRun(reboot);
            stage = Stage.ALONE;
        }
        var sender = sending.isRunning() ? Sender.RUNNING : Sender.ENDED;
        node(moment, sender);
        if (moment.standing() != Standing.JOINING && isLogKnown(moment.state())) {
            cluster(moment, sender);
        }
        tests.tick(settings.destinations(), moment.wallMillis());
        problems = findProblems(moment);
        if (sender == Sender.ENDED
                && !incidents.isFailingOver(moment.now())
                && (hasSenderFailed() || isAnyDue(moment.wallMillis()))) { // only a run shows that it works again
            sending.start(moment.now());
        }
    }

    private boolean hasSenderFailed() {
        return sending.problem().isPresent();
    }

    private void node(Moment moment, Sender sender) throws IOException {
        var ofReboot = moment.reboot().isEmpty()
                ? new Observation.Absent(Alert.Outcome.RECOVERED)
                : new Observation.Present(moment.reboot());
        quorum.poll(ofQuorum(moment), settings.destinations(), moment.wallMillis(), moment.now());
        reboot.poll(ofReboot, settings.destinations(), moment.wallMillis(), moment.now());
        var notices = Stream.concat(quorum.notices().stream(), reboot.notices().stream())
                .toList();
        ofNode.tick(settings.destinations(), notices, name -> DeliveryProgress.upTo(0), 0, moment.now(), sender);
        Predicate<NoticeId> delivered = notice -> ofNode.isDone(notice, settings.destinations());
        quorum.forget(delivered);
        reboot.forget(delivered);
        deliveredRebootReason = reboot.isDelivered(delivered) ? moment.reboot() : Message.EMPTY;
    }

    /** Whether this node has lost quorum, as an observation. A node that is starting or stopping has no quorum, but no obstacle either. */
    private Observation ofQuorum(Moment moment) {
        if (!moment.obstacle().isEmpty()) {
            return new Observation.Present(moment.obstacle());
        }
        if (moment.standing() == Standing.WITH_QUORUM) {
            return new Observation.Absent(Alert.Outcome.RECOVERED);
        }
        var isRemoved = moment.state().isFormed() && !moment.state().nodes().containsKey(self.node());
        return isRemoved ? new Observation.Absent(Alert.Outcome.CLOSED) : new Observation.Unknown();
    }

    /** Whether the identity of the consensus log is known. It comes from this node's hellos, which a single node does not send. */
    private boolean isLogKnown(ClusterState state) {
        return state.nodes().size() == 1 || !news.log().equals(Datagram.Hello.NONE);
    }

    private record Stored(OutboxEntry entry, Alert alert) {}

    private List<Stored> stored(Origin origin, Box... boxes) throws IOException {
        var stored = new ArrayList<Stored>();
        for (var box : boxes) {
            for (var entry : outbox.list(box)) {
                if (entry.origin() == origin) {
                    outbox.read(entry, box).ifPresent(alert -> stored.add(new Stored(entry, alert)));
                }
            }
        }
        return stored;
    }

    /** The destinations that have received the same notice as {@code one}, or are about to, each with the kind of alert that it gets. */
    private static Map<String, AlertKind> receivers(Stored one, List<Stored> all) {
        return all.stream()
                .filter(each -> each.entry().notice().equals(one.entry().notice()))
                .collect(Collectors.toMap(
                        each -> each.entry().destination(), each -> each.alert().kind(), (first, _) -> first));
    }

    /** What the former run left for the cluster must not be sent before this node knows what others have sent since. */
    private void takeBackOutbox() throws IOException {
        var waiting = stored(Origin.CLUSTER, Box.WAITING);
        waiting.stream()
                .filter(each -> each.alert().state() == Alert.State.ENDED)
                .forEach(each -> incidents.keep(each.entry().notice(), each.alert(), receivers(each, waiting)));
        incidentFile.write(incidents.saved());
        ofCluster.withdrawAll();
    }

    /** Resumes the watch's incident if, before its last restart, this node sent the beginning of that incident but not its end. */
    private void continueFormerRun(NodeWatch watch) throws IOException {
        var stored = stored(Origin.NODE, Box.SENT, Box.FAILED, Box.WAITING);
        stored.stream()
                .filter(each -> each.alert().kind() == watch.kind())
                .max(Comparator.comparing(each -> each.entry().notice()))
                .filter(last -> last.alert().state() == Alert.State.BEGUN)
                .ifPresent(last -> watch.resume(last.entry().notice(), last.alert(), receivers(last, stored)));
    }

    private void cluster(Moment moment, Sender sender) throws IOException {
        var state = moment.state();
        if (stage != Stage.JOINED) {
            stage = Stage.JOINED;
            joinedMillis = moment.now();
            ofCluster.learn(progress.read(news.log()));
            if (!incidentFile.bindTo(news.log())) {
                incidents.changeLog(state, moment.wallMillis(), moment.now());
                var before = incidents.index() - 1; // so that what has just ended is sent
                settings.destinations().forEach(each -> firstSeen.put(each.name(), before));
            }
        }
        if (!incidents.hasBegun()) {
            incidents.resume(state, moment.wallMillis(), moment.now());
        }
        settings.destinations().forEach(each -> firstSeen.putIfAbsent(each.name(), incidents.index()));
        var peers = peers().values();
        peers.forEach(peer -> ofCluster.learn(peer.delivered()));
        incidents.noteUnprotected(moment.unprotectedSince());
        incidents.learn(peers.stream()
                .map(peer -> SharedIncident.parse(peer.incidents()))
                .toList());
        var sends = moment.standing() == Standing.WITH_QUORUM && isSender(state, moment.now());
        if (sends && moment.now() - joinedMillis >= PEERS_KNOWN_MILLIS) {
            incidents.confirm();
            incidents.beginUnprotected(settings.destinations(), moment.wallMillis(), moment.now());
        }
        incidents.recordRecipients(settings.destinations(), moment.now());
        var notices = incidents.notices(moment.now());
        incidentFile.write(incidents.saved()); // first: what is sent must be known after a crash
        if (sends) {
            ofCluster.tick(
                    settings.destinations(),
                    notices,
                    name -> incidents.before(firstSeen.getOrDefault(name, incidents.index())),
                    incidents.index(),
                    moment.now(),
                    sender);
        } else {
            ofCluster.leaveToOthers(sender);
        }
        incidents.forget(notice -> ofCluster.isDone(notice, settings.destinations()));
        var shared = new SharedProgress(
                SharedProgress.checksum(settings.destinations()), ofCluster.delivered(), sharedIncidents(moment));
        news.publish(hasSenderFailed() ? "" : shared.text(PeerNews.MAX_BYTES));
        progress.write(news.log(), ofCluster.delivered());
    }

    /** The incidents to share with the peers. They are shuffled each time, because only the first ones fit into a heartbeat. */
    private List<String> sharedIncidents(Moment moment) {

        var shared = new ArrayList<>(incidents.shared());
        Collections.shuffle(shared, new SplittableRandom(moment.now()));
        return shared.stream()
                .limit(MOST_SHARED)
                .map(each -> each.word(settings.destinations()))
                .toList();
    }

    /** The delivery progress that each other node has last shared. */
    private SortedMap<NodeId, SharedProgress> peers() {
        var peers = new TreeMap<NodeId, SharedProgress>();
        news.ofPeers()
                .forEach((name, told) ->
                        SharedProgress.parse(told.text()).ifPresent(shared -> peers.put(new NodeId(name), shared)));
        return peers;
    }

    private boolean isSender(ClusterState state, long now) {
        return !hasSenderFailed()
                && state.nodes().values().stream()
                        .filter(node -> node.presence() == MembershipState.JOINED)
                        .filter(node -> node.id().equals(self.node())
                                || now - joinedMillis < PEERS_KNOWN_MILLIS
                                || canSend(node))
                        .min(Comparator.comparingLong(ClusterNode::joinedAtMillis)
                                .thenComparing(ClusterNode::id))
                        .filter(first -> first.id().equals(self.node()))
                        .isPresent();
    }

    /** Whether a peer can send alerts. One without alerts.conf cannot, and neither can one whose sender has failed. */
    private boolean canSend(ClusterNode node) {
        var told = news.ofPeers().get(node.id().value());
        return told != null
                && told.incarnation() == node.incarnation()
                && !told.text().isEmpty();
    }

    private boolean isAnyDue(long wallMillis) throws IOException {
        for (var entry : outbox.list(Box.WAITING)) {
            if (outbox.attempts(entry.destination()).dueMillis(wallMillis) <= wallMillis) {
                return true;
            }
        }
        return false;
    }

    private List<Diagnostic> findProblems(Moment moment) throws IOException {
        var found = new ArrayList<>(settings.problems());
        sending.problem().ifPresent(found::add);
        var waiting =
                outbox.list(Box.WAITING).stream().map(OutboxEntry::destination).collect(Collectors.toSet());
        for (var destination : settings.destinations()) {
            // another sender may have reached it since; this one tries again with the alert about this very problem
            if (destination.isTested()
                    || waiting.contains(destination.name())
                    || isSender(moment.state(), moment.now())) {
                failure(destination, outbox.attempts(destination.name())).ifPresent(found::add);
            }
        }
        var own = SharedProgress.checksum(settings.destinations());
        var others = peers().entrySet().stream()
                .filter(peer -> moment.state().nodes().containsKey(peer.getKey())
                        && canSend(moment.state().nodes().get(peer.getKey())))
                .filter(peer -> !peer.getValue().settings().equals(own))
                .map(peer -> peer.getKey().value())
                .collect(Collectors.joining(" "));
        if (!others.isEmpty()) {
            found.add(Diagnostic.warning(
                    Message.of(MessageId.ALERT_SETTINGS_DIFFER, self.alertsFile(), others),
                    Message.of("each node uses its own when it is its turn to send"),
                    Message.of("copy the right one to all nodes")));
        }
        return found;
    }

    private Optional<Diagnostic> failure(Destination destination, Attempts attempts) {
        var next = Message.of("on {}: {}", self.node(), "ark alert test " + destination.name());
        if (attempts.failures() >= FAILURES_TOLERATED) {
            var last = attempts.lastSuccessMillis() == 0
                    ? Message.of("no alert of this node has reached it yet")
                    : Message.of(
                            "the last one reached it at {}",
                            Instant.ofEpochMilli(attempts.lastSuccessMillis()).truncatedTo(ChronoUnit.SECONDS));
            return Optional.of(Diagnostic.warning(
                    destination.unreached(),
                    Message.of("{}; {}", Message.unstructured(attempts.reason()), last),
                    next));
        }
        return attempts.wasPartial()
                ? Optional.of(Diagnostic.warning(
                        Message.of(MessageId.RECIPIENTS_UNREACHED, destination.name()),
                        Message.unstructured(attempts.reason()),
                        next))
                : Optional.empty();
    }
}
