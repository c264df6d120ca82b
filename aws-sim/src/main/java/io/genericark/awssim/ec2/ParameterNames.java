package io.genericark.awssim.ec2;

import io.genericark.awssim.http.QueryParameters;
import io.genericark.awssim.model.AwsError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/** The names of parameters by EC2's API model. EC2 refuses others; what it knows and this simulator does not is ignored. */
final class ParameterNames {
    private static final Set<String> OF_EVERY_ACTION = Set.of("Action", "Version");
    private static final Properties NAMES = read();

    private ParameterNames() {}

    /** Refuses a call with a parameter that its action does not have. */
    static void check(String action, QueryParameters parameters) {
        String names = NAMES.getProperty(action);
        if (names == null) {
            return;
        }
        Set<String> known = new TreeSet<>(Arrays.asList(names.split(" ", -1)));
        known.addAll(OF_EVERY_ACTION);
        if (!parameters.find("DryRun").orElse("true").matches("(?i)true|false")) {
            throw AwsError.invalidValue("Value for parameter DryRun is not a boolean.");
        }
        for (String name : new TreeSet<>(parameters.values().keySet())) {
            if (!known.contains(name.replaceFirst("\\..*", ""))) {
                throw AwsError.badRequest("UnknownParameter", "The parameter " + name + " is not recognized");
            }
        }
    }

    private static Properties read() {
        Properties names = new Properties();
        try (InputStream file = ParameterNames.class.getResourceAsStream("parameters.properties")) {
            names.load(Objects.requireNonNull(file));
            return names;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
