package io.genericark.ipaddress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Ownership;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The other host is node-b, which is lost while its kernel still answers. A third host is a client or a stranger. */
@Tag("long")
class LostHolderTest {

    private static final Duration LONG = Duration.ofMinutes(1);
    private static final String IPV4 = "10.91.0.7/24";
    private static final String IPV6 = "fd91::7/64";
    private static final String WARNING = "node-b is lost, but its kernel still answers for";
    private static final String WRONG_PLACE = "02:00:00:00:00:99";
    private static final Ownership AFTER_FAILOVER = new Ownership(
            Optional.of("node-a"), Optional.of("node-b"), Optional.of(Instant.EPOCH), Ownership.Cause.FAILOVER);

    private TwoHosts hosts;
    private IpAddressKit kit;
    private ContractContext ctx;

    @BeforeAll
    static void need() {
        TwoHosts.need();
    }

    @BeforeEach
    void build() throws KitException {
        hosts = TwoHosts.make();
        kit = new IpAddressKit(hosts.commands());
        ctx = resource(IPV4, "10.91.0.2");
    }

    @AfterEach
    void end() throws KitException {
        try {
            kit.remove(ctx);
        } finally {
            hosts.close();
        }
    }

    @ParameterizedTest
    @CsvSource({
        IPV4 + ", 10.91.0.2, 0",
        IPV4 + ", fd91::2,   0",
        IPV6 + ", 10.91.0.2, 0",
        IPV6 + ", fd91::2,   0",
        IPV4 + ", 10.93.0.2, 0",
        IPV4 + ", 10.93.0.2, 1",
        IPV6 + ", fd93::2,   0",
    })
    void theAddressIsTakenFromTheLostOwnerWhereverItsHeartbeatsWent(String vip, String heartbeats, int arpIgnore)
            throws KitException {
        hosts.addSecondWire();
        hosts.set(hosts.other(), "net/ipv4/conf/all/arp_ignore=" + arpIgnore);
        hosts.onOther("addr", "add", vip, "dev", "eth0");
        ctx = resource(vip, heartbeats).owned(AFTER_FAILOVER);

        restore();

        assertThat(hosts.addresses()).contains("eth0 " + vip);
        assertThat(ctx.warnings())
                .singleElement()
                .asString()
                .contains(WARNING)
                .containsIgnoringCase(hosts.othersHardware());
    }

    @ParameterizedTest
    @ValueSource(strings = {IPV4, IPV6})
    void itIsAnnouncedAndWarnedOfUntilTheLostNodeHasReleasedIt(String vip) throws KitException {
        hosts.addThirdHost("10.91.0.3/24");
        hosts.onOther("addr", "add", vip, "dev", "eth0");
        ctx = resource(vip, "10.91.0.2");

        restore();

        for (int i = 0; i < 3; i++) { // more often than the parameter announce says
            awaitAnnouncement(vip);
        }
        assertThat(check())
                .isInstanceOfSatisfying(
                        Health.Healthy.class,
                        it -> assertThat(it.warning().orElseThrow()).contains(WARNING));

        hosts.onOther("addr", "del", vip, "dev", "eth0");
        awaitAnnouncement(vip);
        await().atMost(LONG).until(() -> check().equals(Health.healthy()));
    }

    @ParameterizedTest
    @ValueSource(strings = {IPV4, IPV6})
    void aLostNodeThatIsFirstSeenByACheckIsADriftWhichRecoverAnswersWithAnnouncements(String vip) throws KitException {
        hosts.addThirdHost("10.91.0.3/24");
        hosts.onNode("addr", "add", vip, "dev", "eth0");
        ctx = resource(vip, "10.91.0.2");
        await().atMost(LONG).until(() -> check().equals(Health.healthy()));
        hosts.onOther("addr", "add", vip, "dev", "eth0");

        await().atMost(LONG).until(() -> check() instanceof Health.Drifted(String why) && why.contains(WARNING));
        hosts.inside(() -> {
            kit.recover(ctx);
            return true;
        });

        assertThat(check()).isInstanceOf(Health.Healthy.class);
        assertThat(ctx.warnings()).singleElement().asString().contains(WARNING);
        awaitAnnouncement(vip);
        awaitAnnouncement(vip);
    }

