package io.genericark.ebsvolume;

import io.genericark.api.ContractContext;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.api.RecoveryKitContract;
import io.genericark.awssim.model.Volume.MultiAttach;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** What every kit promises, on aws-sim. */
@Tag("long")
final class EbsVolumeRecoveryTest extends RecoveryKitContract {

    @AutoClose
    private final OneZone zone;

    EbsVolumeRecoveryTest(@TempDir Path root) {
        zone = new OneZone(root);
    }

    @Override
    protected RecoveryKit kit() {
        return zone.kit;
    }

    @Override
    protected ContractContext resource() throws KitException {
        return zone.action();
    }

    @Override
    protected Optional<ContractContext> secondResource() throws KitException {
        return Optional.of(
                zone.action("volume=" + zone.newVolume(MultiAttach.OFF).id()));
    }

    @Override
    protected void breakResource() {
        zone.volume.detach(zone.a).attach(zone.b, "/dev/sdf");
        zone.pass(Duration.ofSeconds(1));
    }
}
