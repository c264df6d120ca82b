package io.genericark.process;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;

/** Whether a time service, such as chrony or systemd-timesyncd, keeps this machine's clock right. Does not block. */
public final class TimeService {
    /** {@code TIME_ERROR} of adjtimex(2): the clock is not synchronised. */
    private static final int NOT_SYNCHRONISED = 5;

    /** A buffer size that is larger than {@code struct timex} on any system. */
    private static final int TIMEX_BYTES = 256;

    private TimeService() {}

    /** Whether the clock may be synchronised. False only if the kernel says that it is not: it may not tell, for example in a container. */
    public static boolean mayBeSynchronised() {
        if (Platform.isWindows()) {
            return true;
        }
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment callState = arena.allocate(Libc.CALL_STATE);
            MemorySegment timex = arena.allocate(TIMEX_BYTES, Long.BYTES);
            return (int) Calls.ADJTIMEX.invokeExact(callState, timex) != NOT_SYNCHRONISED;
        } catch (RuntimeException e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException("adjtimex", e);
        }
    }

    /** Initialised only on Linux. */
    private static final class Calls {
        /** {@code int adjtimex(struct timex *)}; a struct of zeros changes nothing. */
        static final MethodHandle ADJTIMEX =
                Libc.function("adjtimex", FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS));

        private Calls() {}
    }
}
