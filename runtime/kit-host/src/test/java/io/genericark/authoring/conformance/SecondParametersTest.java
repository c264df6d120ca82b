package io.genericark.authoring.conformance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.FreePort;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.authoring.conformance.SecondParameters.Difference;
import io.genericark.kitclient.protocol.Python;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SecondParametersTest {
    private static final Path NONE = Path.of("/nonexistent");
    private static final ParameterSpec PORT = ParameterSpec.optional("port", ParameterType.INTEGER, "");
    private static final ParameterSpec DATA = ParameterSpec.optional("data", ParameterType.TEXT, "");

    private static Subject subject(Map<String, String> first, Map<String, String> second) {
        return new Subject(
                "kit",
                "",
                new TreeMap<>(first),
                new TreeMap<>(second),
                NONE,
                NONE,
                NONE,
                List.of(),
                Optional.empty(),
                Python.AUTO);
    }

    @Test
    void aSecondResourceGetsAFreePortOfItsOwn() throws Exception {
        var first = FreePort.next();

        var second = SecondParameters.of(List.of(PORT), subject(Map.of("port", Integer.toString(first)), Map.of()));

        assertThat(second.difference()).isEqualTo(Difference.PORTS);
        assertThat(Integer.parseInt(String.valueOf(second.values().get("port"))))
                .isGreaterThan(first);
    }

    @Test
    void aSecondResourceIsNotTriedOnTheDataOfTheFirst() throws Exception {
        var data = Map.of("data", "/srv/db");

        assertThatThrownBy(() -> SecondParameters.of(List.of(PORT, DATA), subject(data, Map.of())))
                .isInstanceOf(ContractTest.NotTried.class)
                .hasMessageContaining("would have the same data")
                .hasMessageContaining("--second NAME=VALUE");
        assertThat(SecondParameters.of(List.of(DATA), subject(data, Map.of("data", "/srv/db2"))))
                .isEqualTo(new SecondParameters(Map.of("data", "/srv/db2"), Difference.GIVEN));
    }

    @Test
    void withoutParametersTheTagAloneTellsThemApart() throws Exception {
        assertThat(SecondParameters.of(List.of(DATA), subject(Map.of(), Map.of())))
                .isEqualTo(new SecondParameters(Map.of(), Difference.NONE));
    }
}
