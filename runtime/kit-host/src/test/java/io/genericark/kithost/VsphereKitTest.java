package io.genericark.kithost;

import static io.genericark.testing.Prerequisites.requireProgram;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kitclient.protocol.Python;
import io.genericark.kithost.VcenterStandIn.Answer;
import io.genericark.kithost.VcenterStandIn.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The kit {@code vsphere} in a kit-host of node-a, against a stand-in for vCenter. */
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class VsphereKitTest {
    private static final String SERIAL_NUMBER = "/sys/class/dmi/id/product_serial";
    private static final String A = "421a0b1c-2d3e-4f50-6172-8394a5b6c7d8";
    private static final String B = "421affff-2d3e-4f50-6172-8394a5b6c7d8";
    private static final String NAME = "ark b & 業務";
    private static final String STOP = "POST /api/vcenter/vm/vm-2/power";

    @AutoClose
    private VcenterStandIn vcenter;

    @AutoClose
    private HostUnderTest host;

    private Path serialNumber;
    private final Map<String, String> parameters = new HashMap<>();

    @BeforeAll
    void start(@TempDir Path directory) throws Exception {
        requireProgram("python3", "python3");
        vcenter = new VcenterStandIn(directory);
        serialNumber = directory.resolve("product_serial");
        var source = Files.readString(SampleKits.DIRECTORY.resolve("vsphere.py"));
        assertThat(source).containsOnlyOnce(SERIAL_NUMBER);
        new ScriptFiles(directory).file("vsphere.py", source.replace(SERIAL_NUMBER, serialNumber.toString()));
        var secrets = Files.createDirectory(directory.resolve("secrets"));
        Files.setPosixFilePermissions(secrets, PosixFilePermissions.fromString("rwx------"));
        Files.setPosixFilePermissions(
                Files.writeString(secrets.resolve("vcenter"), VcenterStandIn.PASSWORD + "\n"),
                PosixFilePermissions.fromString("rw-------"));
        host = new HostUnderTest(directory, directory.resolve("scripts"), Python.SYSTEM);
        assertThat(host.ready().refused()).isEmpty();
    }

    @BeforeEach
    void reset() throws IOException {
        host.lease(Duration.ofHours(1));
        Files.writeString(serialNumber, "VMware-42 1a 0b 1c 2d 3e 4f 50-61 72 83 94 a5 b6 c7 d8\n");
        vcenter.faults.clear();
        vcenter.sessions.clear();
        vcenter.machines.clear();
        vcenter.machines.put("vm-1", new Machine("ark-a", A, "POWERED_ON"));
        vcenter.machines.put("vm-2", new Machine(NAME, B, "POWERED_ON"));
        parameters.putAll(Map.of(
                "vcenter",
                "127.0.0.1",
                "port",
                Integer.toString(vcenter.port()),
                "user",
                VcenterStandIn.USER,
                "password",
                "secret:vcenter",
                "ca-file",
                vcenter.certificate.toString()));
    }

    @AfterEach
    void thePasswordIsInNoLog() {
        assertThat(host.log).noneMatch(line -> line.text().contains(VcenterStandIn.PASSWORD));
    }

    private FromHost.Finished run(KitAction action, String node, String vm) {
        parameters.put("vm", vm);
        return host.run("vsphere", action, node, Map.copyOf(parameters), 0, 180_000);
    }

    private FromHost.Finished fence() {
        return run(KitAction.FENCE, "node-b", NAME);
    }

    private List<Finding> check(String node, String vm) {
        var finished = run(KitAction.FENCE_CHECK, node, vm);
        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.OK);
        return finished.findings();
    }

    private void assertUnconfirmed(String reason) {
        var finished = fence();
        assertThat(finished.outcome()).isNotEqualTo(Outcome.OK);
        assertThat(finished.reason()).contains(reason);
    }

    private List<String> running() {
        return vcenter.machines.values().stream()
                .filter(machine -> !machine.power().equals("POWERED_OFF"))
                .map(Machine::name)
                .toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"POWERED_ON", "SUSPENDED", "POWERED_OFF"})
    void theMachineIsOffAfterwardsAndNoSessionIsLeft(String power) {
        vcenter.machines.put("vm-2", new Machine(NAME, B, power));

        var finished = fence();

        assertThat(finished.outcome()).as(finished.reason()).isEqualTo(Outcome.OK);
        assertThat(running()).containsExactly("ark-a");
        assertThat(vcenter.sessions).isEmpty();
    }

    @Test
    void aPowerOffWithoutEffectConfirmsNothing() {
        vcenter.faults.put(STOP, new Answer(204, ""));
        assertUnconfirmed("is POWERED_ON after the power-off");

        vcenter.machines.put("vm-2", new Machine(NAME, B, "SUSPENDED"));
        vcenter.faults.put(STOP, Answer.error(400, "ALREADY_IN_DESIRED_STATE", "It is off."));
        assertUnconfirmed("is SUSPENDED after the power-off");
    }

    @Test
    void theLastKnownStateOfAHostThatDoesNotRespondConfirmsNothing() {
        vcenter.machines.put("vm-2", new Machine(NAME, B, "POWERED_OFF"));
        vcenter.faults.put(STOP, Answer.error(503, "SERVICE_UNAVAILABLE", "The host is not connected."));

        assertUnconfirmed("503 SERVICE_UNAVAILABLE The host is not connected");
        assertThat(vcenter.sessions).isEmpty();
    }

    @Test
    void eachRefusalSaysWhatToDo() {
        vcenter.faults.put(STOP, Answer.error(403, "UNAUTHORIZED", "Denied."));
        assertUnconfirmed("VirtualMachine.Interact.PowerOff");
        vcenter.faults.put("POST /api/session", new Answer(200, "<html>"));
        assertUnconfirmed("is not vCenter");
        vcenter.faults.put("POST /api/session", new Answer(404, "<html>"));
        assertUnconfirmed("7.0 Update 2");
        vcenter.faults.clear();
        parameters.put("user", "nobody");
        assertUnconfirmed("check the parameters user and password");
        parameters.put("ca-file", "");
        assertUnconfirmed("the certificate of 127.0.0.1 is not trusted");
        assertThat(running()).hasSize(2);
    }

    @Test
    void aNameOfNoMachineOrOfTwoPowersNothingOff() {
        vcenter.machines.put("vm-3", new Machine(NAME, "clone", "POWERED_ON"));
        assertUnconfirmed("the user sees 2 machines of that name");
        assertThat(running()).hasSize(3);

        vcenter.machines.keySet().retainAll(List.of("vm-1"));
        assertUnconfirmed("the user sees none of that name");
    }

    @Test
    void aFailedLogoutDoesNotUndoTheConfirmation() {
        vcenter.faults.put("DELETE /api/session", new Answer(503, ""));

        assertThat(fence().outcome()).isEqualTo(Outcome.OK);
    }

    @Test
    void aNodeWithoutALeasePowersNothingOff() {
        host.lease(Duration.ZERO);

        assertUnconfirmed("lease");
        assertThat(running()).hasSize(2);
    }

    @Test
    void aNodeNoticesThatItsSettingsNameAnotherMachine() throws IOException {
        assertThat(check("node-a", "ark-a")).isEmpty();
        assertThat(check("node-b", NAME)).isEmpty();
        assertThat(check("node-a", NAME))
                .singleElement()
                .returns(Severity.ERROR, Finding::severity)
                .returns("ark cluster set fencing vsphere node-a/vm=NAME", Finding::next);

        Files.writeString(serialNumber, "Not Specified\n");
        assertThat(check("node-a", NAME)).extracting(Finding::severity).containsExactly(Severity.UNKNOWN);
        assertThat(running()).hasSize(2);
    }

    /** An error in a node's own check would keep it from being fenced. */
    @Test
    void anOutageOfVcenterIsAnErrorOnlyAboutOtherNodes() {
        vcenter.faults.put("POST /api/session", new Answer(503, "no healthy upstream"));

        assertThat(check("node-b", NAME)).extracting(Finding::severity).containsExactly(Severity.ERROR);
        assertThat(check("node-a", "ark-a")).extracting(Finding::severity).containsExactly(Severity.UNKNOWN);
    }
}
