package io.genericark.node.common;

import io.genericark.process.Boottime;

/** The clocks of this machine. */
public final class MachineClocks implements Ports.Clocks {
    @Override
    public long bootNanos() {
        return Boottime.nanos();
    }

    @Override
    public long wallMillis() {
        return System.currentTimeMillis();
    }
}
