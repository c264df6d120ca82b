package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply.Kit;
import io.genericark.admin.AdminReply.KitList;
import io.genericark.admin.AdminReply.Parameter;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.resource.Monitoring;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Feature;
import io.genericark.core.state.Hierarchies;
import io.genericark.shell.command.common.NodeParameters;
import io.genericark.shell.view.ProblemRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Names the resources that may not do what their author meant: those whose kit file has a warning on this node, and, until an upgrade from
 * version 0.4.0 or earlier is finished, those that this version treats differently. It needs nothing from the other nodes, so it works on
 * the first one that is upgraded.
 */
final class CompatibilityCheck {
    private static final Pattern SINGLE_EXECUTABLE = Pattern.compile(".*/[^./]+(\\.sh)?");

    private final ClusterState state;
    private final KitList kits;
    private final Function<String, KitList> describeAgent;
    private final Map<String, KitList> agents = new HashMap<>();

    /** @param describeAgent asks this node for an OCF agent, which is not among its {@code kits} */
    CompatibilityCheck(ClusterState state, KitList kits, Function<String, KitList> describeAgent) {
        this.state = state;
        this.kits = kits;
        this.describeAgent = describeAgent;
    }

    /** @param self the node that has listed the kits */
    List<ProblemRow> warnings(NodeId self) {
        return Stream.concat(unexamined(self), ofResources()).toList();
    }

    /** Right after an upgrade, the kit-host is still starting. No warnings would then look like kits without flaws. */
    private Stream<ProblemRow> unexamined(NodeId self) {
        var hasResources = state.resources().values().stream()
                .anyMatch(resource -> resource.priorities().containsKey(self));
        return hasResources && kits.names().isEmpty()
                ? Stream.of(ProblemRow.of(
                        self.value(),
                        Diagnostic.warning(
                                Message.of("the kits of {} have not been examined", self),
                                Message.of("its kit-host has not loaded them yet"),
                                Message.of("in a minute, run ark doctor again"))))
                : Stream.empty();
    }

    private Stream<ProblemRow> ofResources() {
        return state.resources().values().stream()
                .flatMap(resource -> Stream.concat(ofKitFile(resource), sinceVersion04(resource))
                        .map(found -> ProblemRow.of(resource.tag().value(), found)));
    }

    private Stream<Diagnostic> ofKitFile(Resource resource) {
        return kit(resource, kits)
                .flatMap(kit -> kits.warnings().stream()
                        .filter(warning -> warning.source().equals(kit.source())))
                .map(warning -> Diagnostic.warning(
                        Message.of("the kit of {} needs attention", resource.tag()),
                        Message.of("{}", warning.sentence()),
                        Message.EMPTY));
    }

    private Stream<Diagnostic> sinceVersion04(Resource resource) {
        return state.has(Feature.TRACKING)
                ? Stream.empty()
                : Stream.of(agentParameters(resource), initScript(resource), maintenance(resource), reboot(resource))
                        .flatMap(Function.identity());
    }

    private Stream<Diagnostic> agentParameters(Resource resource) {
        if (!resource.kit().startsWith("ocf:")) {
            return Stream.empty();
        }
        var given = NodeParameters.of(resource);
        return kit(resource, agents.computeIfAbsent(resource.kit(), describeAgent))
                .flatMap(kit -> kit.parameters().stream())
                .filter(Parameter::advisory)
                .filter(parameter -> given.values(parameter.name()).stream()
                        .anyMatch(value -> value.isEmpty() || value.equals(parameter.defaultText())))
                .map(parameter -> changed(
                        resource,
                        Message.of(
                                "its agent now also gets {}, which is empty or equals the documented default",
                                parameter.name()),
                        Message.of(
                                "to let the agent choose the value as before: ark resource unset {} {}",
                                resource.tag(),
                                parameter.name())));
    }

    private Stream<Diagnostic> initScript(Resource resource) {
        return kit(resource, kits)
                .filter(kit -> isInitScript(kit) && resource.policy().releaseMillis() == 0)
                .map(_ -> changed(
                        resource,
                        Message.of(
                                "a node that loses its lease now also runs the stop of its init script, and has {} ms for that",
                                state.timing().fenceMillis()),
                        Message.of(
                                "if stop takes longer for a service that is already dead: ark resource set {} --policy release=DURATION",
                                resource.tag())));
    }

    /** No other single executable has a standby check. Earlier versions had no key verbs, so the verbs of their scripts are guessed. */
    private static boolean isInitScript(Kit kit) {
        return kit.abilities().contains("STANDBY_CHECK")
                && SINGLE_EXECUTABLE.matcher(kit.source()).matches()
                && kit.guesses().stream().anyMatch(guess -> guess.file().equals(kit.source()));
    }

    private Stream<Diagnostic> maintenance(Resource resource) {
        return resource.monitoring() == Monitoring.MAINTENANCE
                        && Hierarchies.of(state, resource.tag()).members().size() > 1
                ? Stream.of(changed(
                        resource,
                        Message.of("its maintenance now holds the recovery and the failover of its whole service"),
                        Message.of(
                                "to only check it less often, raise its policy check-interval; then: ark resource maintenance {} off",
                                resource.tag())))
                : Stream.empty();
    }

    private Stream<Diagnostic> reboot(Resource resource) {
        var service = Hierarchies.of(state, resource.tag());
        var mayReboot = service.members().stream()
                .anyMatch(tag -> state.policies().rules().failoverOf(tag).rebootAfter() > 0);
        var nodes = state.nodes().keySet().stream().filter(node -> service.isExtendedTo(node, state.resources()));
        return mayReboot && resource.policy().unansweredToAct() > 0 && nodes.count() == 1
                ? Stream.of(changed(
                        resource,
                        Message.of("a hang now restarts it on its only node, which counts towards reboot-after"),
                        Message.of(
                                "if a restart cannot cure its hangs: ark resource set {} --policy unanswered=0",
                                resource.tag())))
                : Stream.empty();
    }

    private static Diagnostic changed(Resource resource, Message why, Message next) {
        return Diagnostic.warning(Message.of("the upgrade affects {}", resource.tag()), why, next);
    }

    private static Stream<Kit> kit(Resource resource, KitList list) {
        return list.kits().stream().filter(kit -> kit.name().equals(resource.kit()));
    }
}
