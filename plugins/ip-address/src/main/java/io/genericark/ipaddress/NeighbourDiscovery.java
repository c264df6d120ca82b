package io.genericark.ipaddress;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Does for IPv6 what {@code arping} does for IPv4, on a raw socket, because no program of a usual installation can. The kernel's own
 * detection names no holder, and it announces only an address that no other host has. For one thread of 64-bit Linux; needs
 * {@code CAP_NET_RAW}. Sources: RFC 4861, sections 4.3, 4.4 and 7.2; ipv6(7).
 */
final class NeighbourDiscovery implements AutoCloseable {

    private static final byte SOLICITATION = (byte) 135;
    private static final byte ADVERTISEMENT = (byte) 136;
    private static final byte OVERRIDE = 0x20;
    private static final byte SOURCE_HARDWARE = 1;
    private static final byte TARGET_HARDWARE = 2;
    private static final int TARGET_AT = 8;
    private static final int OPTIONS_AT = 24;
    private static final int OPTION_UNIT = 8;
    private static final int HARDWARE_BYTES = 6;
    private static final int LONGEST_MESSAGE = 1280;

    /** The hop limit of each message. Receivers drop one with a lower limit, because it has passed a router. */
    private static final int HOPS = 255;

    private static final short AF_INET6 = 10;
    private static final int SOCK_RAW = 3;
    private static final int SOCK_CLOEXEC = 0x80000;
    private static final int SOL_SOCKET = 1;
    private static final int SO_RCVTIMEO = 20;
    private static final int SO_BINDTODEVICE = 25;
    private static final int IPPROTO_IPV6 = 41;
    private static final int IPPROTO_ICMPV6 = 58;
    private static final int IPV6_MULTICAST_HOPS = 18;
    private static final int IPV6_MULTICAST_LOOP = 19;
    private static final int SOCKADDR_IN6_BYTES = 28;
    private static final int SIN6_ADDR_AT = 8;
    private static final int EINTR = 4;
    private static final int EAGAIN = 11;

    private static final Duration ANSWER_TIME = Duration.ofSeconds(1);

    /** An interrupt is noticed after at most this time. */
    private static final long RECEIVE_MICROS = 50_000;

