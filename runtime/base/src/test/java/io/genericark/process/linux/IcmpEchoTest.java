package io.genericark.process.linux;

import static io.genericark.testing.Prerequisites.requireProgram;
import static io.genericark.testing.Prerequisites.requireRoot;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.process.CommandRun;
import io.genericark.process.linux.IcmpEcho.Target;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real packets, in a network namespace that ends with its process. */
@Tag("ci")
class IcmpEchoTest {
    private static final String WITHOUT_RAW_SOCKETS = "setpriv --bounding-set -net_raw --inh-caps -net_raw";

    /** {@code dead} has no carrier. Of the requests to 127.0.0.2, only the third gets through. */
    private static final String NETWORK = """
            ip link set lo up
            ip addr add fe80::1/64 dev lo nodad
            ip link add dead type veth peer name unplugged
            ip addr add 10.1.0.2/24 brd + dev dead
            ip link set dead up
            ip route add blackhole 10.2.0.0/24
            nft 'add table ip t
              add chain ip t in { type filter hook input priority 0; }
              add chain ip t out { type filter hook output priority 0; }
              add rule ip t in ip daddr 127.0.0.2 icmp type echo-request icmp sequence < 3 drop
              add rule ip t in ip daddr 127.0.0.3 icmp type echo-request drop
              add rule ip t out ip daddr 127.0.0.4 drop'
            """;

    /** Prints the result for each argument. */
    public static void main(String[] words) {
        var targets = new LinkedHashMap<String, Target>();
        for (var word : words) {
            var parts = word.split("%", 2);
            targets.put(word, new Target(InetAddress.ofLiteral(parts[0]), parts.length == 2 ? parts[1] : ""));
        }
        var results = IcmpEcho.ask(Set.copyOf(targets.values()), 3, Duration.ofMillis(500), _ -> false);
        targets.forEach((word, target) -> System.out.println(word + " " + results.get(target)));
    }

    private static void assertResults(String launch, String... expected) throws Exception {
        requireRoot();
        requireProgram("ip", "iproute2");
        requireProgram("nft", "nftables");
        var command = new ArrayList<>(List.of("unshare", "--net", "sh", "-ec", NETWORK + launch + " \"$@\"", "sh"));
        command.addAll(List.of(
                Path.of(Objects.requireNonNull(System.getProperty("java.home")), "bin", "java")
                        .toString(),
                "--enable-native-access=ALL-UNNAMED",
                "-cp",
                Objects.requireNonNull(System.getProperty("java.class.path")),
                IcmpEchoTest.class.getName()));
        for (var line : expected) {
            command.add(line.substring(0, line.indexOf(' ')));
        }

        var run = CommandRun.of(command, Duration.ofMinutes(2));
        assertThat(run.out().lines()).as(run.err()).containsExactly(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec", "echo 0 0 >/proc/sys/net/ipv4/ping_group_range; exec " + WITHOUT_RAW_SOCKETS})
    void bothKindsOfSocketTellAnAnswerFromSilenceAndFromAnError(String launch) throws Exception {
        assertResults(
                launch,
                "127.0.0.1 ANSWERED",
                "::1 ANSWERED",
                "fe80::1%lo ANSWERED",
                "127.0.0.2 ANSWERED",
                "127.0.0.3 SILENT",
                "10.1.0.1 SILENT",
                "10.2.0.1 NO_ROUTE",
                "10.3.0.1 NO_ROUTE",
                "2001:db8::1 NO_ROUTE",
                "fe80::2%unplugged NO_ROUTE",
                "fe80::1%misspelled NO_SUCH_INTERFACE",
                "127.0.0.4 FORBIDDEN",
                "10.1.0.255 FORBIDDEN");
    }

    @Test
    void withoutPrivilegesItSaysSoAndTriesNothingElse() throws Exception {
        assertResults("exec " + WITHOUT_RAW_SOCKETS, "127.0.0.1 NO_PRIVILEGE", "::1 NO_PRIVILEGE");
    }
}
