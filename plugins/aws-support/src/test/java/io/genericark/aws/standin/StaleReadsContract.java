package io.genericark.aws.standin;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Ownership;
import io.genericark.api.RecoveryKit;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.identity.AwsNode;
import io.genericark.awssim.AwsSimOptions;
import io.genericark.awssim.faults.Fault;
import io.genericark.awssim.world.AwsWorld;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.services.ec2.Ec2Client;

/**
 * Moves a resource between its nodes while EC2's reads lag, go back after a new answer, and come in short pages. Time passes only in the pauses of
 * the kits and between the moves. {@code -Dark.awsSeeds=N} runs N seeds.
 */
public abstract class StaleReadsContract {
    private static final String KIT_KEY = "AKIATESTTESTTESTTEST";
    private static final int MOVES = 4;

    private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
    private final AtomicReference<ContractContext> action = new AtomicReference<>();

    @AutoClose
    protected final SimUnderTest aws = new SimUnderTest(new AwsWorld(now::get, 1), AwsSimOptions.DEFAULTS);

    @AutoClose
    protected final AwsClients operator = clients("AKIAOPERATOROPERATOR");

    @AutoClose
    private final AwsClients clients = clients(KIT_KEY);

    /** A node with its parameters apart from {@code endpoint}, and whether all clients really reach it. */
    public record Node(Map<String, String> parameters, BooleanSupplier isReached) {}

    /** Builds the scene, in which the resource leads to the first node. */
    protected abstract List<Node> build();

    protected abstract RecoveryKit kit(AwsNode node, Pause pause);

    protected final Ec2Client ec2() {
        return operator.reader(
                Ec2Client.class,
                Ec2Client::builder,
                new AwsClients.Place(SampleNodes.REGION, Optional.of(aws.endpoint())));
    }

    static IntStream seeds() {
        return IntStream.range(0, Integer.getInteger("ark.awsSeeds", 3));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    final void aStaleReadNeitherFailsATakeoverNorSavesAWrite(int seed) throws KitException {
        var random = new SplittableRandom(seed);
        List<Node> nodes = build();
        List<RecoveryKit> kits = nodes.stream()
                .map(_ -> kit(new AwsNode(clients, Map.of()), this::pass))
                .toList();
        Fault.Scope reads = Fault.on(Fault.ANY, Fault.ANY).by(KIT_KEY);
        aws.sim().faults().add(reads.shortPages().withProbability(0.3));
        aws.sim()
                .faults()
                .add(reads.stale(Duration.ofSeconds(random.nextInt(8, 30))).withProbability(seed % 2 == 0 ? 1 : 0.5));

        int owner = 0;
        for (int move = 0; move < MOVES; move++) {
            int next = (owner + random.nextInt(1, nodes.size())) % nodes.size();
            RecoveryKit kit = kits.get(next);
            Map<String, String> given = new HashMap<>(nodes.get(next).parameters());
            given.put("endpoint", aws.endpoint().toString());
            ContractContext ctx = ContractContext.open(kit, "it", given)
                    .on("node-" + next)
                    .within(kit.descriptor().timeouts().restore())
                    .owned(new Ownership(
                            Optional.of("node-" + next),
                            Optional.of("node-" + owner),
                            Optional.empty(),
                            Ownership.Cause.FAILOVER));
            action.set(ctx);

            kit.restore(ctx);

            assertThat(nodes.get(next).isReached().getAsBoolean())
                    .as("move %d: %s", move, ctx.logLines())
                    .isTrue();
            assertThat(kit.quickCheck(ctx))
                    .as("the check after move %d", move)
                    .isInstanceOfAny(Health.Healthy.class, Health.Drifted.class);
            pass(Duration.ofSeconds(random.nextInt(8)));
            owner = next;
        }
    }

    private void pass(Duration time) {
        Objects.requireNonNull(action.get()).pass(time);
        now.updateAndGet(before -> before.plus(time));
    }

    private static AwsClients clients(String key) {
        return new AwsClients(StaticCredentialsProvider.create(AwsBasicCredentials.create(key, "secret")));
    }
}
