package io.genericark.shell.command.syntax;

import io.genericark.core.resource.Probe;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/** Probes as people write them, for a drill or as a policy. Pure. */
public final class ProbeSyntax {
    private static final String OFF = "off";
    private static final String COMMAND = "command:";
    private static final int HIGHEST_PORT = 65_535;

    private ProbeSyntax() {}

    /** Reads HOST:PORT or a URL. A user and a password are refused, because every role can read a probe. */
    public static Optional<Probe> address(String address) {
        var isHttp = address.startsWith("http://") || address.startsWith("https://");
        var target = isHttp ? address : address.replaceFirst("^tcp://", "");
        try {
            var url = new URI(isHttp ? target : "tcp://" + target);
            var isComplete = isHttp || (url.getPort() > 0 && "".equals(url.getRawPath()));
            return url.getHost() == null || url.getUserInfo() != null || url.getPort() > HIGHEST_PORT || !isComplete
                    ? Optional.empty()
                    : Optional.of(new Probe(isHttp ? Probe.Kind.HTTP : Probe.Kind.TCP, target));
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** @throws IllegalArgumentException if the text is no value of the policy */
    static Probe parse(String text) {
        if (text.equals(OFF)) {
            return Probe.NONE;
        }
        var probe = text.startsWith(COMMAND)
                ? Optional.of(new Probe(Probe.Kind.COMMAND, text.substring(COMMAND.length())))
                : address(text);
        return probe.filter(Probe::isValid).orElseThrow(IllegalArgumentException::new);
    }

    /** Writes what {@link #parse} reads. */
    static String text(Probe probe) {
        return switch (probe.kind()) {
            case NONE -> OFF;
            case HTTP -> probe.target();
            case TCP -> (probe.target().startsWith(COMMAND) ? "tcp://" : "") + probe.target();
            case COMMAND -> COMMAND + probe.target();
        };
    }
}
