package io.genericark.awssim;

import static io.genericark.testing.Prerequisites.require;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.awssim.model.ResourceId.SubnetId;
import io.genericark.awssim.topology.Topology;
import io.genericark.awssim.topology.TopologyBuilder;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.PacketResult.Delivered;
import io.genericark.testing.ChildEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The boto3 script {@code testbed/moto/topology.py} runs against aws-sim unchanged; skipped without boto3. */
@Tag("ci")
class TopologyScriptTest {
    private static final int NOT_STARTED = -1;

    private final AwsWorld world = new AwsWorld();
    private final AwsSim sim = AwsSim.start(world);

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void stop() {
        sim.close();
    }

    @Test
    void threeRegionsAreBuiltInWhichTheVipIsReachedFromEverySubnet() throws Exception {
        Path script = script();
        require(python("-c", "import boto3") == 0, "python3 has no boto3");
        TopologyBuilder.build(world, Topology.named("empty"));
        int exit = python(script.toString());
        assertThat(exit).as(() -> read("err")).isZero();
        JsonNode built = new JsonMapper().readTree(read("out"));
        String owner = built.at("/regions/A/instances/0").stringValue();
        for (JsonNode region : built.get("regions")) {
            for (JsonNode subnet : region.get("subnets")) {
                assertThat(world.packet(new SubnetId(subnet.stringValue()), "10.99.0.10"))
                        .isInstanceOfSatisfying(
                                Delivered.class,
                                it -> assertThat(it.instance().value()).isEqualTo(owner));
            }
        }
    }

    private static Path script() {
        Path root = Path.of(Optional.ofNullable(System.getProperty("ark.root")).orElse(".."));
        return root.resolve("testbed/moto/topology.py");
    }

    private int python(String... arguments) throws InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("python3")
                .redirectOutput(directory.resolve("out").toFile())
                .redirectError(directory.resolve("err").toFile());
        builder.command().addAll(List.of(arguments));
        ChildEnvironment.clean(builder).put("AWS_ENDPOINT_URL", sim.endpoint().toString());
        try {
            return builder.start().waitFor();
        } catch (IOException e) {
            return NOT_STARTED;
        }
    }

    private String read(String name) {
        try {
            return Files.readString(directory.resolve(name));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
