package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import software.amazon.awssdk.awscore.AwsRequestOverrideConfiguration;
import software.amazon.awssdk.services.ec2.Ec2Client;
import software.amazon.awssdk.services.ec2.model.Filter;
import software.amazon.awssdk.services.ec2.model.NetworkInterface;

/**
 * EC2 in one region, for one action: the clients, and how long a call may take.
 *
 * @param reader repeats failed calls by itself
 * @param writer sends once
 */
public record Ec2Calls(String region, Ec2Client reader, Ec2Client writer, CallBounds bounds) {

    /** EC2 at a place, with the cached clients. */
    public static Ec2Calls of(AwsClients clients, AwsClients.Place place, CallBounds bounds) {
        return new Ec2Calls(
                place.region(),
                clients.reader(Ec2Client.class, Ec2Client::builder, place),
                clients.writer(Ec2Client.class, Ec2Client::builder, place),
                bounds.on(clients.scheduler()));
    }

    /** A copy with other bounds. */
    public Ec2Calls with(CallBounds other) {
        return new Ec2Calls(region, reader, writer, other);
    }

    /** Makes a call that changes nothing; see {@link AwsCall}. */
    public <R> R read(String action, String what, Function<Ec2Client, R> call) throws KitException {
        return AwsCall.read(action, region, what).run(bounds, () -> call.apply(reader));
    }

    /** Makes a call that changes something; see {@link AwsCall}. */
    public <R> R write(String action, String what, Function<Ec2Client, R> call) throws KitException {
        return AwsCall.write(action, region, what).run(() -> call.apply(writer));
    }

    /** A copy that does not repeat a read that EC2 throttles or fails. */
    public Ec2Calls withoutRetries() {
        return new Ec2Calls(region, writer, writer, bounds);
    }

    /** The timeouts for the request of a read. */
    public Consumer<AwsRequestOverrideConfiguration.Builder> readLimit() {
        return bounds.read();
    }

    /** The timeouts for the request of a write. */
    public Consumer<AwsRequestOverrideConfiguration.Builder> writeLimit() {
        return bounds.write();
    }

    /** A network interface; empty if the region has none with this id that the caller may see. */
    public Optional<NetworkInterface> find(EniId eni) throws KitException {
        return AwsCall.read("ec2:DescribeNetworkInterfaces", region, unread(eni))
                .run(
                        bounds,
                        () -> reader.describeNetworkInterfaces(
                                // an unknown id gives an empty result with a filter, but an error with a parameter
                                request -> request.filters(filter("network-interface-id", eni.value()))
                                        .overrideConfiguration(bounds.read())))
                .networkInterfaces()
                .stream()
                .findFirst();
    }

    /**
     * A network interface.
     *
     * @throws KitException DENIED if the region has none with this id
     */
    public NetworkInterface networkInterface(EniId eni) throws KitException {
        return find(eni)
                .orElseThrow(() -> new KitException(
                        Kind.DENIED,
                        unread(eni),
                        "it does not exist in " + region,
                        "correct the parameters eni and region"));
    }

    /** The entries of a managed prefix list. */
    public List<CidrBlock> prefixList(String id) throws KitException {
        return read(
                "ec2:GetManagedPrefixListEntries",
                "the entries of " + id + " in " + region + " were not read",
                client -> client
                        .getManagedPrefixListEntriesPaginator(
                                it -> it.prefixListId(id).maxResults(100).overrideConfiguration(readLimit()))
                        .entries()
                        .stream()
                        .map(entry -> CidrBlock.parse(entry.cidr()))
                        .toList());
    }

    /** Switches off the source/destination check, so that an interface accepts packets to other addresses. Sent once; blocks. */
    public void switchOffSourceDestCheck(EniId eni) throws KitException {
        write(
                "ec2:ModifyNetworkInterfaceAttribute",
                "the source/dest check of " + eni + " was not switched off",
                client -> client.modifyNetworkInterfaceAttribute(request -> request.networkInterfaceId(eni.value())
                        .sourceDestCheck(check -> check.value(false))
                        .overrideConfiguration(bounds.write())));
    }

    /** The error if EC2 does not know this instance's own interface, which exists as long as the instance runs. */
    public static KitException lookedInTheWrongPlace(EniId own, String region) {
        return new KitException(
                Kind.DENIED,
                unread(own),
                "this instance has it, but EC2 does not know it in " + region,
                "correct the parameters region and endpoint, or use credentials of this instance's own account");
    }

    /** A filter of a Describe call with one value. */
    public static Filter filter(String name, String value) {
        return Filter.builder().name(name).values(value).build();
    }

    private static String unread(EniId eni) {
        return "network interface " + eni + " was not read";
    }
}
