package io.genericark.shell.lifekeeper;

import io.genericark.shell.migration.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** A resource of the display. For one thread. */
final class ListedResource {
    private static final Pattern SEPARATORS = Pattern.compile("[\\s\\p{Cntrl}]+");

    final int line;
    final String tag;
    final String id;
    /** Application and type, such as {@code comm/ip}. */
    final String type;

    final String state;
    final List<String> children = new ArrayList<>();
    /** The machines by their priority for this resource. */
    final SortedMap<Integer, String> machines = new TreeMap<>();

    /** The lines about it that were not understood. */
    final List<Remark> unread = new ArrayList<>();

    String info = "";

    ListedResource(int line, String tag, String id, String type, String state) {
        this.line = line;
        this.tag = tag;
        this.id = id;
        this.type = type;
        this.state = state;
    }

    boolean isAddress() {
        return type.equals("comm/ip");
    }

    /** The address of an IP resource. */
    String address() {
        return id.replaceFirst("^IP-", "");
    }

    /** The interface of an IP resource. Its info string has the machine, the interface, the address, and the mask. */
    Optional<String> link() {
        var at = infoWords().indexOf(address());
        return at < 2 ? Optional.empty() : Optional.of(infoWords().get(at - 1));
    }

    List<String> infoWords() {
        return List.of(SEPARATORS.split(info, -1));
    }

    boolean isInService() {
        return state.equals("ISP") || state.equals("ISU");
    }
}
