package io.genericark.metrics;

import io.genericark.config.HostPort;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;

/** A server in a process of its own: the JDK reads its limits once. Prints its port, and ends with its input. */
final class ServerProcess {
    private ServerProcess() {}

    public static void main(String[] arguments) throws Exception {
        try (var server =
                new MetricsServer(new HostPort("127.0.0.1", 0), () -> MetricSnapshots.of(), System::nanoTime)) {
            server.renew();
            System.out.println(server.port());
            System.in.transferTo(System.out);
        }
    }
}
