package io.genericark.shell.command;

import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.messages.Language;
import io.genericark.shell.command.cluster.ClusterCommand;
import io.genericark.shell.command.cluster.ConfigCommand;
import io.genericark.shell.command.cluster.DefinitionFile;
import io.genericark.shell.command.cluster.ImportCommand;
import io.genericark.shell.command.cluster.InitCommand;
import io.genericark.shell.command.common.Ark;
import io.genericark.shell.command.completion.Completions;
import io.genericark.shell.command.drill.DrillCommand;
import io.genericark.shell.command.help.HelpText;
import io.genericark.shell.command.history.HistoryCommand;
import io.genericark.shell.command.history.LogsCommand;
import io.genericark.shell.command.kit.KitCommand;
import io.genericark.shell.command.kit.PluginCommand;
import io.genericark.shell.command.kit.SecretCommand;
import io.genericark.shell.command.node.NodeCommand;
import io.genericark.shell.command.resource.DataCommand;
import io.genericark.shell.command.resource.FailoverCommand;
import io.genericark.shell.command.resource.ResourceCommand;
import io.genericark.shell.command.resource.ServiceCommand;
import io.genericark.shell.command.resource.SwitchoverCommand;
import io.genericark.shell.command.status.AlertCommand;
import io.genericark.shell.command.status.DiffCommand;
import io.genericark.shell.command.status.DoctorCommand;
import io.genericark.shell.command.status.SimulateCommand;
import io.genericark.shell.command.status.StatusCommand;
import io.genericark.shell.command.status.WhyCommand;
import io.genericark.shell.command.syntax.Durations;
import io.genericark.shell.command.syntax.TimeSyntax;
import io.genericark.shell.command.syntax.TypedTime;
import io.genericark.shell.command.vip.VipCommand;
import io.genericark.shell.line.TypingSlips;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Console;
import io.genericark.shell.session.DeclinedException;
import io.genericark.shell.session.Exit;
import io.genericark.shell.session.NodeAccess;
import java.lang.reflect.InvocationTargetException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.IFactory;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/** The command grammar, ready to run. One-shot commands, scripts, the shell and the demo all use it. */
public final class ArkCommandLine {
    /** The only section of picocli's help. */
    private static final String HELP = "help";

    /** All top-level commands, in the order of the reference. */
    private static final List<Class<?>> COMMANDS = List.of(
            StatusCommand.class,
            DoctorCommand.class,
            DiffCommand.class,
            WhyCommand.class,
            UiCommand.class,
            SwitchoverCommand.class,
            FailoverCommand.class,
            ResourceCommand.class,
            ServiceCommand.class,
            NodeCommand.class,
            DataCommand.class,
            SimulateCommand.class,
            DrillCommand.class,
            HistoryCommand.class,
            LogsCommand.class,
            SupportBundleCommand.class,
            AlertCommand.class,
            KitCommand.class,
            PluginCommand.class,
            SecretCommand.class,
            ClusterCommand.class,
            ImportCommand.class,
            VipCommand.class,
            InitCommand.class,
            ConfigCommand.class,
            CompletionCommand.class,
            VersionCommand.class,
            HelpCommand.class);

    private static final PartialGrammar GRAMMAR = new PartialGrammar(COMMANDS);

    private ArkCommandLine() {}

    /** Runs one command and returns its exit code. Builds only that command's grammar: the whole one takes longer than most commands. */
    public static int execute(Console console, Map<String, String> environment, List<String> words) {
        var localized = console.in(Language.of(environment));
        return partial(() -> new Ark(localized, environment), localized, words).execute(words.toArray(String[]::new));
    }

    /** Runs a command for the web UI. {@code @FILE} arguments are not expanded, because it may not read such files. */
    public static int execute(NodeAccess node, Console console, List<String> words) {
        return partial(() -> new Ark(console, node), console, words)
                .setExpandAtFiles(false)
                .execute(words.toArray(String[]::new));
    }

    /** Runs one of the {@link EverydayCommands} inside a node. Any other line gets only the exit code of a usage error. */
    public static int executeIfEveryday(NodeAccess node, Console console, List<String> words) {
        var line = create(new Ark(console, node), console, root -> GRAMMAR.addNamed(root, words));
        var usual = line.getExecutionStrategy();
        var code = line.setExpandAtFiles(false)
                .setParameterExceptionHandler((_, _) -> Exit.USAGE.code())
                .setExecutionStrategy(
                        parsed -> EverydayCommands.isAllowed(parsed) ? usual.execute(parsed) : Exit.USAGE.code())
                .execute(words.toArray(String[]::new));
        // a newer client may know the topic or the number
        return code == Exit.NOT_FOUND.code() && EverydayCommands.isLookup(words) ? Exit.USAGE.code() : code;
    }

    /** The grammar for these words. A usage error is explained with the whole one, because the advice may name any command. */
    private static CommandLine partial(Supplier<Ark> ark, Console console, List<String> words) {
        var line = create(ark.get(), console, root -> GRAMMAR.addNamed(root, words));
        return line.setParameterExceptionHandler((e, args) -> {
            var whole = create(ark.get(), console, GRAMMAR::addAll).setExpandAtFiles(line.isExpandAtFiles());
            return whole.getParameterExceptionHandler()
                    .handleParseException(usageError(whole, args).orElse(e), args);
        });
    }

