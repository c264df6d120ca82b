package io.genericark.config;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HostPortTest {
    @Test
    void anIpv6AddressWithoutAPortMayBeInBrackets() {
        var expected = new HostPort("fd00:70::2", 7401);
        assertThat(HostPort.parse("[fd00:70::2]", 7401)).isEqualTo(expected).hasToString("[fd00:70::2]:7401");
        assertThat(HostPort.parse("fd00:70::2", 7401)).isEqualTo(expected);
        assertThat(HostPort.parse("[fd00:70::2]:7401", 9)).isEqualTo(expected);
    }
}
