package io.genericark.store;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.state.Lineage;
import io.genericark.core.state.StoreVote;
import io.genericark.core.state.VoteOffer;
import io.genericark.keys.ClusterKey;
import io.genericark.keys.ClusterKeys;
import io.genericark.keys.Envelope;
import io.genericark.store.voter.VoterState;
import io.genericark.store.voter.VoterStateFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * The bytes of the shared object: a line with the format, then the compressed record in an {@link Envelope}. The holder's incarnation and
 * the lineage come last, and the oldest stored objects lack them. An offer of the vote follows only if there is one.
 */
public final class StoreFormat {
    private static final int VERSION = 1;
    private static final byte[] HEADER = ("ark.store/" + VERSION + "\n").getBytes(StandardCharsets.US_ASCII);
    private static final Pattern ANY_HEADER = Pattern.compile("ark\\.store/(\\d{1,9})\n");
    private static final int LONGEST_HEADER = 20;
    private static final String NOBODY = "";
    private static final int CONTINUED = 1;

    private final String location;
    private final ClusterKeys keys;

    /**
     * What was read.
     *
     * @param key the cluster key that has sealed it
     */
    public record Opened(StoreRecord record, ClusterKey key) {}

    /**
     * Reads and writes the object of one cluster.
     *
     * @param location for messages
     */
    public StoreFormat(String location, ClusterKeys keys) {
        this.location = location;
        this.keys = keys;
    }

    /** Compresses and encrypts a record. The result is different each time, even for the same record. */
    public ByteBuffer seal(StoreRecord record, ClusterKey key) {
        var envelope = Envelope.seal(key, HEADER, compressed(record));
        return ByteBuffer.allocate(HEADER.length + envelope.length)
                .put(HEADER)
                .put(envelope)
                .flip()
                .asReadOnlyBuffer();
    }

    /**
     * Reads what a node of this cluster has written.
     *
     * @throws StoreException when it is anything else
     */
    public Opened open(ByteBuffer content) throws StoreException {
        var bytes = new byte[content.remaining()];
        content.duplicate().get(bytes);
        checkHeader(bytes);
        return switch (Envelope.open(keys, HEADER, Arrays.copyOfRange(bytes, HEADER.length, bytes.length))) {
            case Envelope.Opened.Genuine genuine ->
                new Opened(record(genuine.content().array()), genuine.key());
            case Envelope.Opened.OtherKey _ ->
                throw refused(
                        Message.of("it was written with a cluster key that this node does not have"),
                        Message.of(
                                "give all nodes the same key file; if the object belongs to another cluster,"
                                        + " configure another one for this cluster; if the key is gone for good and both nodes run: ark cluster store renew"));
            case Envelope.Opened.Damaged _ -> throw damaged();
        };
    }

    /** The {@link Envelope#keyNumber} of what a node has written in the present format, even if it cannot be opened. */
    static OptionalLong keyNumber(ByteBuffer content) {
        return content.remaining() >= HEADER.length + Long.BYTES
                        && content.slice(content.position(), HEADER.length).equals(ByteBuffer.wrap(HEADER))
                ? OptionalLong.of(content.getLong(content.position() + HEADER.length))
                : OptionalLong.empty();
    }

    private void checkHeader(byte[] bytes) throws StoreException {
        var start = new String(bytes, 0, Math.min(bytes.length, LONGEST_HEADER), StandardCharsets.ISO_8859_1);
        var header = ANY_HEADER.matcher(start);
        if (!header.lookingAt()) {
            throw refused(
                    Message.of("it was not written by Generic ARK"),
                    Message.of("configure an object that nothing else uses, or remove this one"));
        }
        var version = Objects.requireNonNull(header.group(1));
        if (Integer.parseInt(version) != VERSION) {
            throw refused(
                    Message.of("its format ark.store/{} is not ark.store/{}, which this node knows", version, VERSION),
                    Message.of("install the version of Generic ARK that the other node has"));
        }
    }

    private StoreException damaged() {
        return refused(
                Message.of("its content has changed since a node wrote it"),
                Message.of("put its newest version back, or, while both nodes run: ark cluster store renew"));
    }

    private StoreException refused(Message why, Message next) {
        return StoreException.unavailable(
                Diagnostic.error(Message.of("the shared object {} cannot be used", location), why, next));
    }

    @SuppressWarnings("EnumOrdinal") // StoreFormatTest pins the numbers
    private static byte[] compressed(StoreRecord record) {
        var bytes = new ByteArrayOutputStream();
        try (var out = new DataOutputStream(new GZIPOutputStream(bytes))) {
            out.writeLong(record.store().getMostSignificantBits());
            out.writeLong(record.store().getLeastSignificantBits());
            out.writeLong(record.writes());
            var holder = record.vote().of();
            out.writeUTF(holder == null ? NOBODY : holder.value());
            out.writeLong(record.vote().number());
            out.writeBoolean(record.vote().fromRest());
            out.writeLong(record.vote().votersVersion());
            VoterStateFormat.write(record.raft(), out);
            out.writeByte(CONTINUED);
            out.writeLong(record.vote().incarnation());
            LineageFormat.write(record.lineage(), out);
            var offer = record.vote().offer();
            if (offer != null) {
                out.writeByte(offer.cause().ordinal());
                out.writeByte(offer.stage().ordinal());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("writing to memory does not fail", e);
        }
        return bytes.toByteArray();
    }

    private StoreRecord record(byte[] compressed) throws StoreException {
        try (var in = new DataInputStream(new GZIPInputStream(new ByteArrayInputStream(compressed)))) {
            var store = new UUID(in.readLong(), in.readLong());
            var writes = in.readLong();
            var holder = in.readUTF();
            var number = in.readLong();
            var fromRest = in.readBoolean();
            var votersVersion = in.readLong();
            VoterState raft = VoterStateFormat.read(in);
            var isContinued = in.read() == CONTINUED;
            var incarnation = isContinued ? in.readLong() : 0;
            var lineage = isContinued ? LineageFormat.read(in) : Lineage.NONE;
            var vote = new StoreVote(
                    holder.equals(NOBODY) ? null : new NodeId(holder),
                    number,
                    fromRest,
                    votersVersion,
                    incarnation,
                    offer(in));
            return new StoreRecord(store, writes, vote, raft, lineage);
        } catch (IOException | IllegalArgumentException e) {
            throw damaged();
        }
    }

    /** Null at the end of the record, and for an offer that only a later version knows. */
    private static @Nullable VoteOffer offer(DataInputStream in) throws IOException {
        var causes = VoteOffer.Cause.values();
        var stages = VoteOffer.Stage.values();
        var cause = in.read();
        var stage = in.read();
        return stage < 0 || cause >= causes.length || stage >= stages.length
                ? null
                : new VoteOffer(causes[cause], stages[stage]);
    }
}
