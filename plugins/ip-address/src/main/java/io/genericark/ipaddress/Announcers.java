package io.genericark.ipaddress;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The announcements that continue after the restore that started them; each ends by itself within a minute. They carry the mark by
 * which the guard finds and kills them when the node loses its right to act, so nothing remains if this process dies. Thread-safe.
 */
final class Announcers {

    private static final Logger LOG = LoggerFactory.getLogger(Announcers.class);

    private final Map<Ip, Process> running = new ConcurrentHashMap<>();

    /** Keeps an announcer process, and stops an earlier one for the same address. */
    void keep(Ip ip, Process announcer) {
        end(ip);
        running.put(ip, announcer);
        var _ = announcer.onExit().thenAccept(ended -> ended(ip, ended));
    }

    /** Stops the announcer of this address, if there is one. */
    void end(Ip ip) {
        Process announcer = running.remove(ip);
        if (announcer != null) {
            announcer.destroyForcibly();
        }
    }

    private void ended(Ip ip, Process announcer) {
        if (running.remove(ip, announcer) && announcer.exitValue() != 0) {
            LOG.warn(
                    "neighbours were not notified of {}: arping failed with exit code {}; run `ark doctor`",
                    ip,
                    announcer.exitValue());
        }
    }
}
