package io.genericark.guard;

import java.nio.file.Path;
import java.util.Optional;

/**
 * How a guard is started.
 *
 * @param marker the value of {@code ARK_GUARD} in the environment of every process that it must kill
 * @param action what is done when the lease is lost
 * @param fenceMillis the release time: a release should take no longer
 * @param answerMillis a guard that has not confirmed an extension after this time is stuck; at most the lease
 * @param logFile where it logs its releases; the JVM's own output goes next to it, with {@code .err} added
 * @param sysrqFile where {@code b} is written to reboot the machine, usually {@code /proc/sysrq-trigger}
 * @param releaseDirectory where resources leave their release steps, see {@link io.genericark.release.ReleaseFiles}
 * @param heartbeatMillis how long frozen services wait for a lease
 * @param watchdog a kernel device that reboots the machine when the guard stops feeding it
 */
public record GuardSettings(
        String marker,
        LossAction action,
        long fenceMillis,
        long answerMillis,
        Path logFile,
        Path sysrqFile,
        Path releaseDirectory,
        long heartbeatMillis,
        Optional<Path> watchdog) {
    /** Creates settings without a watchdog. */
    public GuardSettings(
            String marker,
            LossAction action,
            long fenceMillis,
            long answerMillis,
            Path logFile,
            Path sysrqFile,
            Path releaseDirectory,
            long heartbeatMillis) {
        this(
                marker,
                action,
                fenceMillis,
                answerMillis,
                logFile,
                sysrqFile,
                releaseDirectory,
                heartbeatMillis,
                Optional.empty());
    }

    /** Returns these settings with another timing. */
    public GuardSettings with(long newFenceMillis, long newAnswerMillis, long newHeartbeatMillis) {
        return new GuardSettings(
                marker,
                action,
                newFenceMillis,
                newAnswerMillis,
                logFile,
                sysrqFile,
                releaseDirectory,
                newHeartbeatMillis,
                watchdog);
    }
}
