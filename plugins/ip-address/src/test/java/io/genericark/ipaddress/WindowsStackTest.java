package io.genericark.ipaddress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.api.ContractContext;
import io.genericark.api.Health;
import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import io.genericark.api.Preflight;
import io.genericark.process.NetworkAdapters;
import io.genericark.process.NetworkAdapters.Address;
import io.genericark.process.NetworkAdapters.DadState;
import io.genericark.process.NetworkAdapters.Origin;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The kit on a stand-in that follows the documentation of Windows. Wine can neither add nor delete an address. */
class WindowsStackTest {
    private static final long LUID = 6L << 48;
    private static final InetAddress VIP = InetAddress.ofLiteral("10.0.0.7");
    private static final Address OWN =
            new Address(LUID, InetAddress.ofLiteral("10.0.0.11"), 24, Origin.DYNAMIC, false, DadState.USABLE);

    private final FakeAdapters windows = new FakeAdapters();
    private final IpAddressKit kit = new IpAddressKit(new Commands(List.of(), List.of()), Optional.of(windows));

    @Test
    void aRestoreWaitsForTheDetectionAndARemoveLeavesTheOwnAddress() throws KitException {
        var ctx = resource(Map.of("ip", "10.0.0.7"));
        assertThat(kit.preflight(ctx)).extracting(Preflight.Finding::severity).containsOnly(Preflight.Severity.OK);

        kit.restore(ctx);

        assertThat(windows.table).containsExactly(OWN, vip(24, DadState.USABLE));
        assertThat(ctx.letGoSteps()).containsExactly(new LetGoStep(NetworkAdapters.releaseStep(VIP)));
        assertThat(ctx.warnings()).isEmpty();
        assertThat(kit.deepCheck(ctx)).isEqualTo(Health.healthy());

        kit.remove(ctx);

        assertThat(windows.table).containsExactly(OWN);
    }

    @Test
    void anAddressThatAnotherHostHasIsWithdrawn() {
        windows.detected = DadState.FAILED;

        assertThatThrownBy(() -> kit.restore(resource(Map.of("ip", "10.0.0.7"))))
                .hasMessageContaining("has it already");
        assertThat(windows.table).containsExactly(OWN);
    }

    @Test
    void theRefusalNamesALostNodeThatMayHaveTheAddress() throws KitException {
        windows.detected = DadState.FAILED;
        var ctx = resource(Map.of("ip", "10.0.0.7")).afterLossOf(Map.of("node-b", List.of("10.0.0.12")));

        assertThatThrownBy(() -> kit.restore(ctx))
                .hasMessageContaining("if that is the lost node node-b, power it off");
        assertThat(windows.table).containsExactly(OWN);
    }

    @Test
    void withoutTheDuplicateCheckTheAddressIsUsableAtOnce() throws KitException {
        windows.detected = DadState.FAILED;

        kit.restore(resource(Map.of("ip", "10.0.0.7/32", "interface", "Ethernet 2", "duplicate-check", "false")));

        assertThat(windows.table).containsExactly(OWN, vip(32, DadState.USABLE));
    }

    @Test
    void aWrongPrefixLengthIsRemovedBeforeTheRightOneIsAdded() throws KitException {
        windows.table.add(vip(32, DadState.USABLE));

        kit.restore(resource(Map.of("ip", "10.0.0.7")).gateClosesAfter(2));

        assertThat(windows.table).containsExactly(OWN, vip(24, DadState.USABLE));
    }

    @Test
    void anAddressFromDhcpIsNeitherTakenNorRemoved() throws KitException {
        var ctx = resource(Map.of("ip", "10.0.0.11"));

        assertThatThrownBy(() -> kit.restore(ctx)).hasMessageContaining("from DHCP");
        kit.remove(ctx);

        assertThat(windows.table).containsExactly(OWN);
        assertThat(ctx.letGoSteps()).isEmpty();
    }

    @Test
    void nothingIsAddedWithoutTheLeaseOrWithALabel() {
        assertThatThrownBy(() -> kit.restore(resource(Map.of("ip", "10.0.0.7")).closed()))
                .hasMessageContaining("the gate is closed");
        assertThatThrownBy(() -> kit.restore(resource(Map.of("ip", "10.0.0.7", "label", "vip"))))
                .hasMessageContaining("no labels on Windows");
        assertThat(windows.table).containsExactly(OWN);
    }

    @Test
    void theAdviceForADisabledAdapterIsACommandOfWindows() {
        assertThatThrownBy(() -> kit.restore(resource(Map.of("ip", "10.0.0.7", "interface", "Spare"))))
                .hasMessageContaining("Enable-NetAdapter 'Spare'");
    }

    private ContractContext resource(Map<String, String> parameters) throws KitException {
        return ContractContext.open(kit, "vip", parameters);
    }

    private static Address vip(int prefix, DadState state) {
        return new Address(LUID, VIP, prefix, Origin.STATIC, true, state);
    }

    /** A new address is tentative for two reads. */
    private static final class FakeAdapters implements NetworkAdapters {
        private final List<Address> table = new ArrayList<>(List.of(OWN));
        private DadState detected = DadState.USABLE;
        private int reads;

        @Override
        public List<Adapter> adapters() {
            return List.of(new Adapter(LUID + 1, "Spare", false, false), new Adapter(LUID, "Ethernet 2", true, true));
        }

        @Override
        public List<Address> addresses() {
            if (++reads > 2) {
                table.replaceAll(it -> it.state() == DadState.TENTATIVE ? vip(it.prefix(), detected) : it);
            }
            return List.copyOf(table);
        }

        @Override
        public void add(long adapter, InetAddress ip, int prefix, DadState initial) {
            if (table.stream().noneMatch(it -> it.ip().equals(ip))) {
                table.add(new Address(adapter, ip, prefix, Origin.STATIC, true, initial));
                reads = 0;
            }
        }

        @Override
        public void delete(long adapter, InetAddress ip) {
            table.removeIf(it -> it.adapter() == adapter && it.ip().equals(ip));
        }
    }
}
