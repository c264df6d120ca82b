package io.genericark.ebsvolume;

import io.genericark.aws.calls.Pause;
import io.genericark.aws.standin.HardAws;
import io.genericark.aws.standin.HardModeContract;
import io.genericark.aws.standin.SampleNodes;
import io.genericark.awssim.model.ResourceId.InstanceId;
import io.genericark.awssim.model.ResourceId.VolumeId;
import io.genericark.awssim.model.Volume;
import io.genericark.awssim.world.SimInstance;
import io.genericark.awssim.world.SimRegion;
import io.genericark.awssim.world.SimSubnet;
import io.genericark.awssim.world.SimVolume;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("long")
final class EbsVolumeHardModeTest extends HardModeContract {
    private final Path root;

    EbsVolumeHardModeTest(@TempDir Path root) {
        this.root = root;
    }

    @Override
    protected List<Node> build(HardAws hard) {
        SimSubnet subnet = hard.world()
                .region(SampleNodes.REGION)
                .vpc("10.0.0.0/16")
                .subnet("10.0.1.0/24", SampleNodes.REGION + "a");
        SimInstance a = subnet.instance("a");
        SimInstance b = subnet.instance("b");
        SimVolume volume =
                subnet.region().volume(subnet.zone(), Volume.MultiAttach.OFF).attach(a, "/dev/sdf");
        String id = volume.id().value();
        Map<SimInstance, Machine> machines = Map.of(a, Machine.in(root.resolve("a")), b, Machine.in(root.resolve("b")));
        Set<SimInstance> plugged = new HashSet<>();
        Pause pause = time -> {
            boolean isHeld = stateAt(volume, a).equals(Optional.of(Volume.State.BUSY));
            hard.pass(isHeld ? time.multipliedBy(10) : time); // saves hundreds of equal reads
            machines.forEach((node, machine) -> {
                boolean has = stateAt(volume, node)
                        .filter(it -> it != Volume.State.ATTACHING)
                        .isPresent();
                if (has && plugged.add(node)) {
                    machine.plug(id, 1).link(id, 1);
                } else if (!has && plugged.remove(node)) {
                    machine.unplug(1);
                }
            });
        };
        return Stream.of(a, b)
                .map(node -> new Node(
                        node.id().value(),
                        new EbsVolumeKit(
                                hard.node(),
                                Objects.requireNonNull(machines.get(node)).devices(),
                                pause,
                                hard::nanos),
                        Map.of("volume", id, "instances", a.id() + "," + b.id()),
                        () -> stateAt(volume, node).equals(Optional.of(Volume.State.ATTACHED))))
                .toList();
    }

    /** A machine that hangs holds the volume until it is off. On one that runs, the guard has unmounted it. */
    @Override
    protected void lost(HardAws hard, Node owner, HardAws.Fate fate) {
        if (fate != HardAws.Fate.RUNNING) {
            SimRegion region = hard.world().region(SampleNodes.REGION);
            new SimVolume(
                            region,
                            new VolumeId(
                                    Objects.requireNonNull(owner.parameters().get("volume"))))
                    .guest(region.instance(new InstanceId(owner.instance())), Volume.Guest.HOLDS);
        }
    }

    private static Optional<Volume.State> stateAt(SimVolume volume, SimInstance node) {
        return volume.attachments().stream()
                .filter(it -> it.instance().equals(node.id()))
                .map(Volume.Attachment::state)
                .findFirst();
    }
}
