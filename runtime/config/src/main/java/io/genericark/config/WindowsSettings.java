package io.genericark.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.genericark.process.Platform;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** The defaults that differ on Windows, and the settings that it cannot honour. */
final class WindowsSettings {
    private WindowsSettings() {}

    /** A service has no console, so the log goes to a file. */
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
            refuse(
                    values,
                    "ark.guard.watchdog",
                    "a watchdog",
                    "it has no such device",
                    "remove this line, and use fencing");
        }
        if (config.quorumLossAction() == ArkConfig.QuorumLossAction.REBOOT) {
            refuse(
                    values,
                    "ark.quorum-loss-action",
                    "quorum-loss-action = reboot",
                    "it cannot reboot at once, without a shutdown",
                    "choose kill or osu, and use fencing");
        }
        if (!config.health().ping().isEmpty()) {
            refuse(
                    values,
                    HealthReader.PING,
                    "the health check ping",
                    "it uses the sockets of Linux",
                    "remove this line, and write a kit with a nodeCheck");
        }
        if (!config.health().units().isEmpty()) {
            refuse(
                    values,
                    HealthReader.UNITS,
                    "the health check units",
                    "it needs systemd",
                    "remove this line, and write a kit with a nodeCheck");
        }
        if (config.store().isPresent() && !values.text("ark.store").startsWith("s3://")) {
            refuse(
                    values,
                    "ark.store",
                    "a store in a directory",
                    "that relies on the hard links of NFS",
                    "use a store in S3, or a witness");
        }
    }

    private static void refuse(Values values, String key, String what, String why, String next) {
        values.error(key, what + " is not supported on Windows", why, next);
    }
}
