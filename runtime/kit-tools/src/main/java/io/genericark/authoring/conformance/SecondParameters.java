package io.genericark.authoring.conformance;

import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.authoring.conformance.ContractTest.NotTried;
import java.io.IOException;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The parameters of a second resource, which runs next to the one under test: the same ones, but with ports of its own, and with what
 * the author has given for it.
 *
 * @param difference how they differ from those of the first resource
 */
record SecondParameters(Map<String, String> values, Difference difference) {
    private static final Pattern PORT = Pattern.compile("(.*[-_])?port");
    private static final Pattern NUMBER = Pattern.compile("\\d{1,5}");
    private static final int HIGHEST_PORT = 65_535;

    /** How the parameters of two resources differ. */
    enum Difference {
        NONE,
        PORTS,
        /** The kit's author has given the parameters, so the two resources can run at the same time. */
        GIVEN
    }

    SecondParameters {
        values = Map.copyOf(values);
    }

    /** @throws NotTried when both resources might use the same thing, such as a data directory */
    static SecondParameters of(List<ParameterSpec> specs, Subject subject) throws NotTried {
        Map<String, String> values = new TreeMap<>(subject.parameters());
        List<String> shared = new ArrayList<>();
        var difference = Difference.NONE;
        for (ParameterSpec spec : specs) {
            String given = subject.parameters().get(spec.name());
            Optional<String> port =
                    Optional.ofNullable(given).or(spec::defaultText).filter(text -> isPort(spec, text));
            if (port.isPresent()) {
                values.put(spec.name(), Integer.toString(freePortAfter(Integer.parseInt(port.get()))));
                difference = Difference.PORTS;
            } else if (given != null || spec.requirement() == ParameterSpec.Requirement.REQUIRED) {
                shared.add(spec.name());
            }
        }
        if (!subject.second().isEmpty()) {
            values.putAll(subject.second());
            return new SecondParameters(values, Difference.GIVEN);
        }
        if (!shared.isEmpty()) {
            throw new NotTried("a second resource would have the same " + String.join(", ", shared)
                    + ". Next: add --second NAME=VALUE for each parameter in which two resources differ");
        }
        return new SecondParameters(values, difference);
    }

    private static boolean isPort(ParameterSpec spec, String value) {
        return spec.type() == ParameterType.INTEGER
                && PORT.matcher(spec.name()).matches()
                && NUMBER.matcher(value).matches();
    }

    private static int freePortAfter(int port) throws NotTried {
        for (int next = port + 1; next <= HIGHEST_PORT; next++) {
            try (var socket = new ServerSocket(next)) {
                return socket.getLocalPort();
            } catch (IOException taken) {
                // the next one may be free
            }
        }
        throw new NotTried("no port above " + port + " is free for a second resource");
    }

    /** The parameters in which this resource differs from the first, as {@code NAME=VALUE}. */
    String text(Map<String, String> first) {
        return String.join(
                " ",
                values.entrySet().stream()
                        .filter(each -> !Objects.equals(first.get(each.getKey()), each.getValue()))
                        .map(each -> each.getKey() + "=" + each.getValue())
                        .toList());
    }
}