    @Test
    void theFirstCheckOfANewKitHostAlreadyFindsTheLostNode() throws KitException {
        hosts.onNode("addr", "add", IPV4, "dev", "eth0");
        hosts.onOther("addr", "add", IPV4, "dev", "eth0");

        assertThat(check()).isInstanceOf(Health.Drifted.class);
    }

    @Test
    void aRemoveEndsTheAnnouncements() throws KitException {
        hosts.onOther("addr", "add", IPV4, "dev", "eth0");
        restore();
        assertThat(Thread.getAllStackTraces().keySet()).anyMatch(LostHolderTest::isWatch);

        kit.remove(ctx);

        assertThat(Thread.getAllStackTraces().keySet()).noneMatch(LostHolderTest::isWatch);
    }

    @ParameterizedTest
    @CsvSource({
        IPV4 + ", 10.91.0.2", // the lost owner answers from another hardware address
        IPV6 + ", 10.91.0.2",
        IPV4 + ", 10.93.0.2",
        IPV4 + ", 10.91.0.9", // it is dead
    })
    void aStrangersAddressIsRefusedAlsoInAFailover(String vip, String heartbeats) throws KitException {
        hosts.addSecondWire();
        hosts.addThirdHost(vip);
        ctx = resource(vip, heartbeats).owned(AFTER_FAILOVER);

        assertThat(refusal(vip).next()).isEqualTo("remove it there, or choose another address");
    }

    @ParameterizedTest
    @CsvSource({"10.93.0.2, false", "10.93.0.9, true"})
    void aHolderThatCannotBeIdentifiedIsRefusedWithTheNameOfTheLostNode(String heartbeats, boolean wasOwner)
            throws KitException {
        hosts.addSecondWire();
        hosts.set(hosts.other(), "net/ipv4/conf/all/arp_ignore=1");
        hosts.addThirdHost(IPV4);
        ctx = resource(IPV4, heartbeats).owned(wasOwner ? AFTER_FAILOVER : Ownership.UNKNOWN);

        assertThat(refusal(IPV4).next()).startsWith("if that is the lost node node-b, power it off");
    }

    @Test
    void theOwnAddressOfALostNodeIsNotTaken() throws KitException {
        ctx = resource("10.91.0.2/24", "10.91.0.2");

        assertThat(refusal("10.91.0.2/24").why()).containsIgnoringCase(hosts.othersHardware());
    }

    private ContractContext resource(String vip, String addressOfNodeB) throws KitException {
        return ContractContext.open(kit, "vip", Map.of("ip", vip, "announce", "1"))
                .afterLossOf(Map.of("node-b", List.of(addressOfNodeB)));
    }

    private void restore() throws KitException {
        hosts.inside(() -> {
            kit.restore(ctx);
            return true;
        });
    }

    private Health check() throws KitException {
        return hosts.inside(() -> kit.quickCheck(ctx));
    }

    private KitException refusal(String vip) {
        KitException failure = catchThrowableOfType(KitException.class, this::restore);
        assertThat(failure).isNotNull();
        assertThat(failure.kind()).isEqualTo(Kind.DENIED);
        assertThat(failure.why()).contains("has it already");
        assertThat(hosts.addresses()).doesNotContain("eth0 " + vip);
        return failure;
    }

    private void awaitAnnouncement(String vip) {
        String ip = vip.substring(0, vip.indexOf('/'));
        hosts.onThird("neigh", "replace", ip, "lladdr", WRONG_PLACE, "dev", "third", "nud", "stale");
        await().atMost(LONG).until(() -> hosts.onThird("neigh", "show", ip).contains(hosts.hardware()));
    }

    private static boolean isWatch(Thread thread) {
        return thread.getName().startsWith("ip-watch-");
    }
}
