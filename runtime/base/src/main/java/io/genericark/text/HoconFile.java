package io.genericark.text;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigIncludeContext;
import com.typesafe.config.ConfigIncluder;
import com.typesafe.config.ConfigIncluderFile;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigOriginFactory;
import com.typesafe.config.ConfigParseOptions;
import com.typesafe.config.ConfigSyntax;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses HOCON files, and the files that they include, as {@link TextFile} reads them. Blocks on the file system. */
public final class HoconFile {
    private static final String PROPERTIES = ".properties";
    private static final String JSON = ".json";
    private static final List<String> ENDINGS = List.of(".conf", JSON, PROPERTIES);
    private static final int MAX_DEPTH = 50;

    /** Quoted text and comments, which are skipped, or a quote that word processors and shells use at the start of a key or value. */
    private static final Pattern FOREIGN_QUOTE = Pattern.compile(
            "(?s:\"{3}.*?\"{3,})|\"(?:[^\"\\\\\\n]++|\\\\.)*+\"|(?:#|//).*|(?:^|[=:,\\[{])\\h*+(?<quote>['‘’‚“”„«»＂＇])",
            Pattern.MULTILINE);

    private HoconFile() {}

    /**
     * Parses a file without resolving its substitutions.
     *
     * @throws IOException when it cannot be read
     * @throws ConfigException when it is not valid; the message begins with file and line
     */
    public static Config parse(Path file) throws IOException {
        return parse(file, 0);
    }

    private static Config parse(Path file, int depth) throws IOException {
        if (depth > MAX_DEPTH) {
            throw new IOException(file + " is included " + MAX_DEPTH + " levels deep; probably it includes itself");
        }
        String text = TextFile.read(file);
        ConfigSyntax syntax = syntax(file.toString());
        if (syntax != ConfigSyntax.PROPERTIES) {
            refuseForeignQuotes(file, text);
        }
        return ConfigFactory.parseString(
                text,
                ConfigParseOptions.defaults()
                        .setSyntax(syntax)
                        .setOriginDescription(file.toString())
                        .setIncluder(new Includes(file, depth, Optional.empty())));
    }

    /** HOCON takes them for text, so {@code '/var/lib/ark'} would be a relative path. The parser does not tell how a value was quoted. */
    private static void refuseForeignQuotes(Path file, String text) {
        Matcher found = FOREIGN_QUOTE.matcher(text);
        while (found.find()) {
            if (found.group("quote") != null) {
                throw new ForeignQuotesException(
                        file, (int) text.substring(0, found.end()).lines().count());
            }
        }
    }

    private static ConfigSyntax syntax(String name) {
        if (name.endsWith(PROPERTIES)) {
            return ConfigSyntax.PROPERTIES;
        }
        return name.endsWith(JSON) ? ConfigSyntax.JSON : ConfigSyntax.CONF;
    }

    /**
     * Finds included files next to the including one, as the library does.
     *
     * @param library for everything else, such as URLs
     */
    private record Includes(Path including, int depth, Optional<ConfigIncluder> library)
            implements ConfigIncluder, ConfigIncluderFile {

        @Override
        public ConfigIncluder withFallback(ConfigIncluder fallback) {
            return new Includes(including, depth, Optional.of(fallback));
        }

        @Override
        public ConfigObject include(ConfigIncludeContext context, String what) {
            List<Path> files = (ENDINGS.stream().anyMatch(what::endsWith) ? Stream.of("") : ENDINGS.stream())
                    .map(ending -> including.resolveSibling(what + ending))
                    .filter(Files::isRegularFile)
                    .toList();
            return files.stream()
                    .map(this::parsed)
                    .reduce(ConfigObject::withFallback)
                    .or(() -> library.map(it -> it.include(context, what)))
                    .orElseThrow();
        }

        @Override
        public ConfigObject includeFile(ConfigIncludeContext context, File what) {
            return !what.isFile() && library.orElseThrow() instanceof ConfigIncluderFile files
                    ? files.includeFile(context, what)
                    : parsed(what.toPath());
        }

        private ConfigObject parsed(Path file) {
            try {
                return parse(file, depth + 1).root();
            } catch (IOException e) {
                throw new ConfigException.IO(
                        ConfigOriginFactory.newFile(including.toString()), String.valueOf(e.getMessage()), e);
            }
        }
    }
}