    /** Empty if the grammar accepts the words, and only their command has refused them. */
    private static Optional<ParameterException> usageError(CommandLine grammar, String[] words) {
        try {
            grammar.parseArgs(words);
            return Optional.empty();
        } catch (ParameterException e) {
            return Optional.of(e);
        }
    }

    /**
     * Builds the command line.
     *
     * @param environment where ARK_SOCKET is looked up
     */
    public static CommandLine create(Console console, Map<String, String> environment) {
        return create(new Ark(console, environment), console, GRAMMAR::addAll);
    }

    /**
     * Builds the command line for completion.
     *
     * @param typed the words up to the cursor; names that depend on them are looked up when they are asked for
     */
    public static CommandLine completing(Console console, NodeAccess node, List<String> typed) {
        var before = typed.subList(0, typed.size() - 1);
        return create(
                new Ark(console, node, typed),
                console,
                before.isEmpty() ? GRAMMAR::addNames : root -> GRAMMAR.addNamed(root, before));
    }

    /** Builds the command line for commands that ask this node, whatever their options say. */
    public static CommandLine on(NodeAccess node, Console console) {
        return create(new Ark(console, node), console, GRAMMAR::addAll);
    }

    private static CommandLine create(Ark ark, Console console, Consumer<CommandLine> addCommands) {
        CommandLine.tracer().setLevel(CommandLine.TraceLevel.OFF); // it warns of a single quote in a value
        var root = new CommandLine(ark, new Factory(ark));
        addCommands.accept(root);
        var history = root.getSubcommands().get("history");
        if (history != null) {
            history.setAllowSubcommandsAsOptionParameters(true); // a resource may be called report
        }
        return root.setOut(console.out())
                .setErr(console.err())
                .setHelpSectionKeys(List.of(HELP))
                .setHelpSectionMap(Map.of(HELP, help -> new HelpText(console.page()).of(help.commandSpec())))
                .setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF))
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setAbbreviatedOptionsAllowed(false)
                .registerConverter(Tag.class, Tag::new)
                .registerConverter(NodeId.class, NodeId::new)
                .registerConverter(Duration.class, Durations::parse)
                .registerConverter(TypedTime.class, TimeSyntax::convert)
                .setExecutionStrategy(parsed -> {
                    warnOfSlips(ark, parsed.originalArgs());
                    return new CommandLine.RunLast().execute(parsed);
                })
                .setParameterExceptionHandler((e, args) -> {
                    var code = explain(console, e, List.of(args));
                    warnOfSlips(ark, List.of(args)); // such a quote does not keep the words of a value together
                    return code;
                })
                .setExecutionExceptionHandler((e, cmd, parsed) -> explain(console, e, parsed));
    }

    private static void warnOfSlips(Ark ark, List<String> words) {
        TypingSlips.of(UsageProblem.withoutGeneralOptions(words)).forEach(slip -> ark.printErr("warning: {}", slip));
    }

    private static int explain(Console console, ParameterException e, List<String> words) {
        var problem = UsageProblem.of(e, words);
        console.printErr("ark: " + console.language().text(problem.text()));
        console.printErr(console.language().text(problem.advice()));
        return Exit.USAGE.code();
    }

    private static int explain(Console console, Exception e, ParseResult parsed) throws Exception {
        console.out().flush();
        if (e instanceof CommandFailure trouble) {
            console.printErr("ark: " + console.language().text(trouble.message()));
            return trouble.exit().code();
        }
        if (e instanceof DeclinedException) {
            console.printErr(console.language().text("nothing was done"));
            return Exit.FAILED.code();
        }
        if (e instanceof InterruptedException) {
            Thread.currentThread().interrupt();
            return Exit.INTERRUPTED.code();
        }
        throw new IllegalStateException(
                "ark " + String.join(" ", parsed.originalArgs()) + " failed unexpectedly; please report it", e);
    }

    /** Passes the root to completions, and the grammar to commands that run other commands; creates everything else as usual. */
    private record Factory(Ark ark) implements IFactory {
        @Override
        public <K> K create(Class<K> type) throws Exception {
            DefinitionFile.Grammar grammar = ArkCommandLine::on;
            try {
                for (var constructor : type.getDeclaredConstructors()) {
                    var parameters = List.of(constructor.getParameterTypes());
                    constructor.trySetAccessible();
                    if (parameters.equals(List.of(Ark.class))) {
                        return type.cast(constructor.newInstance(ark));
                    }
                    if (parameters.equals(List.of(DefinitionFile.Grammar.class))) {
                        return type.cast(constructor.newInstance(grammar));
                    }
                }
                var created = CommandLine.defaultFactory().create(type);
                if (created instanceof Completions completions) {
                    completions.bind(ark);
                }
                return created;
            } catch (InvocationTargetException e) {
                throw new IllegalStateException("cannot create " + type, e);
            }
        }
    }
}
