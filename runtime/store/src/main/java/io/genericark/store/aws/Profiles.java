package io.genericark.store.aws;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The profiles in {@code ~/.aws/credentials} and {@code ~/.aws/config}, or the files that the variables of the AWS SDKs name. A setting in
 * the first file takes precedence.
 *
 * @param credentialsFile for messages
 */
record Profiles(Path credentialsFile, Map<String, Map<String, String>> settings) {
    private static final Pattern SECTION =
            Pattern.compile("\\[\\s*(?:profile\\s+)?\"?([^\\]\"]+?)\"?\\s*](?:\\s*[#;].*)?");
    private static final Pattern SETTING = Pattern.compile("([^\\s=#;][^=]*?)\\s*=\\s*(.*?)(?:\\s+[#;].*)?\\s*");

    static Profiles read(AwsEnvironment environment) throws AwsAccessException {
        Path credentials = file(environment, "AWS_SHARED_CREDENTIALS_FILE", "credentials");
        Map<String, Map<String, String>> settings = new HashMap<>();
        add(settings, file(environment, "AWS_CONFIG_FILE", "config"));
        add(settings, credentials);
        return new Profiles(credentials, settings);
    }

    private static Path file(AwsEnvironment environment, String variable, String name) {
        return environment
                .variable(variable)
                .map(Path::of)
                .orElse(environment.home().resolve(".aws").resolve(name));
    }

    private static void add(Map<String, Map<String, String>> settings, Path file) throws AwsAccessException {
        try {
            Map<String, String> section = new HashMap<>();
            for (String line : Files.readAllLines(file)) {
                Matcher header = SECTION.matcher(line.strip());
                Matcher setting = SETTING.matcher(line); // an indented line belongs to a nested setting
                if (header.matches()) {
                    section = settings.computeIfAbsent(String.valueOf(header.group(1)), name -> new HashMap<>());
                } else if (setting.matches()) {
                    section.put(String.valueOf(setting.group(1)), String.valueOf(setting.group(2)));
                }
            }
        } catch (NoSuchFileException e) {
            // Nobody needs to have one.
        } catch (IOException e) {
            throw AwsAccessException.noCredentials(
                    file + " cannot be read (" + e + ")", "let the user of the node's service read it");
        }
    }

    /** A setting of a profile; empty if it has none. */
    Optional<String> find(String profile, String name) {
        return Optional.ofNullable(settings.getOrDefault(profile, Map.of()).get(name))
                .filter(value -> !value.isEmpty());
    }
}
