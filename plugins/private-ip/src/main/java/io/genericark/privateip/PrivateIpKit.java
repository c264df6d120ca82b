package io.genericark.privateip;

import io.genericark.api.Ability;
import io.genericark.api.ActionTimeouts;
import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.Parameters;
import io.genericark.api.Preflight;
import io.genericark.aws.Ec2Kit;
import io.genericark.aws.MoveTrial;
import io.genericark.aws.Reconciliation;
import io.genericark.aws.calls.CallBounds;
import io.genericark.aws.calls.DryRuns;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.calls.WarmUpClients;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.network.EniId;
import io.genericark.privateip.ObservedInterface.Metadata;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.pf4j.Extension;

/** The kit {@code private-ip}. In service means that the address is a secondary private address of this node's network interface. */
@Extension
public final class PrivateIpKit extends Ec2Kit<ObservedInterface, AddressChange> implements Preflight {

    private static final KitDescriptor DESCRIPTOR = new KitDescriptor(
            "private-ip",
            "0.7.0",
            "Moves a secondary private address to this node's network interface, within one subnet.",
            PrivateIpSettings.SPECS,
            new ActionTimeouts(
                    Duration.ofSeconds(60), Duration.ofSeconds(10), Duration.ofSeconds(10), Duration.ofSeconds(60)));

    /** The constructor that the runtime calls. */
    public PrivateIpKit() {
        this(new AwsNode(), Thread::sleep);
    }

    PrivateIpKit(AwsNode node, Pause pause) {
        super(DESCRIPTOR, node, pause);
    }

    @Override
    public Set<Ability> abilities() {
        return Ability.of(this, Ability.EXTERNAL, Ability.ADDRESS, Ability.LINUX_ONLY, Ability.CONCURRENT_INSPECTIONS);
    }

    /**
     * Leaves the address to the next node's restore. Unassigned, it would be free for AWS to give to any new interface of the subnet,
     * and would lose its Elastic IP.
     */
    @Override
    public void remove(KitContext ctx) {
        ctx.log().info("the address stays assigned until another node takes it over");
    }

    @Override
    public List<Finding> preflight(KitContext ctx) throws KitException {
        return examine(
                ctx,
                observed -> List.of(DryRuns.withoutDryRun(
                        ctx, InterfaceApi.ASSIGN, trial(ctx, observed), () -> simulated(ctx, observed))));
    }

    private Finding simulated(KitContext ctx, ObservedInterface observed) throws KitException {
        String eni = "ec2:%s:%s:network-interface/%s"
                .formatted(
                        observed.region(),
                        observed.own().account(),
                        observed.own().id());
        return node.simulation(PrivateIpSettings.of(ctx.parameters()).node(), observed.region(), CallBounds.of(ctx))
                .of(InterfaceApi.ASSIGN, eni);
    }

    @Override
    protected MoveTrial moveTrial(KitContext ctx, ObservedInterface observed) throws KitException {
        return MoveTrial.needing(neededChanges(ctx, observed).isEmpty() ? List.of() : List.of(trial(ctx, observed)));
    }

    private DryRuns.Attempt trial(KitContext ctx, ObservedInterface observed) throws KitException {
        return api(ctx, observed.region()).trial(observed.own());
    }

    @Override
    protected void warmUp(WarmUpClients aws) throws KitException {
        AddressWarmUp.run(aws);
        node.warmUp();
    }

    @Override
    protected ObservedInterface glance(KitContext ctx) throws KitException {
        PrivateIpSettings settings = PrivateIpSettings.of(ctx.parameters());
        EniId eni = node.eni(settings.node());
        String region = node.region(settings.node());
        InterfaceApi api = api(ctx, region);
        ObservedInterface.Interface own = api.networkInterface(eni);
        return new ObservedInterface(region, own, api.locate(settings.ip(), own), new Metadata.Skipped());
    }

    @Override
    protected ObservedInterface observe(KitContext ctx) throws KitException {
        ObservedInterface observed = glance(ctx);
        return new ObservedInterface(
                observed.region(),
                observed.own(),
                observed.location(),
                metadata(PrivateIpSettings.of(ctx.parameters()), observed.own()));
    }

    /**
     * Reads the interface's addresses from the metadata service. A failure is no error: with the parameters eni and region,
     * the kit works without that service.
     */
    private Metadata metadata(PrivateIpSettings settings, ObservedInterface.Interface own) {
        try {
            return new Metadata.Addresses(node.addressesOf(settings.node(), own.mac()));
        } catch (KitException e) {
            return new Metadata.Unreadable(e.why());
        }
    }

    @Override
    protected Reconciliation<AddressChange> plan(Parameters wanted, ObservedInterface observed) throws KitException {
        return AddressPlan.of(PrivateIpSettings.of(wanted).ip(), observed).withRewrites(rewrites(wanted, observed));
    }

    private static List<AddressChange> rewrites(Parameters wanted, ObservedInterface observed) throws KitException {
        return observed.location() instanceof ObservedInterface.Location.Here
                ? List.of(new AddressChange.Assignment(
                        observed.region(),
                        PrivateIpSettings.of(wanted).ip(),
                        Optional.of(observed.own()),
                        observed.own().id()))
                : List.of();
    }

    @Override
    protected void apply(KitContext ctx, AddressChange change) throws KitException {
        switch (change) {
            case AddressChange.Assignment it -> api(ctx, it.region()).assign(it.ip(), it.to());
            case AddressChange.Arrival it -> throw new IllegalArgumentException("a wait is not applied: " + it);
        }
    }

    private InterfaceApi api(KitContext ctx, String region) throws KitException {
        return new InterfaceApi(node.ec2(PrivateIpSettings.of(ctx.parameters()).node(), region, CallBounds.of(ctx)));
    }
}
