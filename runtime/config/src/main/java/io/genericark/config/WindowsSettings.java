package io.genericark.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.genericark.core.Message;
import io.genericark.process.Platform;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The defaults that differ on Windows, and the settings that it cannot honour. */
final class WindowsSettings {
    private WindowsSettings() {}

    /** The defaults that differ on Windows. A service has no console, so the log goes to a file. */
    static Config defaults(Platform platform) {
        Path home = platform.configDirectory();
        return ConfigFactory.parseMap(
                        Map.of(
                                "ark.cluster.key-file",
                                        home.resolve("cluster.key").toString(),
                                "ark.node.state-dir", platform.stateDirectory().toString(),
                                "ark.node.run-dir", home.resolve("run").toString(),
                                "ark.node.reboot-command", List.of("shutdown", "/r", "/f", "/t", "0"),
                                "ark.kits.secrets-dir", home.resolve("secrets").toString()),
                        "the defaults of Windows")
                .withFallback(ConfigFactory.parseString("ark.log.file = ${ark.node.state-dir}/ark.log"));
    }

    static void check(ArkConfig config, Values values) {
        if (config.guard().watchdog().isPresent()) {
            values.error(
                    "ark.guard.watchdog",
                    Message.of("a watchdog is not supported on Windows"),
                    Message.of("it has no such device"),
                    Message.of("remove this line, and use fencing"));
        }
        if (config.quorumLossAction() == ArkConfig.QuorumLossAction.REBOOT) {
            values.error(
                    "ark.quorum-loss-action",
                    Message.of("quorum-loss-action = reboot is not supported on Windows"),
                    Message.of("it cannot reboot at once, without a shutdown"),
                    Message.of("choose kill or osu, and use fencing"));
        }
        if (!config.health().ping().isEmpty()) {
            values.error(
                    HealthReader.PING,
                    Message.of("the health check ping is not supported on Windows"),
                    Message.of("it uses the sockets of Linux"),
                    Message.of("remove this line, and write a kit with a nodeCheck"));
        }
        if (!config.health().units().isEmpty()) {
            values.error(
                    HealthReader.UNITS,
                    Message.of("the health check units is not supported on Windows"),
                    Message.of("it needs systemd"),
                    Message.of("remove this line, and write a kit with a nodeCheck"));
        }
        if (config.store().isPresent() && !values.text("ark.store").startsWith("s3://")) {
            values.error(
                    "ark.store",
                    Message.of("a store in a directory is not supported on Windows"),
                    Message.of("that relies on the hard links of NFS"),
                    Message.of("use a store in S3, or a witness"));
        }
    }
}
