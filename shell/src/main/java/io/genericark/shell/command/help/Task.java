package io.genericark.shell.command.help;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Commands that serve one purpose, as the help groups them. */
record Task(String title, List<String> commands) {
    private static final Map<String, List<Task>> BY_PARENT = Map.of(
            "ark",
            List.of(
                    task("See the state", "status why data ui"),
                    task("Start, stop, move", "resource switchover failover"),
                    task("Define services", "service kit plugin secret vip import"),
                    task("Manage the cluster", "node cluster config alert"),
                    task("Check in advance", "doctor diff drill simulate"),
                    task("Look back", "history logs support-bundle"),
                    task("Set up", "init agent demo completion version help")),
            "ark resource",
            List.of(
                    task("See the state", "list show tree check"),
                    task("Start and stop", "start stop restart maintenance clear"),
                    task("Define services", "create set unset depend undepend extend unextend prefer delete")),
            "ark node",
            List.of(
                    task("See the state", "list show"),
                    task("Work on a machine", "drain resume maintenance"),
                    task("Change the members", "add replace remove set"),
                    task("After a failure", "fence confirm-lost released")),
            "ark cluster",
            List.of(
                    task("All services", "stop start maintenance"),
                    task("Definition and backup", "export apply backup restore"),
                    task("Manage the cluster", "quorum store set finish-upgrade key"),
                    task("After a failure", "recover form")));

    private static Task task(String title, String commands) {
        return new Task(title, List.of(commands.split(" ", -1)));
    }

    /** Groups all subcommands of a command by task. Those of no task come last, under a general title. */
    static List<Task> of(CommandSpec parent) {
        var tasks = new ArrayList<>(BY_PARENT.getOrDefault(parent.qualifiedName(), List.of()));
        var others = new ArrayList<>(parent.subcommands().keySet());
        tasks.forEach(task -> others.removeAll(task.commands()));
        if (!others.isEmpty()) {
            tasks.add(new Task("Commands", others));
        }
        return tasks;
    }

    /** The commands of this task that exist under the given parent. */
    List<CommandSpec> below(CommandSpec parent) {
        return commands.stream()
                .flatMap(name -> Stream.ofNullable(parent.subcommands().get(name)))
                .map(CommandLine::getCommandSpec)
                .toList();
    }
}
