package io.genericark.kithost.calls;

import io.genericark.api.KitException;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The needs that a kit declares. A kit that declares none may use everything except secrets, so that a first script simply
 * works. Immutable.
 */
public final class Needs {

    /** The needs of a kit that declares none: everything but secrets. */
    public static final Needs UNDECLARED = new Needs(EnumSet.complementOf(EnumSet.of(Need.SECRETS)), false);

    private final Set<Need> granted;
    private final boolean declared;

    private Needs(Set<Need> granted, boolean declared) {
        this.granted = Collections.unmodifiableSet(new TreeSet<>(granted));
        this.declared = declared;
    }

    /**
     * Parses the words of a description.
     *
     * @throws IllegalArgumentException for an unknown word; the message lists the known ones
     */
    public static Needs of(List<String> words) {
        Set<Need> granted = EnumSet.noneOf(Need.class);
        for (String word : words) {
            granted.add(Need.of(word)
                    .orElseThrow(() -> new IllegalArgumentException("needs: '" + word + "' is unknown; use "
                            + Arrays.stream(Need.values()).map(Need::word).collect(Collectors.joining(", ")))));
        }
        return new Needs(granted, true);
    }

    /** The words in a fixed order, for display. */
    public List<String> words() {
        return granted.stream().map(Need::word).toList();
    }

    void require(Need need, String call) throws KitException {
        if (!granted.contains(need)) {
            throw new KitException(
                    KitException.Kind.DENIED,
                    call + " was refused",
                    declared
                            ? "it requires '" + need.word() + "', and the kit declares only " + words()
                            : "it requires '" + need.word() + "', which a kit must declare",
                    "add '" + need.word() + "' to needs in the kit's description");
        }
    }
}
