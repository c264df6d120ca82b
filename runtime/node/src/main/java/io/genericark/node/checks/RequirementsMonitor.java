package io.genericark.node.checks;

import io.genericark.admin.AdminReply;
import io.genericark.api.Ability;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.node.execution.KitAnswers;
import io.genericark.node.execution.KitDiagnostics;
import io.genericark.text.Passwords;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Examines what a resource declares, on a node where it is not in service: its user, its data, and whether its secrets equal the owner's.
 * No code of the kit runs. A check without a result changes nothing.
 */
final class RequirementsMonitor implements PeriodicCheck<Tag> {
    /** Each of these checks is cheap, and an operator who has fixed a problem waits for its end. The pause doubles while it lasts. */
    private static final Duration AFTER_A_PROBLEM = Duration.ofSeconds(5);

    private final NodeId self;
    private final Duration interval;
    private final CheckPort outside;
    private final Function<NodeId, AdminReply> secretsOf;

    private final Map<Tag, Examined> results = new TreeMap<>();

    /** The answers of this round. */
    private final Map<NodeId, AdminReply> secrets = new HashMap<>();

    /** @param basis of the resource, its owner, and the secrets of the cluster */
    private record Examined(
            List<Object> basis, List<Diagnostic> ofMachine, List<Diagnostic> ofSecrets, Duration pause) {
        Stream<Diagnostic> problems() {
            return Stream.concat(ofMachine.stream(), ofSecrets.stream());
        }
    }

    /** @param secretsOf asks any node, also this one */
    RequirementsMonitor(NodeId self, Duration interval, CheckPort outside, Function<NodeId, AdminReply> secretsOf) {
        this.self = self;
        this.interval = interval;
        this.outside = outside;
        this.secretsOf = secretsOf;
    }

    @Override
    public Collection<Tag> subjects() {
        var state = outside.state();
        return state.resources().values().stream()
                .filter(resource -> isWatched(state, resource))
                .map(Resource::tag)
                .toList();
    }

    /** The owner of a wanted resource finds out by starting it, and its disk may be in the middle of a mount. */
    private boolean isWatched(ClusterState state, Resource resource) {
        return resource.priorities().containsKey(self)
                && !(resource.wanted()
                        && self.equals(state.placementOf(resource.tag()).owner()));
    }

    @Override
    public boolean isOutdated(Tag tag) {
        var last = results.get(tag);
        var state = outside.state();
        var resource = state.resources().get(tag);
        return last != null && resource != null && !last.basis().equals(basis(state, resource));
    }

    /** Not the mark itself, which is renewed all the time. */
    private static List<Object> basis(ClusterState state, Resource resource) {
        var mark = Optional.ofNullable(state.marks().get(resource.tag()));
        var placement = state.placementOf(resource.tag());
        return List.of(
                resource,
                mark.map(it -> it.mountPoint() + it.acceptedOn()),
                Optional.ofNullable(placement.owner()),
                state.dependencies(),
                state.secrets());
    }

    @Override
    public Duration run(Tag tag) throws InterruptedException {
        var state = outside.state();
        var resource = state.resources().get(tag);
        if (resource == null || !isWatched(state, resource)) {
            return Duration.ZERO;
        }
        var last = results.getOrDefault(tag, new Examined(List.of(), List.of(), List.of(), Duration.ZERO));
        var ofMachine = lacks(self, outside, resource, resource.policy().checkTimeoutMillis());
        var ofSecrets = differingSecrets(state, resource);
        var basis = basis(state, resource);
        var isFine = Stream.of(ofMachine, ofSecrets).allMatch(Optional.of(List.of())::equals);
        var longer = basis.equals(last.basis()) ? last.pause().multipliedBy(2) : Duration.ZERO;
        var pause = isFine
                ? Duration.ZERO
                : Collections.min(List.of(interval, Collections.max(List.of(AFTER_A_PROBLEM, longer))));
        results.put(
                tag,
                new Examined(basis, ofMachine.orElse(last.ofMachine()), ofSecrets.orElse(last.ofSecrets()), pause));
        return isFine ? interval : pause;
    }

