package io.genericark.privateip;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.api.ActionTimeouts;
import io.genericark.api.ContractContext;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.Parameters;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.ReconcilingKit;
import io.genericark.aws.ServiceState;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import io.genericark.privateip.ObservedInterface.Location;
import io.genericark.privateip.ObservedInterface.Metadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The cases that aws-sim does not have. */
final class AddressPlanTest {

    private static final IpAddress IP = IpAddress.parse("10.0.1.77");
    private static final IpAddress PRIMARY = IpAddress.parse("10.0.1.10");

    @Test
    void anAddressThatEc2ShowsHereIsInServiceWhileTheMetadataLags() {
        Reconciliation<AddressChange> moving = plan(new Location.Here(), new Metadata.Addresses(List.of(PRIMARY)));
        assertThat(moving.service()).isEqualTo(ServiceState.IN_SERVICE);
        assertThat(moving.changes()).singleElement().isInstanceOf(AddressChange.Arrival.class);

        assertThat(plan(new Location.Here(), new Metadata.Addresses(List.of(PRIMARY, IP)))
                        .changes())
                .isEmpty();
    }

    @Test
    void aRestoreWaitsAFewSecondsForTheMetadataAndThenWarns() throws KitException {
        ContractContext ctx = ContractContext.of("ip", List.of(), Map.of()).callsAtMost(Duration.ofSeconds(1));

        new LaggingMetadata(ctx).restore(ctx);

        assertThat(ctx.passed().stream().reduce(Duration.ZERO, Duration::plus))
                .isBetween(Duration.ofSeconds(1), Duration.ofSeconds(3));
        assertThat(ctx.warnings())
                .singleElement()
                .asString()
                .contains("the move is not confirmed", "does not list 10.0.1.77");
    }

    /** EC2 shows the assignment at once, and the metadata never does. */
    private static final class LaggingMetadata extends ReconcilingKit<Location, AddressChange> {
        private volatile Location location = new Location.Elsewhere(CidrBlock.parse("10.0.1.0/24"), Optional.empty());

        LaggingMetadata(ContractContext ctx) {
            super(ctx::pass);
        }

        @Override
        protected Location observe(KitContext ctx) {
            return location;
        }

        @Override
        protected Reconciliation<AddressChange> plan(Parameters wanted, Location seen) {
            return AddressPlanTest.plan(seen, new Metadata.Addresses(List.of(PRIMARY)));
        }

        @Override
        protected void apply(KitContext ctx, AddressChange change) {
            location = new Location.Here();
        }

        @Override
        protected void warmUp(WarmUpClients aws) {}

        @Override
        public void remove(KitContext ctx) {}

        @Override
        public KitDescriptor descriptor() {
            return new KitDescriptor("lagging", "1", "An address.", List.of(), ActionTimeouts.DEFAULT);
        }
    }

    @Test
    void withoutMetadataTheAddressIsInServiceWithAWarning() {
        Reconciliation<AddressChange> plan = plan(new Location.Here(), new Metadata.Unreadable("no answer"));
        assertThat(plan.service()).isEqualTo(ServiceState.IN_SERVICE);
        assertThat(plan.remarks()).containsExactly("the move of 10.0.1.77 is not confirmed: no answer");
    }

    @Test
    void theAddressOfAnAwsServiceIsNotTaken() {
        Location balancer = new Location.Elsewhere(CidrBlock.parse("10.0.1.0/24"), Optional.of(eni(true)));
        Reconciliation<AddressChange> plan = plan(balancer, new Metadata.Skipped());
        assertThat(plan.changes()).isEmpty();
        assertThat(plan.obstacles().getFirst()).hasMessageContaining("an AWS service uses it");
    }

    private static Reconciliation<AddressChange> plan(Location location, Metadata metadata) {
        return AddressPlan.of(IP, new ObservedInterface("us-east-1", eni(false), location, metadata));
    }

    private static ObservedInterface.Interface eni(boolean managed) {
        return new ObservedInterface.Interface(
                new EniId("eni-1"), "1", "vpc-1", "subnet-1", "mac", PRIMARY, List.of(), Optional.of("i-1"), managed);
    }
}
