package io.genericark.shell.dryrun;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.genericark.admin.WithheldPasswords;
import io.genericark.core.Message;
import io.genericark.core.command.Command.Switchover;
import io.genericark.core.kit.KitOverride;
import io.genericark.core.resource.DataOrigin;
import io.genericark.core.resource.Probe;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The steps of a switchover, and an id for exactly these. The id is made from the request and from the state that the steps depend on, so it is
 * stored nowhere, any node recognizes it, and it expires when the plan is no longer true.
 *
 * @param id empty when nothing has to change
 */
public record SwitchoverPlan(String id, List<Step> steps) {
    private static final int DIGEST_BYTES = 4;

    /** A plan stays valid during the upgrade from the last release, whose nodes do not know these policies. */
    private static final String NEW_DEFAULTS = ", probe=" + Probe.NONE + ", data=" + DataOrigin.LATEST;

    public SwitchoverPlan {
        steps = List.copyOf(steps);
    }

    public static SwitchoverPlan of(ClusterState state, Switchover command, List<Step> steps) {
        if (steps.isEmpty()) {
            return new SwitchoverPlan("", steps);
        }
        var definitions = Hierarchies.of(state, command.tag()).members().stream()
                .map(tag -> WithheldPasswords.of(
                        Objects.requireNonNull(state.resources().get(tag)))) // the same for each role
                .map(resource -> resource.toString().replace(NEW_DEFAULTS, ""))
                .toList();
        var digested = steps.stream().map(SwitchoverPlan::inFixedWords).toList();
        return new SwitchoverPlan(
                request(state, command)
                        + digest(List.of(state.placementOf(command.tag()).epoch(), definitions, digested)),
                steps);
    }

    /** An action in the words that ids have always been made from, so that nodes of different versions recognize each other's ids. */
    private static Step inFixedWords(Step step) {
        var values = step.text().values().stream().map(Message::text);
        return switch (step.kind()) {
            case REMOVE -> new Step(step.kind(), Message.literal(values.collect(joining(" removes "))));
            case RESTORE -> new Step(step.kind(), Message.literal(values.collect(joining(" restores "))));
            case DECIDED, LET_GO -> step;
        };
    }

    /** The switchover that an id stands for, whether or not its plan still holds. */
    public static Optional<Switchover> commandOf(ClusterState state, String id, String reason) {
        return state.resources().keySet().stream()
                .flatMap(tag -> state.nodes().keySet().stream()
                        .flatMap(node -> Stream.of(KitOverride.values())
                                .map(override -> new Switchover(tag, node, reason, override))))
                .filter(command -> id.startsWith(request(state, command)))
                .findFirst();
    }

    private static String request(ClusterState state, Switchover command) {
        return digest(new Switchover(command.tag(), command.to(), state.cluster(), command.overlook())) + "-";
    }

    private static String digest(Object value) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256")
                                    .digest(value.toString().getBytes(UTF_8)),
                            0,
                            DIGEST_BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
