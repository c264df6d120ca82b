package io.genericark.aws.identity;

import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Preflight.Finding;
import io.genericark.aws.calls.AwsClients;
import io.genericark.aws.calls.CallBounds;
import io.genericark.aws.calls.DirectConnectApi;
import io.genericark.aws.calls.Ec2Calls;
import io.genericark.aws.calls.Endpoints;
import io.genericark.aws.calls.KeyAccess;
import io.genericark.aws.calls.PolicySimulation;
import io.genericark.aws.calls.Role;
import io.genericark.aws.calls.Scheduler;
import io.genericark.aws.identity.NodeSettings.InterfaceName;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.URI;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import software.amazon.awssdk.services.ec2.Ec2Client;

/**
 * Gives the EC2 kits this node's identity, and the clients with which it calls EC2. Thread-safe. Blocks when it has to
 * query the metadata service.
 */
public final class AwsNode {

    private final AwsClients clients;
    private final Map<String, String> environment;
    private final Function<String, Optional<String>> macs;
    private final InstanceMetadata metadata = new InstanceMetadata();

    /** The node of this process, with the SDK's default credentials. */
    public AwsNode() {
        this(new AwsClients(), System.getenv());
    }

    /** A node with these clients and this environment. */
    public AwsNode(AwsClients clients, Map<String, String> environment) {
        this(clients, environment, AwsNode::mac);
    }

    /** @param macs looks up the MAC address of an interface by its name */
    public AwsNode(AwsClients clients, Map<String, String> environment, Function<String, Optional<String>> macs) {
        this.clients = clients;
        this.environment = environment;
        this.macs = macs;
    }

    /** Prepares what every first call needs, and reads and caches the identity of this instance. */
    public void warmUp() throws KitException {
        clients.warmUp();
        if (!InstanceMetadata.isDisabled(environment)) {
            var _ = metadata.identity(InstanceMetadata.endpoint(Optional.empty(), environment));
        }
    }

    /** Runs and times this node's calls. */
    public Scheduler scheduler() {
        return clients.scheduler();
    }

    /** The region of a resource on this node. */
    public String region(NodeSettings settings) throws KitException {
        Optional<String> given = settings.region();
        return given.isPresent()
                ? given.get()
                : metadata.identity(imds(settings)).region();
    }

    /** The identity of the instance on which this runs. */
    public InstanceIdentity identity(NodeSettings settings) throws KitException {
        return metadata.identity(imds(settings));
    }

    /** The network interface of this node to which a resource routes. */
    public EniId eni(NodeSettings settings) throws KitException {
        Optional<InterfaceName> given = settings.eni();
        if (given.isEmpty()) {
            return new EniId(metadata.identity(imds(settings)).eni());
        }
        return switch (given.get()) {
            case InterfaceName.Id(EniId id) -> id;
            case InterfaceName.Local(String name) -> named(settings, name);
        };
    }

    /** The private IPv4 addresses that the metadata service lists for an interface now; none if it is not one of this instance. */
    public List<IpAddress> addressesOf(NodeSettings settings, String mac) throws KitException {
        return metadata.addressesOf(imds(settings), mac);
    }

    /** Asks IAM about calls that have no dry run. A custom endpoint is used for that unless its name shows that it serves EC2 only. */
    public PolicySimulation simulation(NodeSettings settings, String region, CallBounds bounds) {
        Optional<URI> endpoint = settings.endpoints()
                .in(region)
                .filter(url -> !String.valueOf(url.getHost()).contains("ec2"));
        return new PolicySimulation(clients, new AwsClients.Place(region, endpoint), bounds);
    }

    /** Asks KMS and IAM about the keys of volumes, at the same endpoint as {@link #simulation}. */
    public KeyAccess keyAccess(NodeSettings settings, String region, CallBounds bounds) {
        return new KeyAccess(simulation(settings, region, bounds));
    }

    /** EC2 in a region, with the credentials of this node. */
    public Ec2Calls ec2(NodeSettings settings, String region, CallBounds bounds) {
        return Ec2Calls.of(clients, place(settings, region, Optional.empty()), bounds);
    }

    /** EC2 in a region, with the credentials of a role. */
    public Ec2Calls ec2(NodeSettings settings, String region, Optional<Role> role, CallBounds bounds) {
        return Ec2Calls.of(clients, place(settings, region, role), bounds);
    }

    /** Direct Connect, for calls that change nothing. */
    public DirectConnectApi directConnect(
            NodeSettings settings, Endpoints endpoints, String region, Optional<Role> role, CallBounds bounds) {
        return clients.directConnect(
                new AwsClients.Place(region, endpoints.in(region), role, home(settings, region)), bounds);
    }

    /** EC2 calls that are all sent as dry runs; see {@link AwsClients#trier}. */
    public Ec2Calls ec2Trial(NodeSettings settings, String region, Optional<Role> role, CallBounds bounds) {
        Ec2Client trier = clients.trier(Ec2Client.class, Ec2Client::builder, place(settings, region, role));
        return new Ec2Calls(region, trier, trier, bounds);
    }

    /** The difference between this node's clock and those of AWS, for the endpoints that have replied. */
    public List<Finding> clockFindings() {
        return clients.clockFindings();
    }

    /** Waits for the role; see {@link AwsClients#awaitRole}. */
    public void awaitRole(NodeSettings settings, String region, Optional<Role> role, String what) throws KitException {
        clients.awaitRole(place(settings, region, role), what);
    }

    private AwsClients.Place place(NodeSettings settings, String region, Optional<Role> role) {
        return new AwsClients.Place(region, settings.endpoints().in(region), role, home(settings, region));
    }

    /** The same as {@link #region}, without blocking. A kit has asked that before it calls any other region. */
    private String home(NodeSettings settings, String called) {
        return settings.region()
                .or(() -> metadata.knownIdentity(imds(settings)).map(InstanceIdentity::region))
                .orElse(called);
    }

    private URI imds(NodeSettings settings) {
        return InstanceMetadata.endpoint(settings.imds(), environment);
    }

    private EniId named(NodeSettings settings, String name) throws KitException {
        Optional<String> mac = macs.apply(name);
        if (mac.isEmpty()) {
            throw unknown(name, "this node has no interface " + name + " with a MAC address");
        }
        return metadata.interfaceOf(imds(settings), mac.get())
                .orElseThrow(() -> unknown(
                        name,
                        "no network interface of this instance has the MAC address " + mac.get() + " of " + name));
    }

    private static KitException unknown(String name, String why) {
        return new KitException(
                Kind.DENIED,
                "no network interface found for " + name,
                why,
                "correct the parameter eni for this node (`ip link` lists the names), or set it to an eni- id");
    }

    private static Optional<String> mac(String name) {
        try {
            NetworkInterface found = NetworkInterface.getByName(name);
            return Optional.ofNullable(found == null ? null : found.getHardwareAddress())
                    .map(HexFormat.ofDelimiter(":")::formatHex);
        } catch (SocketException e) {
            return Optional.empty();
        }
    }
}
