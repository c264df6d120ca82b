package io.genericark.shell;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ConditionalExpressionTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LambdaExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.NewClassTree;
import com.sun.source.tree.ParenthesizedTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.SwitchExpressionTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.VariableTree;
import com.sun.source.tree.YieldTree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Reads from the sources which texts the code can pass to a call. It follows concatenations, conditions, {@code Message.of}, variables,
 * parameters and methods by their names. A value that only the running program knows is {@link #VALUE}. A string is a literal.
 */
final class SourceTexts {
    static final String VALUE = "71";

    private static final int DEEPEST = 7;
    private static final int MOST_VARIANTS = 200;
    private static final List<Message> UNKNOWN = List.of(Message.literal(VALUE));

    private final List<Source> sources = new ArrayList<>();
    private final Map<String, List<Source>> sourcesByName = new HashMap<>();
    private final Map<String, List<MethodTree>> methodsByName = new HashMap<>();
    private final IdentityHashMap<Tree, Scope> scopes = new IdentityHashMap<>();

    /** The arguments of the calls that are being followed. */
    private final IdentityHashMap<VariableTree, List<Message>> bound = new IdentityHashMap<>();

    /** @param file the name of its class */
    record Text(String file, Message message) {
        Text(String file, String text) {
            this(file, Message.literal(text));
        }

        String text() {
            return message.text().replaceAll("(" + VALUE + ")+", VALUE);
        }
    }

    private record Call(String callee, List<? extends ExpressionTree> arguments) {}

    private record Source(
            String path, String name, List<Call> calls, List<MethodTree> methods, List<VariableTree> variables) {}

    private record Scope(Source source, @Nullable MethodTree method) {}

    SourceTexts(Path root, List<String> directories) {
        var compiler = ToolProvider.getSystemJavaCompiler();
        try (var files = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            var paths = new ArrayList<Path>();
            for (var directory : directories) {
                try (var all = Files.walk(root.resolve(directory))) {
                    all.filter(file -> file.toString().endsWith(".java"))
                            .sorted()
                            .forEach(paths::add);
                }
            }
            var task = (JavacTask)
                    compiler.getTask(null, files, null, null, null, files.getJavaFileObjectsFromPaths(paths));
            task.parse().forEach(this::index);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * The texts of one argument.
     *
     * @param files a regular expression for a part of the path
     * @param callee a regular expression such as {@code tx\.info} or {@code new Problem}
     */
    List<Text> argument(String files, String callee, int position) {
        return calls(files, callee).stream()
                .filter(call -> position < call.arguments().size())
                .flatMap(call -> texts(
                        call.arguments().get(position), of(call.arguments().get(position), 0)))
                .toList();
    }

    /** The texts of calls that take a template at this position, and its values after it. */
    List<Text> template(String files, String callee, int position) {
        return calls(files, callee).stream()
                .map(call -> call.arguments().subList(position, call.arguments().size()))
                .flatMap(arguments -> texts(arguments.getFirst(), filled(arguments, 0)))
                .toList();
    }

    /** The texts that the methods of this name return. */
    List<Text> result(String files, String method) {
        var found = in(files)
                .flatMap(source -> source.methods().stream())
                .filter(each -> each.getName().toString().matches(method))
                .flatMap(each -> texts(each, returned(each, 0)))
                .toList();
        return required(found, files + " " + method);
    }

    /** The texts of all concatenations, and all literals. */
    List<Text> concatenations(String files) {
        var paths = in(files).map(Source::path).collect(Collectors.toSet());
        return scopes.keySet().stream()
                .filter(tree -> paths.contains(scope(tree).source().path()))
                .filter(tree -> tree.getKind() == Tree.Kind.PLUS || tree.getKind() == Tree.Kind.STRING_LITERAL)
                .flatMap(tree -> texts(tree, of(tree, 0)))
                .toList();
    }

    private List<Source> named(String name) {
        return sourcesByName.getOrDefault(name, List.of());
    }

    private Stream<Source> in(String files) {
        var pattern = Pattern.compile(files);
        return sources.stream().filter(source -> pattern.matcher(source.path()).find());
    }

    private List<Call> calls(String files, String callee) {
        var pattern = Pattern.compile(callee);
        var found = in(files)
                .flatMap(source -> source.calls().stream())
                .filter(call -> pattern.matcher(call.callee()).matches())
                .toList();
        return required(found, files + " " + callee);
    }

    /** Fails if nothing was found: after a rename, a check must not pass for that reason. */
    private static <T> List<T> required(List<T> found, String what) {
        if (found.isEmpty()) {
            throw new IllegalArgumentException("not in the sources: " + what);
        }
        return found;
    }

    private Stream<Text> texts(Tree at, List<Message> variants) {
        return variants.stream()
                .distinct()
                .map(text -> new Text(scope(at).source().name(), text));
    }

    private Scope scope(Tree tree) {
        return Objects.requireNonNull(scopes.get(tree));
    }

    private List<Message> of(@Nullable Tree tree, int depth) {
        if (tree == null || depth > DEEPEST) {
            return UNKNOWN;
        }
        return switch (tree) {
            case LiteralTree literal when literal.getValue() instanceof String text -> List.of(Message.literal(text));
            case ParenthesizedTree inner -> of(inner.getExpression(), depth);
            case BinaryTree sum
            when sum.getKind() == Tree.Kind.PLUS ->
                joined(of(sum.getLeftOperand(), depth), of(sum.getRightOperand(), depth));
            case ConditionalExpressionTree choice ->
                any(Stream.of(choice.getTrueExpression(), choice.getFalseExpression()), depth);
            case SwitchExpressionTree choice ->
                any(
                        choice.getCases().stream()
                                .flatMap(each -> each.getBody() instanceof ExpressionTree value
                                        ? Stream.of(value)
                                        : results(each, Tree.Kind.YIELD)),
                        depth);
            case IdentifierTree name -> variable(name.getName().toString(), scope(name), depth + 1);
            case MemberSelectTree id
            when id.getExpression().toString().equals("MessageId") ->
                List.of(Message.of(MessageId.valueOf(id.getIdentifier().toString())));
            case MemberSelectTree empty when empty.toString().equals("Message.EMPTY") -> List.of(Message.EMPTY);
            case MemberSelectTree member ->
                named(
                                member.getExpression() instanceof IdentifierTree type
                                        ? type.getName().toString()
                                        : "")
                        .stream()
                        .findFirst()
                        .map(source -> variable(member.getIdentifier().toString(), new Scope(source, null), depth + 1))
                        .orElse(UNKNOWN);
            case MethodInvocationTree call -> call(call, depth);
            default -> UNKNOWN;
        };
    }

    private List<Message> any(Stream<? extends Tree> trees, int depth) {
        var all = trees.flatMap(each -> of(each, depth).stream()).distinct().toList();
        return all.isEmpty() ? UNKNOWN : all;
    }

    private List<Message> variable(String name, Scope scope, int depth) {
        var method = scope.method();
        var named = scope.source().variables().stream()
                .filter(each -> each.getName().contentEquals(name))
                .toList();
        var local = named.stream()
                .filter(each -> Objects.equals(scope(each).method(), method))
                .toList();
        var declared = local.isEmpty()
                ? named.stream().filter(each -> scope(each).method() == null).toList()
                : local;
        var position = method == null || declared.isEmpty()
                ? -1
                : method.getParameters().indexOf(declared.getFirst());
        if (position >= 0 && bound.containsKey(declared.getFirst())) {
            return Objects.requireNonNull(bound.get(declared.getFirst()));
        }
        if (method != null && position >= 0) {
            return any(
                    scope.source().calls().stream()
                            .filter(call -> method.getName().contentEquals(call.callee()))
                            .filter(call -> call.arguments().size()
                                    == method.getParameters().size())
                            .map(call -> call.arguments().get(position)),
                    depth);
        }
        return any(declared.stream().flatMap(each -> Stream.ofNullable(each.getInitializer())), depth);
    }

    private List<Message> call(MethodInvocationTree call, int depth) {
        var callee = callee(call);
        if (callee.equals("Message.of")) {
            return filled(call.getArguments(), depth);
        }
        if (callee.equals("Message.unstructured") || callee.equals("Message.literal")) {
            return of(call.getArguments().getFirst(), depth).stream()
                    .map(each -> callee.endsWith("literal") ? each : Message.unstructured(each.text()))
                    .toList();
        }
        var dot = callee.lastIndexOf('.');
        var name = callee.substring(dot + 1);
        var owner = callee.substring(0, Math.max(0, dot));
        var own = dot < 0 ? List.of(scope(call).source()) : named(owner);
        var methods = methodsByName.getOrDefault(name, List.of()).stream()
                .filter(each -> own.isEmpty()
                        || own.stream()
                                .anyMatch(source -> source.path()
                                        .equals(scope(each).source().path())))
                .filter(each ->
                        each.getParameters().size() == call.getArguments().size())
                .toList();
        if (methods.size() != 1) {
            return UNKNOWN;
        }
        var method = methods.getFirst();
        var type = String.valueOf(method.getReturnType());
        if (!type.matches("Message|MessageId") && (!type.equals("String") || own.isEmpty())) {
            return UNKNOWN;
        }
        for (var i = 0; i < call.getArguments().size(); i++) {
            bound.put(method.getParameters().get(i), of(call.getArguments().get(i), depth + 1));
        }
        var results = returned(method, depth + 1);
        method.getParameters().forEach(bound::remove);
        return results;
    }

    private List<Message> returned(MethodTree method, int depth) {
        return any(results(method, Tree.Kind.RETURN).filter(each -> each.getKind() != Tree.Kind.NULL_LITERAL), depth);
    }

    private List<Message> filled(List<? extends ExpressionTree> arguments, int depth) {
        var all = new ArrayList<Message>();
        for (var template : of(arguments.getFirst(), depth)) {
            var places = template.text().split("\\{}", -1).length - 1;
            var variants = List.of(List.<Message>of());
            for (var i = 1; i <= places; i++) {
                var values = i < arguments.size() ? of(arguments.get(i), depth) : UNKNOWN;
                variants = combined(
                        variants,
                        values,
                        (first, value) ->
                                Stream.concat(first.stream(), Stream.of(value)).toList());
            }
            variants.forEach(values -> all.add(
                    template.id() == null ? new Message(template.text(), values) : template.withValues(values)));
        }
        return all;
    }

    private static List<Message> joined(List<Message> left, List<Message> right) {
        return combined(left, right, (first, second) -> Message.literal(first.text() + second.text()));
    }

    private static <T> List<T> combined(List<T> left, List<Message> right, BiFunction<T, Message, T> combine) {
        return left.stream()
                .flatMap(first -> right.stream().map(second -> combine.apply(first, second)))
                .distinct()
                .limit(MOST_VARIANTS)
                .toList();
    }

    /** The values of the return or yield statements of this tree itself. */
    private static Stream<Tree> results(Tree of, Tree.Kind kind) {
        var found = new ArrayList<Tree>();
        new TreeScanner<@Nullable Void, @Nullable Void>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
                if (tree instanceof ReturnTree statement && kind == Tree.Kind.RETURN) {
                    found.add(statement.getExpression());
                } else if (tree instanceof YieldTree statement && kind == Tree.Kind.YIELD) {
                    found.add(statement.getValue());
                } else if (!(tree instanceof LambdaExpressionTree)) {
                    super.scan(tree, null);
                }
                return null;
            }
        }.scan(of, null);
        return found.stream().filter(Objects::nonNull);
    }

    private static String callee(MethodInvocationTree call) {
        return switch (call.getMethodSelect()) {
            case MemberSelectTree member ->
                (member.getExpression() instanceof IdentifierTree owner ? owner.getName() : "?") + "."
                        + member.getIdentifier();
            case ExpressionTree name -> name.toString();
        };
    }

    private void index(CompilationUnitTree unit) {
        var path = unit.getSourceFile().getName();
        var name = path.substring(path.lastIndexOf('/') + 1, path.lastIndexOf('.'));
        var source = new Source(path, name, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
        sources.add(source);
        sourcesByName.computeIfAbsent(name, _ -> new ArrayList<>()).add(source);
        new TreeScanner<@Nullable Void, Scope>() {
            @Override
            public @Nullable Void scan(@Nullable Tree tree, Scope outer) {
                if (tree == null) {
                    return null;
                }
                var scope = tree instanceof MethodTree method ? new Scope(source, method) : outer;
                scopes.put(tree, scope);
                switch (tree) {
                    case MethodTree method -> source.methods().add(method);
                    case VariableTree variable -> source.variables().add(variable);
                    case MethodInvocationTree call -> source.calls().add(new Call(callee(call), call.getArguments()));
                    case NewClassTree call ->
                        source.calls().add(new Call("new " + call.getIdentifier(), call.getArguments()));
                    default -> {}
                }
                return super.scan(tree, scope);
            }
        }.scan(unit, new Scope(source, null));
        source.methods()
                .forEach(method -> methodsByName
                        .computeIfAbsent(method.getName().toString(), _ -> new ArrayList<>())
                        .add(method));
    }
}
