package io.genericark.shell.command.status;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.messages.CatalogueEntry;
import io.genericark.messages.Language;
import io.genericark.messages.MessageCatalogue;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagAndNodeNames;
import io.genericark.shell.render.ExplanationText;
import io.genericark.shell.render.WhyText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.ProtectionReader;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.ExplanationRow;
import io.genericark.shell.view.WhyView;
import java.text.Normalizer;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "why",
        customSynopsis = "ark why TAG|NODE|NUMBER",
        description =
                "Explains why a resource is where it is and whether it is protected, why a node is in its state, or what a message means.")
public final class WhyCommand extends Subcommand implements Callable<Integer> {
    private record Explained(List<ExplanationRow> messages) {}

    @Parameters(
            paramLabel = "TAG|NODE|NUMBER",
            arity = "0..1",
            completionCandidates = TagAndNodeNames.class,
            description = "a resource, a node, or the number of an event, problem or alert, such as ARK1105")
    private @Nullable String subject;

    @Option(names = "--messages", description = "list all numbered messages, or show only NUMBER; contacts no node")
    private boolean messages;

    /** Whether a word has the form of a message's number. A resource or a node may have such a name, too. */
    public static boolean mayBeNumber(String word) {
        return Normalizer.normalize(word, Normalizer.Form.NFKC).matches("(?i)(ARK)?[0-9]{4}");
    }

    @Override
    public Integer call() throws InterruptedException {
        if (messages) {
            return explain(subject);
        }
        if (subject == null || subject.isBlank()) {
            throw new MissingParameterException(
                    spec().commandLine(), spec().positionalParameters().getFirst(), "TAG");
        }
        return isNumber(subject) ? explain(subject) : ofCluster(new Tag(subject));
    }

    /**
     * Whether a word means a message number. One as ark prints it needs no node; otherwise a name of the cluster comes
     * first, if the node answers.
     */
    private boolean isNumber(String word) {
        if (!mayBeNumber(word)) {
            return false;
        }
        var entry = MessageCatalogue.get().entry(word);
        if (entry.isPresent() && entry.get().number().equals(word)) {
            return true;
        }
        try {
            var state = snapshot().state();
            return !state.knows(new Tag(word)) && !state.nodes().containsKey(new NodeId(word));
        } catch (CommandFailure e) {
            if (entry.isEmpty() || e.exit() == Exit.INTERRUPTED) {
                throw e;
            }
            return true;
        }
    }

    private int explain(@Nullable String number) {
        var entries = number == null ? MessageCatalogue.get().entries() : List.of(entry(number));
        var page = page();
        print(
                () -> number == null
                        ? ExplanationText.list(entries, page)
                        : ExplanationText.one(entries.getFirst(), page),
                () -> Json.document(
                        "ark.explain/1",
                        new Explained(entries.stream()
                                .map(entry -> ExplanationRow.of(entry, Language.ENGLISH))
                                .toList())),
                () -> entries.stream().map(CatalogueEntry::number).toList());
        return Exit.OK.code();
    }

    private static CatalogueEntry entry(String typed) {
        return MessageCatalogue.get()
                .entry(typed)
                .orElseThrow(() -> Exit.NOT_FOUND.failure(
                        "no message has the number {} in this version of ark. Next, for the list: ark why --messages",
                        typed));
    }

    private int ofCluster(Tag name) throws InterruptedException {
        var snapshot = snapshot();
        var why = why(snapshot, name);
        print(
                () -> banner(snapshot) + WhyText.of(why, page(), zone()),
                () -> Json.document("ark.why/1", snapshot, "why", why),
                () -> List.of(why.subject()));
        return Exit.OK.code();
    }

    private WhyView why(ClusterSnapshot snapshot, Tag name) throws InterruptedException {
        if (snapshot.state().knows(name)) {
            var why = WhyView.ofResource(snapshot, name);
            return new ProtectionReader(ark().node())
                    .read(snapshot, name)
                    .map(why::with)
                    .orElse(why);
        }
        if (snapshot.state().nodes().containsKey(new NodeId(name.value()))) {
            return WhyView.ofNode(snapshot, new NodeId(name.value()));
        }
        throw Exit.NOT_FOUND.failure(
                "there is no resource and no node {}. Next: ark resource list, ark node list", name);
    }
}
