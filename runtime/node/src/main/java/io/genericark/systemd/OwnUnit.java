package io.genericark.systemd;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.process.linux.SystemdTimeSpan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Settings of the unit that this process is the main process of, and which would harm a node. Sources: systemd.kill(5), systemd.exec(5) and
 * systemd.service(5).
 *
 * @param runDir where the node and its services have files until the next boot
 * @param handover how long a stop may take
 */
public record OwnUnit(Path runDir, Duration handover) {
    private static final String PROPERTIES =
            "--property=MainPID,KillMode,RuntimeDirectory,RuntimeDirectoryPreserve,TimeoutStopUSec,NotifyAccess,"
                    + "MemoryMax,MemoryHigh,CPUQuotaPerSecUSec,Restart";
    private static final String SERVICE = ".service";
    private static final Pattern USERS_MANAGER = Pattern.compile("user@[0-9]+\\.service");

    /** Asks systemd; nothing is wrong where it has not started this process. Blocks for a few seconds at most. */
    public List<Diagnostic> problems(Systemctl systemctl) {
        var question = ownQuestion();
        return question.isEmpty()
                ? List.of()
                : systemctl
                        .show(question)
                        .map(shown -> problems(
                                question.getLast(),
                                shown,
                                ProcessHandle.current().pid()))
                        .orElse(List.of());
    }

    /** Whether systemd starts this process again after a crash. Blocks for a few seconds at most. */
    public static boolean isRestarted(Systemctl systemctl) {
        var question = ownQuestion();
        return !question.isEmpty()
                && systemctl
                        .show(question)
                        .filter(shown ->
                                isRestarted(shown, ProcessHandle.current().pid()))
                        .isPresent();
    }

    /**
     * Stops the unit if systemd would start this process again when it ends. Blocks for a few seconds at most.
     *
     * @throws IOException if systemd does not answer, or refuses
     */
    public static void preventRestart(Systemctl systemctl) throws IOException, InterruptedException {
        if (Systemctl.isBooted()) {
            preventRestart(systemctl, ownQuestion(), ProcessHandle.current().pid());
        }
    }

    static void preventRestart(Systemctl systemctl, List<String> question, long pid)
            throws IOException, InterruptedException {
        if (!question.isEmpty() && isRestarted(systemctl.showOrFail(question), pid)) {
            systemctl.beginStop(
                    question.stream().filter(word -> !word.equals(PROPERTIES)).toList());
        }
    }

    static boolean isRestarted(String shown, long pid) {
        var lines = shown.lines().map(String::strip).toList();
        return lines.contains("MainPID=" + pid)
                && (lines.contains("Restart=always") || lines.contains("Restart=on-failure"));
    }

    private static List<String> ownQuestion() {
        try {
            return question(Files.readString(Path.of("/proc/self/cgroup")));
        } catch (IOException e) {
            return List.of(); // without /proc there is no systemd
        }
    }

    /** The words that ask for the unit in the text of a {@code /proc/PID/cgroup}, the last of which is its name; empty when it is in none. */
    static List<String> question(String groups) {
        return groups.lines()
                .filter(line -> line.contains(":name=systemd:") || line.startsWith("0::"))
                .map(line -> List.of(line.split(":", 3)[2].split("/", -1)))
                .map(OwnUnit::questionAbout)
                .filter(question -> !question.isEmpty())
                .findFirst()
                .orElse(List.of());
    }

    private static List<String> questionAbout(List<String> group) {
        var ofUser = group.stream().anyMatch(name -> USERS_MANAGER.matcher(name).matches());
        var unit = group.stream()
                .filter(name -> name.endsWith(SERVICE) || name.endsWith(".scope"))
                .reduce((outer, inner) -> inner)
                .filter(name ->
                        name.endsWith(SERVICE) && !USERS_MANAGER.matcher(name).matches());
        return unit.map(name -> ofUser ? List.of("--user", PROPERTIES, "--", name) : List.of(PROPERTIES, "--", name))
                .orElse(List.of());
    }

    /** Reads the output of {@code systemctl show}. A process that the main process of a unit has started is no service of its own. */
    List<Diagnostic> problems(String unit, String shown, long pid) {
        var settings = new HashMap<String, String>();
        shown.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2)
                .forEach(pair -> settings.put(pair[0], pair[1].strip()));
        if (!Long.toString(pid).equals(settings.get("MainPID"))) {
            return List.of();
        }
        var problems = new ArrayList<Diagnostic>();
        var killMode = settings.getOrDefault("KillMode", "process");
        if (!killMode.equals("process") && !killMode.equals("none")) {
            problems.add(Diagnostic.warning(
                    Message.of(MessageId.UNIT_KILLS_GUARD),
                    Message.of(
                            "{} has KillMode={}, so addresses and mounts could stay here while another node takes over",
                            unit,
                            killMode),
                    next(unit, "KillMode=process")));
        }
        var preserve = settings.getOrDefault("RuntimeDirectoryPreserve", "yes");
        if (!preserve.equals("yes") && isRemoved(settings.getOrDefault("RuntimeDirectory", ""))) {
            problems.add(Diagnostic.warning(
                    Message.of(MessageId.UNIT_DELETES_DIRECTORY, runDir),
                    Message.of(
                            "{} has RuntimeDirectoryPreserve={}, but services that keep running in maintenance have their files there",
                            unit,
                            preserve),
                    next(unit, "RuntimeDirectoryPreserve=yes")));
        }
        var limit = SystemdTimeSpan.parse(settings.getOrDefault("TimeoutStopUSec", ""));
        if (settings.getOrDefault("NotifyAccess", "none").equals("none")
                && limit.filter(l -> l.compareTo(handover) < 0).isPresent()) {
            problems.add(Diagnostic.warning(
                    Message.of(MessageId.UNIT_STOP_TIMEOUT_TOO_SHORT),
                    Message.of(
                            "{} has TimeoutStopSec={}, and a stop may take {} s",
                            unit,
                            settings.get("TimeoutStopUSec"),
                            handover.toSeconds()),
                    next(unit, Message.of("Type=notify, with which the node asks for the time that it needs"))));
        }
        problems.addAll(sharedLimits(unit, settings));
        return problems;
    }

    private static List<Diagnostic> sharedLimits(String unit, Map<String, String> settings) {
        return Stream.of("MemoryMax", "MemoryHigh", "CPUQuotaPerSecUSec")
                .filter(property -> !settings.getOrDefault(property, "infinity").equals("infinity"))
                .map(property -> property.replace("PerSecUSec", ""))
                .map(limit -> Diagnostic.warning(
                        Message.of(MessageId.SERVICE_CAN_STALL_GUARD),
                        Message.of("{} has a {}, which its services share with node and guard", unit, limit),
                        Message.of(
                                "run the service as a unit with its own limit (kit systemd:UNIT); then: systemctl set-property {} {}=",
                                unit,
                                limit)))
                .toList();
    }

    private static Message next(String unit, Object setting) {
        return Message.of("systemctl edit {}, and there, below [Service]: {}", unit, setting);
    }

    /** Whether the node's directory is one of these, or inside one. */
    private boolean isRemoved(String directories) {
        for (var directory : directories.split(" ", -1)) {
            for (var part = runDir; part != null && !directory.isEmpty(); part = part.getParent()) {
                if (part.startsWith("/run") && part.endsWith(directory)) {
                    return true;
                }
            }
        }
        return false;
    }
}
