package io.genericark.shell.ui;

import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Keeps out requests that another site makes a browser send: by a name of its own that resolves to this address, or by a form or script.
 *
 * @param names under which this server is reached, in lower case. Any port will do, because a tunnel may change it
 */
record SameOrigin(String scheme, Set<String> names) {
    boolean isOwnHost(@Nullable String host) {
        return host != null && names.contains(host.toLowerCase(Locale.ROOT).replaceFirst(":[0-9]{1,5}$", ""));
    }

    /** Whether a request comes from this page. Browsers leave out the origin only when a page reads from its own. */
    boolean isOwnOrigin(String method, String host, @Nullable String origin) {
        return origin == null ? method.equals("GET") : origin.equalsIgnoreCase(scheme + "://" + host);
    }
}
