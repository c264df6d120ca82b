package io.genericark.shell.command.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.Tag;
import io.genericark.core.resource.FileSelection;
import io.genericark.core.resource.Probe;
import java.lang.reflect.RecordComponent;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PolicyTableTest {
    /** Finds the settings by reflection, so that one that is added later cannot be forgotten. */
    @Test
    void everyStoredSettingComesBackFromItsText() throws ReflectiveOperationException {
        for (var group : PolicyTable.GROUPS) {
            for (var seed = 0; seed < 200; seed++) {
                roundTrip(group, seed);
            }
        }
    }

    @Test
    void noNameIsUsedTwice() {
        assertThat(PolicyTable.rows().map(PolicyGroup.Row::name)).doesNotHaveDuplicates();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            check-interval      | 0s    | a duration from 1ms to 366d, such as 10s
            restore-timeout     | 367d  | a duration from 1ms to 366d, such as 10s
            failures            | 0     | a whole number, 1 or more
            unanswered          | -1    | a whole number, 0 (never) or more
            local-recovery      | yes   | on or off
            switchback          | never | intelligent or automatic
            kit-mismatch        | no    | avoid, refuse or allow
            release             | 601s  | a duration of at most 600s, such as 12s
            deep-check-interval | 0s    | off or a duration up to 366d, such as 1h
            failover            | off   | automatic, site, ask or notify
            failover-timeout    | 367d  | off or a duration up to 366d, such as 10m
            failover-default    | ask   | approve or reject
            reboot-after        | 101   | off or a number of restarts from 1 to 100
            avoid               | a,,b  | tags such as db,batch, or empty
            """)
    void anInvalidValueIsRefusedWithTheValidOnes(String name, String value, String valid) {
        var group = PolicyTable.GROUPS.stream()
                .filter(each -> each.rows().stream().anyMatch(row -> row.name().equals(name)))
                .findFirst()
                .orElseThrow();

        assertThatThrownBy(() -> set(group, name, value))
                .hasMessage("policy " + name + " must be " + valid + ", not " + value);
    }

    private static <R> R set(PolicyGroup<R> group, String name, String value) {
        return group.change(group.defaults(), Map.of(name, value));
    }

    @SuppressWarnings("unchecked") // the class of an R
    private static <R> void roundTrip(PolicyGroup<R> group, int seed) throws ReflectiveOperationException {
        var record = (Class<R>) Objects.requireNonNull(group.defaults()).getClass();
        var components = Objects.requireNonNull(record.getRecordComponents());
        var types = Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new);
        var random = new Random(seed);
        var values = Arrays.stream(types).map(type -> value(type, random)).toArray();
        var stored = record.getDeclaredConstructor(types).newInstance(values);

        assertThat(group.change(group.defaults(), group.texts(stored)))
                .as("seed %d", seed)
                .isEqualTo(stored);
    }

    private static Object value(Class<?> type, Random random) {
        if (type == long.class) {
            return 1L + random.nextInt(600_000);
        } else if (type == int.class) {
            return 1 + random.nextInt(9);
        } else if (type == boolean.class) {
            return random.nextBoolean();
        } else if (type == FileSelection.class) {
            return new FileSelection(List.of("/etc/app" + random.nextInt(9), "/opt/my app"), List.of("*.bak"));
        } else if (type == Probe.class) {
            return new Probe(Probe.Kind.COMMAND, "test -e '/run/my app/" + random.nextInt(9) + "'");
        } else if (type == SortedSet.class) {
            return new TreeSet<>(List.of(new Tag("db" + random.nextInt(9)), new Tag("web")));
        }
        var constants = Objects.requireNonNull(type.getEnumConstants());
        return constants[random.nextInt(constants.length)];
    }
}
