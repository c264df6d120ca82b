package io.genericark.shell.lifekeeper;

import io.genericark.shell.migration.Remark;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** A resource of the display. For one thread. */
final class ListedResource {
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

    boolean isInService() {
        return state.equals("ISP") || state.equals("ISU");
    }
}
