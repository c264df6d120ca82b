package io.genericark.process.linux;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.genericark.process.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.Predicate;

/**
 * Sends ICMP echo requests over IPv4 and IPv6. The JDK cannot: without privileges, it silently tries TCP instead. Needs a group within
 * {@code net.ipv4.ping_group_range}, or {@code CAP_NET_RAW}. Sources: RFC 792; RFC 4443, section 4; icmp(7), raw(7) and ipv6(7).
 */
public final class IcmpEcho {
    private static final int AF_INET = 2;
    private static final int AF_INET6 = 10;
    private static final int SOCK_DGRAM = 2;
    private static final int SOCK_RAW = 3;
    private static final int NONBLOCK_AND_CLOEXEC = 0x800 | 0x80000;
    private static final int IPPROTO_ICMP = 1;
    private static final int IPPROTO_ICMPV6 = 58;
    private static final short POLLIN = 1;
    private static final int POLLFD_BYTES = 8;
    private static final int EVENTS = 4;
    private static final int SOCKADDR_IN6_BYTES = 28;
    private static final int SIN_ADDR_AT = 4;
    private static final int SIN6_ADDR_AT = 8;
    private static final int SIN6_SCOPE_ID_AT = 24;

    private static final int EPERM = 1;
    private static final int EINTR = 4;
    private static final int EAGAIN = 11;
    private static final int EACCES = 13;
    private static final int EINVAL = 22; // a blackhole route
    private static final int EAFNOSUPPORT = 97;
    private static final int EADDRNOTAVAIL = 99;
    private static final int ENETDOWN = 100;
    private static final int ENETUNREACH = 101;
    private static final int ENOBUFS = 105;
    private static final int EHOSTDOWN = 112;
    private static final int EHOSTUNREACH = 113;

    private static final int HEADER_BYTES = 8;
    private static final int TOKEN_BYTES = 16;
    private static final int LONGEST_REPLY = 128;

    /** A raw socket also gets the host's other ICMP messages, and a flood of them must not keep a run from ending. */
    private static final int MOST_READS = 256;

