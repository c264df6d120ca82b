package io.genericark.shell.command.kit;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.command.Command.DeleteSecret;
import io.genericark.kitclient.secrets.SecretFiles;
import io.genericark.shell.command.common.CommandSubmitter;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.render.Paint.Tone;
import io.genericark.shell.render.Table;
import io.genericark.shell.session.EachNode;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.SecretsView;
import io.genericark.shell.view.SecretsView.Copy;
import io.genericark.text.TextFile;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "secret",
        description = "Sets, lists and deletes the secrets of all nodes. A parameter names one as secret:NAME.")
public final class SecretCommand extends Subcommand implements Callable<Integer> {
    private static final long ASK_EVERY_MILLIS = 100;

    @Override
    public Integer call() throws InterruptedException {
        return list();
    }

    @Command(
            name = "list",
            description = "Shows whether each node has the same value of each secret. Exit code 3 if one has not.")
    int list() throws InterruptedException {
        var snapshot = snapshot();
        var nodes = snapshot.state().nodes().keySet();
        var rows = SecretsView.of(snapshot.state(), ask(nodes).answers());
        print(
                () -> banner(snapshot) + text(rows, nodes),
                () -> Json.document("ark.secrets/1", snapshot, "secrets", rows),
                () -> rows.stream().map(SecretsView.Row::name).toList());
        return (rows.stream().allMatch(SecretsView.Row::isSameEverywhere) ? Exit.OK : Exit.DEGRADED).code();
    }

    private String text(List<SecretsView.Row> rows, Collection<NodeId> nodes) {
        if (rows.isEmpty()) {
            return translate("no secrets yet; set one: ark secret set NAME") + "\n";
        }
        var table = new Table(
                Stream.concat(Stream.of("SECRET", "USED BY"), nodes.stream().map(NodeId::value))
                        .toArray(String[]::new));
        for (var row : rows) {
            var cells = new ArrayList<>(List.of(
                    Table.cell(row.name()), Table.cell(row.usedBy().isEmpty() ? "-" : String.join(" ", row.usedBy()))));
            row.nodes()
                    .values()
                    .forEach(copy -> cells.add(
                            Table.cell(translate(copy.word()), copy == Copy.SAME ? Tone.GOOD : Tone.WARNING)));
            table.row(cells);
        }
        return table.text(page());
    }

    @Command(
            name = "set",
            description = {
                "Writes a secret on all nodes. A node that is away gets it when it returns.",
                "Asks for the value, or reads it from standard input. The value never enters the cluster's log."
            })
    int set(
            @Parameters(paramLabel = "NAME", description = "the name of the secret") String name,
            @Option(names = "--file", paramLabel = "FILE", description = "read the value from this file") @Nullable
                    Path file)
            throws InterruptedException {
        var reply = ark().node().setSecret(new AdminRequest.SetSecret(name, value(name, file)));
        submitter().requireAccepted(reply.outcome());
        return awaitNodes(name, nodes -> Message.of("the secret {} is set on {}", name, nodes));
    }

    private String value(String name, @Nullable Path file) {
        var terminal = Optional.ofNullable(System.console()).filter(Console::isTerminal);
        if (file == null && terminal.isPresent()) {
            var typed = terminal.get().readPassword("%s: ", translate("Value of {}", name));
            return typed == null ? "" : new String(typed);
        }
        var source = Objects.requireNonNullElse(file, Path.of("-"));
        try {
            if (file == null) {
                return TextFile.decode(source, System.in.readNBytes(2 * SecretFiles.MAX_BYTES));
            }
            try (var in = Files.newInputStream(file)) {
                return TextFile.decode(source, in.readNBytes(2 * SecretFiles.MAX_BYTES));
            }
        } catch (IOException e) {
            throw Exit.FAILED.failure("cannot read {}: {}", source, Message.of(e));
        }
    }

    @Command(name = "delete", description = "Deletes a secret on all nodes, unless a parameter names it. Asks first.")
    int delete(
            @Parameters(paramLabel = "NAME", description = "the name of the secret") String name,
            @Option(names = "--yes", description = "do not ask") boolean yes)
            throws InterruptedException {
        var state = snapshot().state();
        var row = SecretsView.of(state, ask(state.nodes().keySet()).answers()).stream()
                .filter(each -> each.name().equals(name))
                .findAny();
        var users = row.map(SecretsView.Row::usedBy).orElse(new TreeSet<>());
        if (!users.isEmpty()) {
            throw Exit.REFUSED.failure(
                    "the secret {} is used by {}; nothing was done. Next: give those another value, and restart them",
                    name,
                    String.join(" ", users));
        }
        var isSet = state.secrets().containsKey(name)
                && !Objects.requireNonNull(state.secrets().get(name)).isDeletion();
        if (!isSet && row.isEmpty()) {
            throw Exit.NOT_FOUND.failure("there is no secret {}. Next: ark secret list", name);
        }
        if (!yes && !ark().console().confirms(translate("Delete the secret {} on all nodes?", name))) {
            throw Exit.FAILED.failure("nothing was done");
        }
        submitter().quietly(new DeleteSecret(name));
        return awaitNodes(name, nodes -> Message.of("the secret {} is deleted on {}", name, nodes));
    }

    /** Waits until the nodes that run have followed the last change. */
    private int awaitNodes(String name, UnaryOperator<Message> done) throws InterruptedException {
        var end = nowMillis() + CommandSubmitter.SUBMIT_MILLIS;
        while (true) {
            var state = snapshot().state();
            var change = state.secrets().get(name);
            var running = state.nodes().keySet().stream()
                    .filter(node -> state.node(node).presence().mayAct())
                    .toList();
            var followed = new TreeSet<NodeId>();
            ask(running).answers().forEach((node, list) -> {
                if (change != null && change.version().equals(list.versions().get(name))) {
                    followed.add(node);
                }
            });
            if (followed.containsAll(running)) {
                state.nodes().keySet().stream()
                        .filter(node -> !followed.contains(node))
                        .forEach(node -> printErr("note: {} is away, and follows when it returns", node));
                return submitter().done(done.apply(Message.words(followed)));
            } else if (nowMillis() >= end) {
                throw Exit.WAITED_TOO_LONG.failure(
                        "{} has not followed the change of the secret {} yet, and goes on trying. Next: ark status, ark secret list",
                        Message.words(running.stream()
                                .filter(node -> !followed.contains(node))
                                .toList()),
                        name);
            }
            ark().console().time().pause(ASK_EVERY_MILLIS);
        }
    }

    private EachNode<AdminReply.SecretList> ask(Collection<NodeId> nodes) throws InterruptedException {
        return EachNode.ask(
                        nodes, node -> ark().node().order(new AdminRequest.Secrets(node), AdminReply.SecretList.class))
                .permitted();
    }
}
