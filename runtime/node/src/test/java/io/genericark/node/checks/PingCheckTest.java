package io.genericark.node.checks;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.genericark.api.NodeCheck.Verdict;
import io.genericark.config.PingHost;
import io.genericark.process.linux.IcmpEcho.Result;
import io.genericark.process.linux.IcmpEcho.Target;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PingCheckTest implements PingCheck.Network {
    private static final Map<String, Result> HOSTS = Map.of(
            "10.0.0.1", Result.ANSWERED,
            "10.0.0.2", Result.SILENT,
            "10.0.0.3", Result.NO_ROUTE,
            "10.0.0.4", Result.NO_PRIVILEGE,
            "10.0.0.5", Result.FORBIDDEN,
            "fe80:0:0:0:0:0:0:1", Result.NO_SUCH_INTERFACE);

    private final Semaphore resolver = new Semaphore(0);
    private final AtomicInteger hungLookups = new AtomicInteger();
    private boolean wasEnough;

    @Override
    public InetAddress[] lookUp(String name) throws UnknownHostException {
        if (name.equals("hung")) {
            hungLookups.incrementAndGet();
            resolver.acquireUninterruptibly();
        }
        if (!name.equals("routers")) {
            throw new UnknownHostException(name);
        }
        return new InetAddress[] {InetAddress.ofLiteral("10.0.0.2"), InetAddress.ofLiteral("10.0.0.1")};
    }

    @Override
    public Map<Target, Result> ask(Set<Target> targets, Predicate<Map<Target, Result>> isEnough) {
        var results = targets.stream()
                .collect(Collectors.toMap(
                        target -> target,
                        target -> Objects.requireNonNull(
                                HOSTS.get(target.address().getHostAddress()))));
        wasEnough = isEnough.test(results);
        return results;
    }

    private PingCheck check(String entries) {
        return new PingCheck(
                Stream.of(entries.split(",", -1))
                        .map(entry -> Stream.of(entry.strip().split(" ", -1))
                                .map(word -> PingHost.parse(word).orElseThrow())
                                .toList())
                        .toList(),
                this);
    }

    @Test
    void oneAnswerInEachEntryIsEnoughAndEndsTheWait() throws Exception {
        assertThat(check("10.0.0.2 10.0.0.1, 10.0.0.4 misspelled 10.0.0.1").run())
                .isEqualTo(Verdict.healthy());
        assertThat(wasEnough).isTrue();
    }

    @Test
    void oneAddressOfANameIsEnough() throws Exception {
        var check = check("routers");
        await().atMost(Duration.ofMinutes(1))
                .ignoreException(NoVerdictException.class)
                .until(() -> check.run().equals(Verdict.healthy()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.1, 10.0.0.2   | no ping reply from 10.0.0.2
            10.0.0.3 10.0.0.2    | no ping reply from 10.0.0.3 10.0.0.2
            10.0.0.3             | this node has no route to 10.0.0.3
            misspelled, 10.0.0.2 | no ping reply from 10.0.0.2
            """)
    void anEntryWithoutAnAnswerMakesTheNodeSick(String entries, String reason) throws Exception {
        assertThat(check(entries).run()).isEqualTo(Verdict.sick(reason));
        assertThat(wasEnough).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.0.0.2 misspelled | the host name misspelled cannot be resolved | check the resolver
            10.0.0.1, 10.0.0.4  | this node has no right to send a ping       | CAP_NET_RAW
            10.0.0.2 10.0.0.5   | this machine forbids a ping to 10.0.0.5     | firewall
            fe80::1%eht0        | this machine has no interface eht0          | ark.health.ping
            """)
    void aHostThatCouldNotBeAskedGivesNoVerdict(String entries, String why, String next) {
        assertThatThrownBy(check(entries)::run)
                .hasMessage(why)
                .isInstanceOfSatisfying(
                        NoVerdictException.class, e -> assertThat(e.next()).contains(next));
    }

    @Test
    void aResolverThatHangsHidesNoDeadGatewayAndGetsOneThread() throws Exception {
        var check = check("hung, 10.0.0.2");
        try {
            assertThat(check.run()).isEqualTo(Verdict.sick("no ping reply from 10.0.0.2"));
            assertThat(check.run()).isEqualTo(Verdict.sick("no ping reply from 10.0.0.2"));
            assertThat(hungLookups).hasValueLessThan(2);
        } finally {
            resolver.release(2);
        }
    }
}
