package io.genericark.kithost.adapter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.Preflight;
import io.genericark.api.RecoveryKitContract;
import io.genericark.kithost.child.Children;
import io.genericark.process.ProcessMarker;
import io.genericark.process.Services.StartType;
import io.genericark.process.Services.State;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the kit with a stand-in for the service manager. {@code WindowsKitsIT} uses that of Wine. */
class ServiceKitTest extends RecoveryKitContract {
    private static final String NAME = "MSSQL$SALES";

    private final StandInServices services = new StandInServices();
    private final StandInServices.Service service = services.service(NAME);

    @TempDir
    private Path directory;

    @Override
    protected ServiceKit kit() throws KitException {
        return kit(NAME);
    }

    private ServiceKit kit(String name) throws KitException {
        return ServiceKit.of(name, services, new Children(directory, new ProcessMarker("ARK_RUN", "test")));
    }

    @Override
    protected ContractContext resource() throws KitException {
        return ContractContext.open(kit(), "db", Map.of());
    }

    @Override
    protected void breakResource() {
        service.state = State.STOPPED;
    }

    @Test
    void windowsCannotStartItAtBootNorAfterARemove() throws KitException {
        service.startType = StartType.AUTOMATIC;
        var resource = resource();

        kit().restore(resource);
        assertThat(service.startType).isEqualTo(StartType.MANUAL);
        assertThat(resource.letGoSteps().getFirst().command()).endsWith("stop", NAME);

        breakResource(); // a recovery action may have queued a restart
        kit().remove(resource);
        assertThat(service.startType).isEqualTo(StartType.DISABLED);
    }

    @Test
    void theServicesThatDependOnItStopFirst() throws KitException {
        kit().restore(resource());
        service.dependents.add("agent");
        services.service("agent").state = State.RUNNING;

        kit().remove(resource());

        assertThat(services.calls).endsWith("stop agent", "stop " + NAME);
    }

    @Test
    void aServiceThatStopsAgainFailsWithItsError() {
        service.failure = "its own error 17058";

        assertThatThrownBy(() -> kit().restore(resource()))
                .hasMessageContainingAll("did not start", "it is stopped: its own error 17058", "Event Viewer");
    }

    @Test
    void aPausedServiceIsFailedAndRestarted() throws KitException {
        service.state = State.PAUSED;
        assertThat(kit().quickCheck(resource())).isEqualTo(Health.failed("service " + NAME + " is paused"));

        kit().recover(resource());

        assertThat(services.calls).containsExactly("stop " + NAME, "start " + NAME);
    }

    @Test
    void aServiceThatTheGuardCouldNotKillOrThatIsMissingIsNotStarted() throws KitException {
        service.hasOwnProcess = false;

        assertNotStarted(NAME, "no process of its own");
        assertNotStarted("absent", "no such service");
        assertThat(services.calls).isEmpty();
    }

    @Test
    void aServiceThatRunsInASharedProcessIsLeftUntouched() throws KitException {
        service.hasOwnProcess = false;
        service.state = State.RUNNING;

        assertThatThrownBy(() -> kit().describe()).hasMessageContaining("no process of its own");
        assertNotStarted(NAME, "no process of its own");
        assertThatThrownBy(() -> kit().remove(resource())).hasMessageContaining("no process of its own");

        assertThat(service.startType).isEqualTo(StartType.MANUAL);
        assertThat(services.calls).isEmpty();
        service.state = State.STOPPED;
    }

    private void assertNotStarted(String name, String why) throws KitException {
        var resource = resource();
        assertThatThrownBy(() -> kit(name).restore(resource))
                .isInstanceOfSatisfying(
                        KitException.class, e -> assertThat(e.kind()).isEqualTo(KitException.Kind.NOT_STARTED))
                .hasMessageContaining(why);
        assertThat(resource.letGoSteps()).isEmpty();
        assertThat(kit(name).preflight(resource).getFirst().why()).contains(why);
    }

    @Test
    void aStandbyReportsAServiceThatRunsOrWouldStartAtBoot() throws KitException {
        assertThat(kit().standbyCheck(resource())).isEmpty();

        service.startType = StartType.AUTOMATIC;
        assertThat(kit().standbyCheck(resource()))
                .singleElement()
                .satisfies(found -> assertThat(found.next()).endsWith("start= demand"));

        service.state = State.RUNNING;
        assertThat(kit().standbyCheck(resource()).getFirst().severity()).isEqualTo(Preflight.Severity.ERROR);
    }

    @Test
    void theNodeItselfAndTheKitOnLinuxAreRefused() {
        assertThatThrownBy(() -> kit("ARK")).hasMessageContaining("the node itself");
        assertThatThrownBy(() -> new Machine(directory).kit("service:nginx")).hasMessageContaining("systemd:UNIT");
    }
}
