package io.genericark.authoring;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The type declarations of script kits, {@code ark.d.ts} and {@code ark.pyi}, which each installation carries. Blocks on the disk. */
public record KitTypes(Path directory) {
    private static final Pattern MEMBER = Pattern.compile("^ {4}(?:readonly |def |async def )?(\\w+)\\??[(:<]");

    /** The declarations that come with the running program. */
    public static KitTypes ofThisInstallation() {
        return new KitTypes(
                Path.of(Objects.requireNonNullElse(System.getProperty("ark.home"), "/opt/ark"), "scripts", "types"));
    }

    /**
     * Annotates a kit that a template has just written, and puts the declarations next to it, where editors find them without any
     * setting. Declarations that are already there are kept.
     *
     * @return the declarations next to the kit; empty if its language has none, or this installation lacks them
     */
    public Optional<Path> addTo(Path kit) throws IOException {
        Optional<Path> types = of(kit);
        if (types.isEmpty()) {
            return types;
        }
        Path copy = kit.resolveSibling(String.valueOf(types.get().getFileName()));
        if (!Files.exists(copy, LinkOption.NOFOLLOW_LINKS)) {
            Files.copy(types.get(), copy);
        }
        String text = Files.readString(kit);
        Files.writeString(kit, isPython(kit) ? typedPython(text) : typedJavaScript(text));
        return Optional.of(copy);
    }

    /**
     * The names that a type has in the language of a script. A test requires that those of {@code Context} are what kits are given.
     *
     * @return empty if this installation lacks the declarations
     */
    public SortedSet<String> members(Path script, String type) throws IOException {
        SortedSet<String> names = new TreeSet<>();
        Optional<Path> types = of(script);
        if (types.isPresent()) {
            Pattern beginning = Pattern.compile(" *(?:class|interface) " + type + "\\b.*");
            Files.readAllLines(types.get()).stream()
                    .dropWhile(line -> !beginning.matcher(line).matches())
                    .skip(1)
                    .takeWhile(line -> line.isBlank() || line.startsWith("    "))
                    .flatMap(line -> MEMBER.matcher(line).results())
                    .forEach(member -> names.add(Objects.requireNonNull(member.group(1))));
        }
        return names;
    }

    private Optional<Path> of(Path script) {
        return Optional.of(directory.resolve(isPython(script) ? "ark.pyi" : "ark.d.ts"))
                .filter(types -> script.toString().matches(".*\\.(py|m?js)") && Files.isRegularFile(types));
    }

    private static boolean isPython(Path script) {
        return script.toString().endsWith(".py");
    }

    private static String typedJavaScript(String text) {
        return "/// <reference path=\"./ark.d.ts\" />\n"
                + text.replaceFirst("(?m)^export const kit\\b", "/** @type {ark.Kit} */\n$0")
                        .replaceAll("(function \\w+\\(|= (?:async )?\\()ctx\\b", "$1/** @type {ark.Context} */ ctx");
    }

    /** Does not import {@code typing}, which would slow down each start of the kit in the sandbox. */
    private static String typedPython(String text) {
        return text.replaceFirst("(?m)^kit = ", """
                        TYPE_CHECKING = False
                        if TYPE_CHECKING:
                            import ark  # ark.pyi, which only your editor reads

                        kit: "ark.Kit" =\s""").replaceAll("(def \\w+\\()ctx\\b", "$1ctx: \"ark.Context\"");
    }
}
