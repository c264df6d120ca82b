package io.genericark.authoring;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitDescriptor;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.KitInfo;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class KitPageTest {

    @Test
    void theActionsThatADaemonLeavesToArkAreNotCalledItsOwn() {
        var kit = new KitInfo(
                new KitDescriptor("web", "1", "", List.of(), ActionTimeouts.DEFAULT),
                new TreeSet<>(List.of(Ability.DAEMON, Ability.QUICK_CHECK)),
                "web.js",
                "",
                List.of(),
                "",
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                List.of(KitAction.REMOVE, KitAction.RECOVER));

        assertThat(KitPage.of(kit))
                .contains(
                        "Its type is `daemon`",
                        "| `remove` | 60 s | left to ark",
                        "| `quickCheck` | 10 s | " + KitAction.QUICK_CHECK.summary(),
                        "| `recover` | 120 s | left to ark");
    }

    @Test
    void aPageHasAllThatAKitSaysOfItself() {
        var kit = new KitInfo(
                new KitDescriptor(
                        "web",
                        "1.2",
                        "a web server",
                        List.of(
                                ParameterSpec.optional("port", ParameterType.INTEGER, "80", "TCP port")
                                        .within(1, 65535),
                                ParameterSpec.optional("wait", ParameterType.DURATION, "5s", "how long | how")
                                        .within(100, Long.MAX_VALUE),
                                ParameterSpec.required("mode", ParameterType.TEXT, "how it runs")
                                        .oneOf("fast", "safe")),
                        new ActionTimeouts(
                                Duration.ofSeconds(30),
                                Duration.ofSeconds(10),
                                Duration.ofMillis(1500),
                                Duration.ofSeconds(30))),
                new TreeSet<>(List.of(Ability.QUICK_CHECK, Ability.TRACE)),
                "/opt/ark/scripts/web.js",
                "0123",
                List.of("exec", "network"),
                "");

        assertThat(KitPage.of(kit)).isEqualTo("""
                # web

                A web server.

                Version 1.2, from `web.js`.

                ## Parameters

                | name | type | default | accepts | |
                |---|---|---|---|---|
                | `port` | integer | `80` | 1 to 65535 | TCP port |
                | `wait` | duration | `5s` | at least 100 ms | how long \\| how |
                | `mode` | text | **required** | `fast`, `safe` | how it runs |

                ## Actions

                | action | timeout | |
                |---|---|---|
                | `restore` | 30 s | puts the resource in service |
                | `remove` | 10 s | takes the resource out of service |
                | `quickCheck` | 1500 ms | checks that it is in service |
                | `recover` | 30 s | left to ark, which stops the service and starts it again |

                Needs from the runtime: exec, network.

                It also supports: tracing the path to the VIP (`ark vip verify --hops`).

                ## Use

                ```
                ark kit test web --param mode=...
                ark resource create TAG --kit web --param mode=...
                ```
                """);
    }
}
