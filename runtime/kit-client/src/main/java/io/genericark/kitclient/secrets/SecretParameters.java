package io.genericark.kitclient.secrets;

import io.genericark.api.KitException;
import io.genericark.text.Passwords;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/**
 * The parameters of a resource with the value {@code secret:NAME}. The kit gets the text of that secret from its node; everywhere
 * else only the name is visible. If no valid name follows {@code secret:}, the value is an ordinary text.
 */
public final class SecretParameters {
    private final Map<String, String> given;
    private final SecretFiles files;
    private final Path directory;
    private final Map<String, String> names = new TreeMap<>();

    /**
     * Reads no secret yet.
     *
     * @param given the parameters of a resource, by name
     * @param directory the secrets of this node
     */
    public SecretParameters(Map<String, String> given, Path directory) {
        this.given = Map.copyOf(given);
        this.directory = directory;
        files = new SecretFiles(directory);
        given.forEach((parameter, text) -> Passwords.secretIn(text).ifPresent(name -> names.put(parameter, name)));
    }

    /** The files with the values, by parameter name. */
    public Map<String, Path> files() {
        var paths = new TreeMap<String, Path>();
        names.forEach((parameter, name) -> paths.put(parameter, directory.resolve(name)));
        return paths;
    }

    /**
     * Returns all parameters with the text of the secrets, which is masked from now on, as are the passwords in clear text.
     *
     * @throws KitException of kind DENIED, with the parameter, what is wrong with its file, and how to fix it
     */
    public Map<String, String> read(Masking masking) throws KitException {
        var values = new HashMap<>(given);
        given.forEach(masking::addPasswordsIn);
        for (var each : names.entrySet()) {
            var value = read(each.getKey(), each.getValue());
            masking.addKnownToKit(value);
            values.put(each.getKey(), value);
        }
        return values;
    }

    /** Problems with the secrets on this node, by parameter name. */
    public Map<String, KitException> problems() {
        var problems = new TreeMap<String, KitException>();
        names.forEach((parameter, name) -> {
            try {
                read(parameter, name);
            } catch (KitException e) {
                problems.put(parameter, e);
            }
        });
        return problems;
    }

    private String read(String parameter, String name) throws KitException {
        try {
            return files.read(name);
        } catch (KitException e) {
            throw new KitException(
                    e.kind(), "parameter " + parameter + " has no value, because " + e.what(), e.why(), e.next());
        }
    }
}
