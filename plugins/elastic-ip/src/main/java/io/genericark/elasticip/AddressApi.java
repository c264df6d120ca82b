package io.genericark.elasticip;

import io.genericark.api.KitException;
import io.genericark.aws.network.EniId;
import io.genericark.aws.network.IpAddress;
import java.util.List;

/**
 * The five EC2 calls that this kit uses, in one region and for one action. Methods block, limited by
 * the time of the action. Thread-safe.
 *
 * <p>Implementations send a write at most once, and fail INDETERMINATE if its outcome is unknown.
 */
interface AddressApi {

    ObservedAddresses.Interface networkInterface(EniId eni) throws KitException;

    /** The Elastic IPs that may match the name; empty if there are none. */
    List<ObservedAddresses.Address> addresses(EipName name) throws KitException;

    /** Associates the address with a private address of the interface, replacing any earlier association. */
    void associate(ObservedAddresses.Address address, EniId eni, IpAddress privateIp) throws KitException;

    /** Ends this association; fails TRANSIENT if it no longer exists. */
    void disassociate(ObservedAddresses.Address address, ObservedAddresses.Association association) throws KitException;

    /** Whether an internet gateway is attached to a VPC. */
    boolean hasInternetGateway(String vpc) throws KitException;
}
