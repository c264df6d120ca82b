package io.genericark.shell.setup;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.process.CommandRun;
import io.genericark.shell.setup.FirewallZone.Port;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the ports of a node that firewalld closes, now or after its next reload. A port counts as closed if neither the zone of its
 * interface nor a zone with sources admits any sender there. Policies and direct rules are not read. For one check, and one thread.
 */
final class FirewallCheck {
    private static final String PROGRAM = "/usr/bin/firewall-cmd";
    private static final OptionalInt NOT_RUNNING = OptionalInt.of(252);

    private final Programs programs;
    private final Map<List<String>, String> answers = new HashMap<>();

    private static final class UnansweredException extends Exception {
        private static final long serialVersionUID = 1;

        UnansweredException(CommandRun run) {
            super(Programs.reason(run));
        }
    }

    FirewallCheck(Programs programs) {
        this.programs = programs;
    }

    static boolean isInstalled() {
        return Files.isExecutable(Path.of(PROGRAM));
    }

    static Diagnostic unchecked(Message why) {
        return Diagnostic.note(
                Message.of(MessageId.FIREWALL_NOT_CHECKED), why, Message.of("as root: firewall-cmd --list-all"));
    }

    List<Diagnostic> problems(NodeEntry self, MachineAddresses here) throws InterruptedException {
        if (self.isOnLoopback()
                || programs.run(List.of(PROGRAM, "--state")).exitCode().equals(NOT_RUNNING)) {
            return List.of();
        }
        try {
            var problems = new ArrayList<Diagnostic>();
            for (var needed : portsByZone(self, here).entrySet()) {
                problems.addAll(problems(needed.getKey(), needed.getValue()));
            }
            return problems;
        } catch (UnansweredException e) {
            return List.of(unchecked(Message.of(e)));
        }
    }

    /** The ports that the node needs in each firewall zone. The consensus port is used on every path. */
    private Map<String, Set<Port>> portsByZone(NodeEntry self, MachineAddresses here)
            throws UnansweredException, InterruptedException {
        var zones = FirewallZone.parse(ask(List.of("--list-all-zones")));
        var byDefault = ask(List.of("--get-default-zone")).strip();
        var ports = new LinkedHashMap<String, Set<Port>>();
        for (var path : self.paths()) {
            var address = InetAddress.ofLiteral(path.host());
            var zone = here.all().stream()
                    .filter(local -> local.address().equals(address))
                    .flatMap(local -> zones.stream()
                            .filter(each -> each.field("interfaces").contains(local.networkInterface())))
                    .map(FirewallZone::name)
                    .findFirst()
                    .orElse(byDefault);
            ports.computeIfAbsent(zone, _ -> new LinkedHashSet<>())
                    .addAll(List.of(new Port(self.address().port(), "tcp"), new Port(path.port(), "udp")));
        }
        return ports;
    }

    private List<Diagnostic> problems(String zone, Set<Port> ports) throws UnansweredException, InterruptedException {
        var now = closed(List.of(), zone, ports);
        var later = closed(List.of("--permanent"), zone, ports);
        if (now.isEmpty() && later.isEmpty()) {
            return List.of();
        }
        var add = "firewall-cmd --zone=" + zone
                + ports.stream()
                        .filter(port -> now.contains(port) || later.contains(port))
                        .map(port -> " --add-port=" + port)
                        .collect(Collectors.joining());
        return List.of(
                now.isEmpty()
                        ? Diagnostic.warning(
                                Message.of(MessageId.FIREWALL_WILL_CLOSE_PORTS, names(later)),
                                Message.of(
                                        "only the runtime configuration of the zone {} admits the other nodes", zone),
                                Message.literal(add + " --permanent"))
                        : Diagnostic.warning(
                                Message.of(MessageId.FIREWALL_CLOSES_PORTS, names(now)),
                                Message.of("the zone {} does not admit the other nodes", zone),
                                Message.literal(add + " && " + add + " --permanent")));
    }

    private static String names(List<Port> ports) {
        return ports.stream().map(Port::toString).collect(Collectors.joining(" and "));
    }

    /** @param configuration the options that choose the runtime or the permanent one */
    private List<Port> closed(List<String> configuration, String zone, Set<Port> ports)
            throws UnansweredException, InterruptedException {
        var closed = new ArrayList<>(ports);
        var pending = FirewallZone.parse(ask(with(configuration, "--list-all-zones"))).stream()
                .filter(each ->
                        each.name().equals(zone) || !each.field("sources").isEmpty())
                .collect(Collectors.toCollection(ArrayDeque::new));
        var asked = new HashSet<String>();
        while (!pending.isEmpty()) {
            var next = pending.removeFirst();
            closed.removeIf(next::opens);
            for (var service : next.services()) {
                if (!closed.isEmpty() && asked.add(service)) {
                    pending.addAll(FirewallZone.parse(ask(with(configuration, "--info-service=" + service))));
                }
            }
        }
        return closed;
    }

    private static List<String> with(List<String> options, String last) {
        return Stream.concat(options.stream(), Stream.of(last)).toList();
    }

    private String ask(List<String> options) throws UnansweredException, InterruptedException {
        var answer = answers.get(options);
        if (answer == null) {
            var run = programs.run(
                    Stream.concat(Stream.of(PROGRAM), options.stream()).toList());
            answer = run.answer().orElseThrow(() -> new UnansweredException(run));
            answers.put(options, answer);
        }
        return answer;
    }
}