    /** Whether the kit-host has anything to examine. Only a daemon can declare a user. */
    static boolean hasDeclarations(CheckPort outside, Resource resource) {
        return outside.state().marks().containsKey(resource.tag())
                || StandbyPreflights.declares(resource, outside.kits(), Ability.DAEMON);
    }

    /**
     * Why the user or the data of this node would fail a restore; empty if the kit-host has not told. Thread-safe.
     *
     * @param patienceMillis how long to wait beyond the few seconds that every answer gets
     */
    static Optional<List<Diagnostic>> lacks(NodeId self, CheckPort outside, Resource resource, long patienceMillis)
            throws InterruptedException {
        if (!hasDeclarations(outside, resource)) {
            return Optional.of(List.of());
        }
        var answer = KitAnswers.await(
                outside.inspect(
                        KitAction.REQUIREMENTS,
                        resource,
                        resource.parametersOn(self),
                        resource.policy().checkTimeoutMillis()),
                patienceMillis);
        return answer.outcome() == Outcome.OK
                ? Optional.of(
                        StandbyPreflights.resolved(
                                        outside.state(), resource.tag(), self, outside.kits(), answer.findings())
                                .stream()
                                .filter(found -> found.severity() == Severity.ERROR)
                                .map(found -> problem(resource.tag(), found))
                                .toList())
                : Optional.empty();
    }

    private static Diagnostic problem(Tag tag, Finding found) {
        return Diagnostic.error(
                Message.of(MessageId.CANNOT_BE_RESTORED, tag, KitDiagnostics.reason(found.what())),
                KitDiagnostics.reason(found.why()),
                KitDiagnostics.reason(found.next()));
    }

    /** Empty if the owner has not told. */
    private Optional<List<Diagnostic>> differingSecrets(ClusterState state, Resource resource) {
        var owner = state.placementOf(resource.tag()).owner();
        if (owner == null || owner.equals(self)) {
            return Optional.of(List.of());
        }
        var parameters = new TreeMap<>(resource.parametersOn(self));
        parameters.entrySet().retainAll(resource.parametersOn(owner).entrySet());
        parameters.entrySet().removeIf(each -> secretIn(each).isEmpty());
        if (parameters.isEmpty()) {
            return Optional.of(List.of());
        }
        if (!(secrets.computeIfAbsent(owner, secretsOf) instanceof AdminReply.SecretList expected)
                || !(secrets.computeIfAbsent(self, secretsOf) instanceof AdminReply.SecretList own)
                || own.keyDigest() != expected.keyDigest()) {
            return Optional.empty();
        }
        return Optional.of(parameters.entrySet().stream()
                .filter(each -> differs(each, expected, own))
                .flatMap(each -> secretIn(each).stream())
                .distinct()
                .map(name -> Diagnostic.error(
                        Message.of(
                                MessageId.CANNOT_BE_RESTORED,
                                resource.tag(),
                                Message.of("the secret {} is not the same as on its owner", name)),
                        Message.EMPTY,
                        Message.of("ark secret set {}", name)))
                .toList());
    }

    private static Optional<String> secretIn(Map.Entry<String, String> parameter) {
        return Passwords.secretOf(parameter.getKey(), parameter.getValue());
    }

    /** The node says by itself that it lacks the secret of a {@code secret:NAME}. */
    private static boolean differs(
            Map.Entry<String, String> parameter, AdminReply.SecretList expected, AdminReply.SecretList own) {
        var name = secretIn(parameter).orElseThrow();
        var there = expected.secrets().get(name);
        var here = own.secrets().get(name);
        if (there == null || !there.problem().isEmpty()) {
            return false;
        }
        return (here != null && here.problem().isEmpty())
                ? here.digest() != there.digest()
                : Passwords.secretIn(parameter.getValue()).isEmpty();
    }

    @Override
    public void settle() {
        secrets.clear();
        Set<Tag> watched = new HashSet<>(subjects());
        results.keySet().retainAll(watched);
        outside.report(
                "requirements",
                results.values().stream().flatMap(Examined::problems).toList());
    }
}
