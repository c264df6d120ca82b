package io.genericark.node.monitoring;

import io.genericark.core.ClusterEvent;
import io.genericark.core.history.AppliedCommand;
import io.genericark.durable.AtomicFile;
import io.genericark.logging.LogLine;
import io.genericark.messages.MessageCatalogue;
import io.genericark.node.common.NodeContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Writes each event of the cluster to this node's log, once. A file remembers the last one, because a node applies its log again at each
 * start. For the thread of consensus; never waits for the disk.
 */
public final class EventLog {
    private static final Logger LOG = LoggerFactory.getLogger(EventLog.class);

    /** An event older than this is logged with its own time, because this node is catching up. */
    private static final long LATE_MILLIS = 60_000;

    private final Path file;
    private final LongSupplier wallMillis;
    private final Executor disk;
    private final Output output;
    private volatile @Nullable Mark mark;

    /** Where the event lines are written. */
    interface Output {
        void write(Level level, String text);
    }

    /**
     * What has been logged.
     *
     * @param newestMillis of all events so far; a newer one with a lower index belongs to a cluster that was formed again
     */
    private record Mark(long index, long newestMillis) {
        boolean includes(ClusterEvent event) {
            return event.index() <= index && event.atMillis() <= newestMillis;
        }
    }

    EventLog(Path file, LongSupplier wallMillis, Executor disk, Output output) {
        this.file = file;
        this.wallMillis = wallMillis;
        this.disk = disk;
        this.output = output;
        mark = read();
    }

    /** Opens the event log and attaches it to the node. Must be called before consensus starts. */
    public static void open(NodeContext node) {
        var disk = new ThreadPoolExecutor(
                1,
                1,
                0,
                TimeUnit.SECONDS,
                new ArrayBlockingQueue<>(1),
                Thread.ofPlatform().name("events").daemon().factory(),
                new ThreadPoolExecutor.DiscardPolicy());
        node.open(disk::shutdown);
        var events = LoggerFactory.getLogger(LogLine.EVENT);
        var log = new EventLog(
                node.directory().path().resolve("logged-events"),
                node.clocks()::wallMillis,
                disk,
                (level, text) -> events.atLevel(level).log("{}", text));
        node.replicatedState().onCommand(log::applied);
    }

    /** Logs the events not yet logged. After a snapshot, the state before the command has those that this node has missed. */
    void applied(AppliedCommand applied) {
        var before = mark;
        var now = wallMillis.getAsLong();
        var news = Stream.concat(applied.before().events().stream(), applied.result().events().stream())
                // without a mark, this node is new or was just upgraded: months of old errors would alarm whoever reads
                // the journal
                .dropWhile(event -> before == null ? now - event.atMillis() > LATE_MILLIS : before.includes(event))
                .toList();
        if (news.isEmpty()) {
            return;
        }
        news.forEach(event -> output.write(level(event), text(event, now)));
        var newest = news.stream()
                .mapToLong(ClusterEvent::atMillis)
                .reduce(before == null ? 0 : before.newestMillis(), Math::max);
        mark = new Mark(news.getLast().index(), newest);
        disk.execute(this::save);
    }

    private static Level level(ClusterEvent event) {
        return switch (event.severity()) {
            case INFO -> Level.INFO;
            case WARNING -> Level.WARN;
            case ERROR -> Level.ERROR;
        };
    }

    private static String text(ClusterEvent event, long now) {
        var number = MessageCatalogue.numberOf(event.message());
        return (number.isEmpty() ? "#" : number + " #") + event.index() + " " + event.text()
                + (event.by().isEmpty() ? "" : " (by " + event.by() + ")")
                + (now - event.atMillis() > LATE_MILLIS
                        ? LogLine.HAPPENED_AT + Instant.ofEpochMilli(event.atMillis())
                        : "");
    }

    private @Nullable Mark read() {
        try {
            var words = Files.readString(file).strip().split(" ", -1);
            return words.length == 2 ? new Mark(Long.parseLong(words[0]), Long.parseLong(words[1])) : null;
        } catch (NoSuchFileException first) {
            return null;
        } catch (IOException | NumberFormatException e) {
            LOG.warn("{} cannot be read, so old events are not logged: {}", file, e.toString());
            return null;
        }
    }

    private void save() {
        var last = Objects.requireNonNull(mark);
        try {
            AtomicFile.replace(file, last.index() + " " + last.newestMillis() + "\n");
        } catch (IOException e) {
            LOG.warn("{} cannot be written, so a restart may log events again: {}", file, e.toString());
        }
    }
}
