package io.genericark.store.voter;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.com.google.protobuf.UnsafeByteOperations;
import org.jspecify.annotations.Nullable;

/** Writes and reads a {@link VoterState}. The format has no version of its own: that is the business of the file or object around it. */
public final class VoterStateFormat {
    private static final String NOBODY = "";

    private VoterStateFormat() {}

    public static void write(VoterState state, DataOutputStream out) throws IOException {
        PeerId votedFor = state.votedFor();
        out.writeLong(state.term());
        out.writeUTF(votedFor == null ? NOBODY : votedFor.value());
        out.writeLong(state.snapshot().last().getTerm());
        out.writeLong(state.snapshot().last().getIndex());
        LogEntryProto voters = state.snapshot().voters();
        write(voters == null ? ByteString.EMPTY : voters.toByteString(), out);
        write(state.snapshot().state(), out);
        out.writeInt(state.entries().size());
        for (LogEntryProto entry : state.entries()) {
            write(entry.toByteString(), out);
        }
    }

    /**
     * Reads what {@link #write} has written.
     *
     * @throws IOException when it is not that
     */
    public static VoterState read(DataInputStream in) throws IOException {
        long term = in.readLong();
        String votedFor = in.readUTF();
        TermIndex last = TermIndex.valueOf(in.readLong(), in.readLong());
        ByteString voters = bytes(in);
        VoterState.Snapshot snapshot = new VoterState.Snapshot(last, entryOrNull(voters), bytes(in));
        int count = in.readInt();
        List<LogEntryProto> entries = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            entries.add(LogEntryProto.parseFrom(bytes(in)));
        }
        return new VoterState(term, votedFor.equals(NOBODY) ? null : new PeerId(votedFor), snapshot, entries);
    }

    private static @Nullable LogEntryProto entryOrNull(ByteString bytes) throws IOException {
        return bytes.isEmpty() ? null : LogEntryProto.parseFrom(bytes);
    }

    private static void write(ByteString bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.size());
        bytes.newInput().transferTo(out); // writeTo makes a copy
    }

    private static ByteString bytes(DataInputStream in) throws IOException {
        int length = in.readInt();
        byte[] bytes = in.readNBytes(length);
        if (bytes.length < length) {
            throw new EOFException("it ends after " + bytes.length + " of " + length + " bytes");
        }
        return UnsafeByteOperations.unsafeWrap(bytes);
    }
}
