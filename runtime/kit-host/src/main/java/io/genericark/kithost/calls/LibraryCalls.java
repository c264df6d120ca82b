package io.genericark.kithost.calls;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.ScriptLibrary;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.TreeMap;
import tools.jackson.core.type.TypeReference;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls a {@link ScriptLibrary} on the class path for a script. Calls that change something check the gate first. */
record LibraryCalls(KitContext ctx) {
    private static final JsonMapper JSON = JsonMapper.shared();

    /** Loaded with the first call, so that unused it costs nothing. */
    private static final class Shared {
        static final Map<String, ScriptLibrary> LIBRARIES = find();

        private Shared() {}

        private static Map<String, ScriptLibrary> find() {
            Map<String, ScriptLibrary> found = new TreeMap<>();
            ServiceLoader.load(ScriptLibrary.class, LibraryCalls.class.getClassLoader())
                    .forEach(library -> found.put(library.name(), library));
            return found;
        }
    }

    Object call(JsonNode arguments) throws KitException, IOException, InterruptedException {
        if (ctx instanceof HostContext host) {
            host.asksElsewhere();
        }
        ScriptLibrary library = library(Arguments.text(arguments, "library"));
        String service = Arguments.text(arguments, "service");
        String operation = Arguments.text(arguments, "operation");
        Map<String, Object> given = map(arguments.path("arguments"));
        boolean changes = library.changes(service, operation) && !isTrial(given);
        if (changes) {
            DryRun.refuse(ctx, library.name() + "." + service + "." + operation);
            ctx.gate().check();
        }
        Map<String, Object> options = map(arguments.path("options"));
        Optional<Answer> answer = BlockingCalls.call(
                () -> answer(library, service, operation, given, options),
                BlockingCalls.within(ctx.timeLeft(), ctx.timeLeft()));
        KitException.Kind unanswered = changes ? KitException.Kind.INDETERMINATE : KitException.Kind.TRANSIENT;
        return answer.orElseThrow(() -> new KitException(unanswered, operation, "the action timed out", ""))
                .value();
    }

    /** Whether EC2 only checks the call and does not execute it. The library rejects DryRun for operations without it. */
    private static boolean isTrial(Map<String, Object> given) {
        return given.entrySet().stream()
                .anyMatch(each -> each.getKey().equalsIgnoreCase("DryRun") && Boolean.TRUE.equals(each.getValue()));
    }

    /** The result of a call. Holds the exception, because the thread in between can throw only some types. */
    private record Answer(Map<String, Object> values, Optional<KitException> thrown) {
        Map<String, Object> value() throws KitException {
            if (thrown.isPresent()) {
                throw thrown.get();
            }
            return values;
        }
    }

    private Answer answer(
            ScriptLibrary library,
            String service,
            String operation,
            Map<String, Object> given,
            Map<String, Object> options) {
        try {
            return new Answer(library.call(ctx, service, operation, given, options), Optional.empty());
        } catch (KitException e) {
            return new Answer(Map.of(), Optional.of(e));
        }
    }

    private static ScriptLibrary library(String name) throws KitException {
        ScriptLibrary library = Shared.LIBRARIES.get(name);
        if (library == null) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    "ctx." + name + " is not available",
                    "its library is missing from this installation",
                    "start the node from a complete installation");
        }
        return library;
    }

    private static Map<String, Object> map(JsonNode value) {
        return value.isObject() ? JSON.convertValue(value, new TypeReference<Map<String, Object>>() {}) : Map.of();
    }
}