    private static final MethodHandle SOCKET = function("socket", JAVA_INT, JAVA_INT, JAVA_INT, JAVA_INT);
    private static final MethodHandle CONNECT = function("connect", JAVA_INT, JAVA_INT, ADDRESS, JAVA_INT);
    private static final MethodHandle WRITE = function("write", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle READ = function("read", JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);
    private static final MethodHandle POLL = function("poll", JAVA_INT, ADDRESS, JAVA_LONG, JAVA_INT);
    private static final MethodHandle CLOSE = function("close", JAVA_INT, JAVA_INT);
    private static final MethodHandle IF_NAMETOINDEX = function("if_nametoindex", JAVA_INT, ADDRESS);

    /** @param zone the name of the interface of a link-local address; otherwise empty */
    public record Target(InetAddress address, String zone) {}

    /** What has become of the requests to one target. */
    public enum Result {
        ANSWERED,
        SILENT,
        NO_ROUTE,
        NO_SUCH_INTERFACE,
        /** This process may open neither kind of socket. */
        NO_PRIVILEGE,
        /** A rule of this machine forbids the packet, or the address is a broadcast address. */
        FORBIDDEN,
        /** Any other error of this machine, such as too many open files. */
        FAILED
    }

    private final Arena arena;
    private final MemorySegment state;
    private final MemorySegment received;
    private final Map<Target, Probe> probes = new LinkedHashMap<>();

    private IcmpEcho(Arena arena) {
        this.arena = arena;
        state = arena.allocate(Libc.CALL_STATE);
        received = arena.allocate(LONGEST_REPLY);
    }

    /**
     * Asks all targets at once, and again those that have not answered. A late reply counts. Thread-safe; blocks for {@code requests}
     * times {@code pause} at most.
     *
     * @param isEnough ends the wait early
     */
    public static Map<Target, Result> ask(
            Set<Target> targets, int requests, Duration pause, Predicate<Map<Target, Result>> isEnough) {
        try (var arena = Arena.ofConfined()) {
            var echo = new IcmpEcho(arena);
            targets.forEach(target -> echo.probes.put(target, echo.new Probe(target)));
            try {
                for (var sequence = 1; sequence <= requests && !isEnough.test(echo.results()); sequence++) {
                    echo.round(sequence, pause, isEnough);
                }
                return echo.results();
            } finally {
                echo.probes.values().forEach(Probe::close);
            }
        }
    }

    private Map<Target, Result> results() {
        var results = new LinkedHashMap<Target, Result>();
        probes.forEach((target, probe) -> results.put(target, probe.result));
        return results;
    }

    /** Reads once more after the time is over, so that a pause of this process loses no reply. */
    private void round(int sequence, Duration pause, Predicate<Map<Target, Result>> isEnough) {
        var open = probes.values().stream()
                .filter(probe -> probe.result != Result.ANSWERED)
                .toList();
        open.forEach(probe -> probe.send(sequence));
        var deadline = System.nanoTime() + pause.toNanos();
        var descriptors = arena.allocate((long) POLLFD_BYTES * open.size(), Integer.BYTES);
        long leftMillis;
        do {
            leftMillis = Math.max(0, Math.ceilDiv(deadline - System.nanoTime(), 1_000_000));
            await(open, descriptors, (int) leftMillis);
            open.forEach(Probe::receive);
        } while (leftMillis > 0 && !isEnough.test(results()));
    }

    /** {@code poll} skips the negative descriptor of a probe that is closed. */
    private void await(List<Probe> open, MemorySegment descriptors, int millis) {
        for (var i = 0; i < open.size(); i++) {
            descriptors.set(JAVA_INT, (long) POLLFD_BYTES * i, open.get(i).socket);
            descriptors.set(JAVA_SHORT, (long) POLLFD_BYTES * i + EVENTS, POLLIN);
        }
        if (call(POLL, state, descriptors, (long) open.size(), millis) < 0 && errno() != EINTR) {
            throw new IllegalStateException("poll: errno " + errno());
        }
    }

    /** One target, with a socket that is connected to it, and so gets no packets from other hosts. */
    private final class Probe {
        private final Target target;
        private final boolean isV4;
        private final byte[] token = new byte[TOKEN_BYTES];
        private int socket = -1;
        private boolean isRaw;
        private Result result = Result.SILENT;

        Probe(Target target) {
            this.target = target;
            isV4 = target.address() instanceof Inet4Address;
            ThreadLocalRandom.current().nextBytes(token);
        }

        void send(int sequence) {
            if (socket >= 0 || connect()) {
                var request = arena.allocateFrom(JAVA_BYTE, request(sequence));
                result = call(WRITE, state, socket, request, request.byteSize()) < 0 ? failure() : Result.SILENT;
            }
        }

        private boolean connect() {
            var zone = target.zone().isEmpty() ? 0 : call(IF_NAMETOINDEX, state, arena.allocateFrom(target.zone()));
            if (zone == 0 && !target.zone().isEmpty()) {
                result = Result.NO_SUCH_INTERFACE;
                return false;
            }
            if (!open(SOCK_DGRAM) && !open(SOCK_RAW)) {
                result = errno() == EPERM || errno() == EACCES ? Result.NO_PRIVILEGE : failure();
                return false;
            }
            if (call(CONNECT, state, socket, address((int) zone), SOCKADDR_IN6_BYTES) < 0) {
                result = failure();
                close();
            }
            return socket >= 0;
        }

        private boolean open(int type) {
            isRaw = type == SOCK_RAW;
            socket = (int)
                    call(SOCKET, state, family(), type | NONBLOCK_AND_CLOEXEC, isV4 ? IPPROTO_ICMP : IPPROTO_ICMPV6);
            return socket >= 0;
        }

        private int family() {
            return isV4 ? AF_INET : AF_INET6;
        }

        /** A {@code sockaddr_in6}, or a {@code sockaddr_in} of the same length. */
        private MemorySegment address(int zone) {
            var address = ByteBuffer.allocate(SOCKADDR_IN6_BYTES)
                    .order(ByteOrder.nativeOrder())
                    .putShort((short) family())
                    .put(isV4 ? SIN_ADDR_AT : SIN6_ADDR_AT, target.address().getAddress())
                    .putInt(SIN6_SCOPE_ID_AT, zone);
            return arena.allocateFrom(JAVA_BYTE, address.array());
        }

        /** The kernel replaces the checksum except on a raw socket of IPv4, and the identifier except on a raw socket. */
        private byte[] request(int sequence) {
            var request = ByteBuffer.allocate(HEADER_BYTES + TOKEN_BYTES)
                    .put((byte) (isV4 ? 8 : 128))
                    .put(4, token, 0, Short.BYTES)
                    .putShort(6, (short) sequence)
                    .put(HEADER_BYTES, token);
            var sum = 0;
            for (var at = 0; at < request.capacity(); at += Short.BYTES) {
                sum += request.getChar(at);
                sum = (sum & 0xffff) + (sum >>> Short.SIZE);
            }
            return request.putShort(2, (short) ~sum).array();
        }

        /** An error of the read is a router's complaint about a request, which stays unanswered. */
        void receive() {
            for (var i = 0; i < MOST_READS && socket >= 0; i++) {
                var length = call(READ, state, socket, received, received.byteSize());
                if (length <= 0) {
                    return;
                }
                if (isReply(received.asSlice(0, length).toArray(JAVA_BYTE))) {
                    result = Result.ANSWERED;
                    close();
                }
            }
        }

        private boolean isReply(byte[] packet) {
            var at = isRaw && isV4 ? (packet[0] & 0xf) * Integer.BYTES : 0; // only there the IP header comes first
            return packet.length == at + HEADER_BYTES + TOKEN_BYTES
                    && packet[at] == (byte) (isV4 ? 0 : 129)
                    && Arrays.equals(packet, at + HEADER_BYTES, packet.length, token, 0, TOKEN_BYTES);
        }

        void close() {
            if (socket >= 0) {
                var _ = call(CLOSE, state, socket);
                socket = -1;
            }
        }
    }

    private Result failure() {
        return switch (errno()) {
            case EAGAIN, ENOBUFS -> Result.SILENT;
            case EINVAL, EAFNOSUPPORT, EADDRNOTAVAIL, ENETDOWN, ENETUNREACH, EHOSTDOWN, EHOSTUNREACH -> Result.NO_ROUTE;
            case EPERM, EACCES -> Result.FORBIDDEN;
            default -> Result.FAILED;
        };
    }

    private int errno() {
        return Libc.errno(state);
    }

    private static long call(MethodHandle function, Object... arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).longValue();
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call the C library", e);
        }
    }

    private static MethodHandle function(String name, MemoryLayout result, MemoryLayout... arguments) {
        return Libc.function(name, FunctionDescriptor.of(result, arguments));
    }
}
