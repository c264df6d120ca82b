package io.genericark.shell.command.completion;

import java.util.Iterator;
import java.util.List;

/** Profiles and settings of the timing, for completion. */
public final class TimingNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
        return List.of("default", "fast", "wan", "heartbeat=", "lease=", "fence=", "drift=")
                .iterator();
    }
}