    private static final HexFormat HARDWARE = HexFormat.ofDelimiter(":");
    private static final MemoryLayout CALL_STATE = Linker.Option.captureStateLayout();
    private static final long ERRNO_AT = CALL_STATE.byteOffset(MemoryLayout.PathElement.groupElement("errno"));
    private static final MethodHandle SOCKET = function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle SETSOCKOPT =
            function("setsockopt", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle SENDTO =
            function("sendto", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle RECV = function("recv", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle CLOSE = function("close", JAVA_INT, JAVA_INT);

    private final Arena arena = Arena.ofConfined();
    private final MemorySegment state = arena.allocate(CALL_STATE);
    private final ObservedLinks.Link link;
    private int socket = -1;

    private NeighbourDiscovery(ObservedLinks.Link link) {
        this.link = link;
    }

    /** The hardware address of another host with this address. Asks once, and waits a second. */
    static Optional<String> holder(ObservedLinks.Link link, Ip ip) throws IOException {
        byte[] solicitedNode = InetAddress.ofLiteral("ff02::1:ff00:0").getAddress();
        System.arraycopy(ip.value().getAddress(), 13, solicitedNode, 13, 3);
        try (var discovery = new NeighbourDiscovery(link)) {
            discovery.open();
            discovery.send(solicitedNode, discovery.message(SOLICITATION, (byte) 0, ip, SOURCE_HARDWARE));
            return discovery.awaitAdvertisement(ip);
        }
    }

    /** Tells all neighbours once that this interface has the address. */
    static void announce(ObservedLinks.Link link, Ip ip) throws IOException {
        try (var discovery = new NeighbourDiscovery(link)) {
            discovery.open();
            discovery.send(
                    InetAddress.ofLiteral("ff02::1").getAddress(),
                    discovery.message(ADVERTISEMENT, OVERRIDE, ip, TARGET_HARDWARE));
        }
    }

    /** The hardware address in a message, if that is an advertisement of this address. */
    static Optional<String> advertised(byte[] message, Ip ip) {
        byte[] target = ip.value().getAddress();
        if (message.length < OPTIONS_AT
                || message[0] != ADVERTISEMENT
                || !Arrays.equals(message, TARGET_AT, OPTIONS_AT, target, 0, target.length)) {
            return Optional.empty();
        }
        for (int at = OPTIONS_AT;
                at + OPTION_UNIT <= message.length && message[at + 1] != 0;
                at += Byte.toUnsignedInt(message[at + 1]) * OPTION_UNIT) {
            if (message[at] == TARGET_HARDWARE) {
                return Optional.of(HARDWARE.formatHex(message, at + 2, at + 2 + HARDWARE_BYTES));
            }
        }
        return Optional.empty();
    }

    /** Builds a neighbour discovery message. The kernel fills in the checksum. */
    private byte[] message(byte type, byte flags, Ip target, byte option) throws IOException {
        if (!link.hardware().matches("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}")) {
            throw new IOException(link.name() + " has no Ethernet address");
        }
        return ByteBuffer.allocate(OPTIONS_AT + OPTION_UNIT)
                .put(new byte[] {type, 0, 0, 0, flags, 0, 0, 0})
                .put(target.value().getAddress())
                .put(new byte[] {option, 1})
                .put(HARDWARE.parseHex(link.hardware()))
                .array();
    }

    private void open() throws IOException {
        socket = (int) checked("socket", call(SOCKET, (int) AF_INET6, SOCK_RAW | SOCK_CLOEXEC, IPPROTO_ICMPV6));
        set(SOL_SOCKET, SO_BINDTODEVICE, arena.allocateFrom(link.name()));
        set(SOL_SOCKET, SO_RCVTIMEO, arena.allocateFrom(JAVA_LONG, 0L, RECEIVE_MICROS));
        set(IPPROTO_IPV6, IPV6_MULTICAST_HOPS, arena.allocateFrom(JAVA_INT, HOPS));
        set(IPPROTO_IPV6, IPV6_MULTICAST_LOOP, arena.allocateFrom(JAVA_INT, 0)); // or this node would answer itself
    }

    private void set(int level, int option, MemorySegment value) throws IOException {
        checked("setsockopt", call(SETSOCKOPT, socket, level, option, value, (int) value.byteSize()));
    }

    private void send(byte[] group, byte[] message) throws IOException {
        byte[] address = ByteBuffer.allocate(SOCKADDR_IN6_BYTES)
                .order(ByteOrder.nativeOrder())
                .putShort(AF_INET6)
                .put(SIN6_ADDR_AT, group)
                .array();
        MemorySegment to = arena.allocateFrom(JAVA_BYTE, address);
        MemorySegment bytes = arena.allocateFrom(JAVA_BYTE, message);
        checked("sendto", call(SENDTO, socket, bytes, bytes.byteSize(), 0, to, address.length));
    }

    private Optional<String> awaitAdvertisement(Ip ip) throws IOException {
        MemorySegment buffer = arena.allocate(LONGEST_MESSAGE);
        long began = System.nanoTime();
        Optional<String> holder = Optional.empty();
        do {
            if (Thread.currentThread().isInterrupted()) {
                throw new InterruptedIOException("it was cancelled");
            }
            long length = call(RECV, socket, buffer, buffer.byteSize(), 0);
            if (length >= 0 || (errno() != EAGAIN && errno() != EINTR)) {
                holder = advertised(buffer.asSlice(0, checked("recv", length)).toArray(JAVA_BYTE), ip);
            }
        } while (holder.isEmpty() && System.nanoTime() - began < ANSWER_TIME.toNanos());
        return holder;
    }

    private long checked(String function, long result) throws IOException {
        if (result < 0) {
            throw new IOException(function + " failed with errno " + errno());
        }
        return result;
    }

    private int errno() {
        return state.get(JAVA_INT, ERRNO_AT);
    }

    private long call(MethodHandle function, Object... arguments) {
        try {
            List<Object> all =
                    Stream.concat(Stream.of(state), Stream.of(arguments)).toList();
            return ((Number) function.invokeWithArguments(all)).longValue();
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the C library", e);
        }
    }

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(result, arguments),
                Linker.Option.captureCallState("errno"));
    }

    @Override
    public void close() {
        if (socket >= 0) {
            call(CLOSE, socket);
        }
        arena.close();
    }
}
