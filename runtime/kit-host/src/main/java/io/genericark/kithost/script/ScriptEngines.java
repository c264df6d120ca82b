package io.genericark.kithost.script;

import io.genericark.api.RecoveryKit;
import io.genericark.kithost.script.PolyglotEngine.Language;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** The script engines of this process, one for each language. Thread-safe. */
public final class ScriptEngines {
    private static final Map<Language, SharedEngine> ENGINES = Map.of(
            Language.JAVASCRIPT, new SharedEngine(Language.JAVASCRIPT.id),
            Language.PYTHON, new SharedEngine(Language.PYTHON.id));

    private ScriptEngines() {}

    static SharedEngine of(Language language) {
        return Objects.requireNonNull(ENGINES.get(language));
    }

    /**
     * Stops the engines that have run no script since the last call, and returns their languages. Blocks.
     *
     * @param needed kits whose engines keep running, so that a takeover does not wait for one
     */
    public static List<String> stopIdle(Collection<RecoveryKit> needed) {
        List<String> stopped = new ArrayList<>();
        for (Language language : Language.values()) {
            boolean isNeeded =
                    needed.stream().anyMatch(kit -> kit instanceof FunctionKit script && script.runsOn(language));
            if (!isNeeded && of(language).stopIfIdle()) {
                stopped.add(language.id);
            }
        }
        return stopped;
    }
}
