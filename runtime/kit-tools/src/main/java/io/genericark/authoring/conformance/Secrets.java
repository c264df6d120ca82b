package io.genericark.authoring.conformance;

import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterSpec.Bounds;
import io.genericark.api.ParameterType;
import io.genericark.authoring.conformance.ContractTest.Broken;
import io.genericark.authoring.conformance.ContractTest.NotTried;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.release.ReleaseFiles;
import io.genericark.text.Passwords;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;

/** Runs actions with secret parameters, and searches for their values where other users could read them. */
final class Secrets {

    private static final int DISTINCTIVE = 6;
    private static final String NEXT =
            "pass secrets in the environment, in a file or on standard input, and do not log them";

    private Secrets() {}

    static String stayHidden(KitFixture fixture) throws Exception {
        Map<String, String> inParameters = inParameters(fixture);
        Map<String, String> secrets = new TreeMap<>(inParameters);
        secrets.putAll(inFiles(fixture));
        if (secrets.isEmpty()) {
            throw new NotTried("no parameter name suggests a secret, and the kit uses no secret of the node");
        }
        Map<String, String> parameters = new TreeMap<>(fixture.subject().parameters());
        parameters.putAll(inParameters);
        List<String> said = new ArrayList<>();
        try (ArgumentWatch watch = ArgumentWatch.start(secrets)) {
            for (KitAction action : List.of(KitAction.RESTORE, KitAction.QUICK_CHECK, KitAction.REMOVE)) {
                FromHost.Finished finished = fixture.act(action, parameters, fixture.timeout(action));
                said.add(finished.reason() + " " + finished.warning());
            }
            if (watch.seen().isPresent()) {
                throw new Broken(watch.seen().get(), NEXT);
            }
        }
        fixture.log().forEach(line -> said.add(line.text()));
        for (Map.Entry<String, String> secret : secrets.entrySet()) {
            hidden(secret, said, fixture.place().directory());
        }
        return String.join(", ", secrets.keySet());
    }

    private static void hidden(Map.Entry<String, String> secret, List<String> said, Path directory)
            throws Broken, IOException {
        if (said.stream().anyMatch(text -> text.contains(secret.getValue()))) {
            throw new Broken("the value of " + secret.getKey() + " appears in a message or in the log", NEXT);
        }
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : (Iterable<Path>) files.filter(Files::isRegularFile)::iterator) {
                // ark itself saves the parameters for a forced stop, which is no fault of the kit
                if (!ReleaseFiles.isRequest(file) && text(file).contains(secret.getValue())) {
                    throw new Broken(
                            "the value of " + secret.getKey() + " was written to " + directory.relativize(file)
                                    + " (the output of actions and the release steps are kept in files)",
                            NEXT);
                }
            }
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static String text(Path file) throws IOException {
        return new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
    }

    /** The secrets of the node, if the kit may use them. */
    private static Map<String, String> inFiles(KitFixture fixture) throws IOException {
        Map<String, String> secrets = new TreeMap<>();
        Path directory = fixture.subject().secrets();
        if (fixture.kit().needs().contains("secrets") && Files.isDirectory(directory)) {
            try (Stream<Path> files = Files.list(directory)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    String value = text(file).strip();
                    if (value.length() >= DISTINCTIVE) {
                        secrets.put(String.valueOf(file.getFileName()), value);
                    }
                }
            }
        }
        return secrets;
    }

    /** The secret parameters as given; a missing one gets a unique value that can be searched for. */
    private static Map<String, String> inParameters(KitFixture fixture) {
        Map<String, String> secrets = new TreeMap<>();
        for (ParameterSpec spec : fixture.kit().descriptor().parameters()) {
            if (Passwords.isPassword(spec.name()) && spec.type() == ParameterType.TEXT) {
                String given = fixture.subject().parameters().getOrDefault(spec.name(), "");
                if (given.length() >= DISTINCTIVE) {
                    secrets.put(spec.name(), given);
                } else if (given.isEmpty() && spec.bounds() instanceof Bounds.Any) {
                    secrets.put(spec.name(), "canary-" + UUID.randomUUID());
                }
            }
        }
        return secrets;
    }
}
