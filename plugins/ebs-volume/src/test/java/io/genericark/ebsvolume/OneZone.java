package io.genericark.ebsvolume;

import static io.genericark.aws.standin.SampleNodes.REGION;

import io.genericark.api.ContractContext;
import io.genericark.api.KitException;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.CallBounds;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.standin.SimUnderTest;
import io.genericark.awssim.AwsSimOptions;
import io.genericark.awssim.ec2.Variant;
import io.genericark.awssim.model.Volume.MultiAttach;
import io.genericark.awssim.model.Volume.State;
import io.genericark.awssim.world.AwsWorld;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.SimVolume;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;

/**
 * Two instances and a volume in one zone. The kit runs on {@code a}. Time passes only while it pauses, and only then does its machine
 * notice what was attached.
 */
final class OneZone implements AutoCloseable {

    static final String KIT_KEY = "AKIAKIT";

    private final AtomicLong nanos = new AtomicLong();
    private final Instant start = Instant.now();
    private final List<SimVolume> volumes = new ArrayList<>();
    private final AwsClients clients =
            new AwsClients(StaticCredentialsProvider.create(AwsBasicCredentials.create(KIT_KEY, "secret")));

    final AwsWorld world = new AwsWorld(() -> start.plusNanos(nanos.get()), 1);
    final SimUnderTest aws =
            new SimUnderTest(world, AwsSimOptions.DEFAULTS.withVariants(Variant.DRY_RUN_CHECKS_PERMISSIONS_ONLY));
    final SimSubnet subnet = world.region(REGION).vpc("10.0.0.0/16").subnet("10.0.1.0/24", REGION + "a", "a");
    final SimInstance a = subnet.instance("a");
    final SimInstance b = subnet.instance("b");
    final SimVolume volume = newVolume(MultiAttach.OFF);
    final Machine machine;
    final EbsVolumeKit kit;

    /** Runs at the end of each pause of the kit. */
    volatile Runnable meanwhile = () -> {};

    private volatile Optional<ContractContext> current = Optional.empty();

    OneZone(Path root) {
        machine = Machine.in(root);
        kit = new EbsVolumeKit(
                new AwsNode(clients, Map.of("AWS_EC2_METADATA_SERVICE_ENDPOINT", imds())),
                machine.devices(),
                this::pass,
                nanos::get);
    }

    /** The first one becomes nvme1n1, the second nvme2n1. */
    SimVolume newVolume(MultiAttach multiAttach) {
        volumes.add(subnet.region().volume(subnet.zone(), multiAttach));
        return volumes.getLast();
    }

    /** The context of the next action, with changed parameters of the form NAME=VALUE. */
    ContractContext action(String... changed) throws KitException {
        Map<String, String> given = new HashMap<>(Map.of(
                "volume",
                volume.id().value(),
                "instances",
                a.id() + "," + b.id(),
                "endpoint",
                aws.endpoint().toString(),
                "imds",
                imds()));
        for (String parameter : changed) {
            String[] parts = parameter.split("=", 2);
            given.put(parts[0], parts[1]);
        }
        ContractContext ctx = ContractContext.open(kit, "disk", given).within(Duration.ofSeconds(60));
        current = Optional.of(ctx);
        return ctx;
    }

    /** The kit's calls. */
    VolumeApi api() throws KitException {
        AwsClients.Place place = new AwsClients.Place(REGION, Optional.of(aws.endpoint()));
        return new VolumeApi(Ec2Calls.of(clients, place, CallBounds.of(action())));
    }

    void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
        current.ifPresent(ctx -> ctx.pass(time));
        showAttached(volumes, a, machine);
        meanwhile.run();
    }

    /** Gives the machine of an instance the devices of its attached volumes. */
    static void showAttached(List<SimVolume> volumes, SimInstance instance, Machine machine) {
        for (int number = 1; number <= volumes.size(); number++) {
            SimVolume it = volumes.get(number - 1);
            if (it.attachments().stream()
                    .anyMatch(to -> to.instance().equals(instance.id()) && to.state() != State.ATTACHING)) {
                machine.plug(it.id().value(), number).link(it.id().value(), number);
            } else {
                machine.unplug(number);
            }
        }
    }

    /** The volume's attachments, such as {@code a ATTACHED}; empty if it is available. */
    List<String> attachments() {
        return volume.attachments().stream()
                .map(it -> subnet.region()
                                .instance(it.instance())
                                .describe()
                                .tags()
                                .values()
                                .get("Name") + " " + it.state())
                .toList();
    }

    /** The calls that would change something, such as {@code DetachVolume} and {@code DetachVolume by force}. */
    List<String> writes() {
        return aws.sim().log().calls().stream()
                .filter(call -> !call.action().matches("(Describe|Get|Simulate).*")
                        && !call.parameters().containsKey("DryRun"))
                .map(call -> call.action() + ("true".equals(call.parameters().get("Force")) ? " by force" : ""))
                .toList();
    }

    private String imds() {
        return aws.sim().imds(a.id()).endpoint().toString();
    }

    @Override
    public void close() {
        clients.close();
        aws.close();
    }
}
