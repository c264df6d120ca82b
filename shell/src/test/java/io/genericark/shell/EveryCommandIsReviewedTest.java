package io.genericark.shell;

import static io.genericark.shell.FakeCluster.A;
import static io.genericark.shell.FakeCluster.B;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.codec.FormatLevels;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.placement.Colocation;
import io.genericark.core.placement.Failover;
import io.genericark.core.placement.FailoverPolicy;
import io.genericark.core.resource.Resource;
import io.genericark.core.rules.candidates.Candidates;
import io.genericark.core.rules.candidates.FailoverLimits;
import io.genericark.core.state.Hierarchies;
import io.genericark.core.state.NodeMode;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Console;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Submits every type of operator command, with values made by reflection, as a shell command does that has no check of its own. Whatever the
 * cluster then does to a service must have been announced. A new command is covered without a change here.
 */
class EveryCommandIsReviewedTest {
    private static final Tag WEB = new Tag("web");
    private static final Tag DB = new Tag("db");
    private static final int MOST_SAMPLES = 8;

    @TempDir
    private Path dir;

    @Test
    void noCommandStopsOrMovesAServiceOrTakesItsStandbyWithoutAWord() throws IOException {
        var harmful = new TreeSet<String>();
        for (var type : Objects.requireNonNull(Command.OperatorCommand.class.getPermittedSubclasses())) {
            var commands = samples(type);
            assertThat(commands).as(type.getName()).isNotEmpty();
            for (var command : commands) {
                if (isHarmful((Command) command)) {
                    harmful.add(type.getSimpleName());
                }
            }
        }
        assertThat(harmful)
                .contains("Restore", "Switchover", "SetMode", "SetSite", "SetColocation", "Unextend", "OutdateData");
    }

    private boolean isHarmful(Command command) throws IOException {
        var socket = dir.resolve("admin.sock");
        try (var cluster = new FakeCluster(socket)) {
            runWebOnA(cluster);
            var said = submit(socket, command);
            cluster.work();
            var state = cluster.state();
            var owner = state.placementOf(WEB).owner();
            var web = Hierarchies.of(state, WEB);
            if (!state.anyWanted(web)) {
                return false;
            }
            if (!A.equals(owner)) {
                assertThat(said).as(command.toString()).contains(owner == null ? "this stops " : "this interrupts ");
                return true;
            }
            if (Objects.requireNonNull(state.nodes().get(B)).mode() == NodeMode.ONLINE
                    && Candidates.obstacle(state, web, B) != null
                    && FailoverLimits.of(state, web) == Failover.SITE) {
                assertThat(said).as(command.toString()).containsAnyOf("without a standby", "node-b cannot take over");
                return true;
            }
            return false;
        }
    }

    /** web stays within its site, and never runs on the same node as db, which is out of service. */
    private static void runWebOnA(FakeCluster cluster) {
        List.of(
                        new Command.FinishUpgrade(FormatLevels.NEWEST, new TreeSet<>()),
                        new Command.CreateResource(Resource.of(WEB, "kit", "web", new TreeMap<>())),
                        new Command.CreateResource(Resource.of(DB, "kit", "db", new TreeMap<>())),
                        new Command.SetFailover(WEB, FailoverPolicy.DEFAULT.withFailover(Failover.SITE)),
                        new Command.SetColocation(WEB, Colocation.ANY.withNeverWith(new TreeSet<>(List.of(DB)))),
                        new Command.Restore(WEB, A))
                .forEach(cluster::submit);
        cluster.work();
    }

    private static String submit(Path socket, Command command) {
        var said = new StringWriter();
        var writer = new PrintWriter(said, true);
        var ark = new Ark(Console.plain(writer, writer, new SteppedTime()), Map.of("ARK_SOCKET", socket.toString()));
        try {
            new CommandSubmitter(ark).now(command);
        } catch (CommandFailure refused) {
            writer.println(refused.getMessage());
        }
        return said.toString();
    }

    private static List<Object> samples(Type type) {
        if (type instanceof ParameterizedType generic) {
            var raw = generic.getRawType();
            return List.of(
                    raw == SortedMap.class ? new TreeMap<>() : raw == SortedSet.class ? new TreeSet<>() : List.of());
        }
        var plain = (Class<?>) type;
        var known = Map.<Class<?>, List<Object>>of(
                Tag.class,
                List.of(WEB, DB),
                NodeId.class,
                List.of(A, B),
                String.class,
                List.of("osaka"),
                int.class,
                List.of(3),
                long.class,
                List.of(1L),
                boolean.class,
                List.of(true, false),
                Command.class,
                List.of(new Command.SetColocation(WEB, Colocation.ANY)),
                Colocation.class,
                List.of(Colocation.ANY.withOnlyWith(new TreeSet<>(List.of(DB)))),
                Timing.class,
                List.of(Timing.WAN));
        if (known.containsKey(plain)) {
            return known.get(plain);
        }
        return plain.isEnum() ? List.of((Object[]) Objects.requireNonNull(plain.getEnumConstants())) : records(plain);
    }

    private static List<Object> records(Class<?> type) {
        var components = Objects.requireNonNull(type.getRecordComponents(), type.getName());
        List<List<Object>> rows = List.of(List.of());
        for (var component : components) {
            rows = rows.stream()
                    .flatMap(row -> samples(component.getGenericType()).stream()
                            .map(value -> Stream.concat(row.stream(), Stream.of(value))
                                    .toList()))
                    .limit(MOST_SAMPLES)
                    .toList();
        }
        var made = new ArrayList<Object>();
        try {
            var constructor = type.getConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            for (var row : rows) {
                made.add(constructor.newInstance(row.toArray()));
            }
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("cannot make a sample of " + type, e);
        }
        return made;
    }
}
