package io.genericark.ipaddress;

import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;
import java.util.Optional;

/**
 * The node's network, for one action. Methods block, limited by the time of the action. Thread-safe.
 *
 * <p>Implementations make a write at most once, and fail INDETERMINATE if its outcome is unknown.
 */
interface NetworkApi {

    /** All interfaces and their addresses. */
    ObservedLinks observe() throws KitException;

    /** Fails TRANSIENT if the address exists already. */
    void add(IpChange.Add change) throws KitException;

    /** Succeeds if the address no longer exists. */
    void takeOff(IpChange.TakeOff change) throws KitException;

    /** The hardware address of another host with this IPv4 address. Sends one probe on the interface's network and waits a second. */
    Optional<String> holder(String link, Ip ip) throws KitException;

    /** Makes the kernel notify neighbours of each IPv6 address that is added to this interface from now on. */
    void announceNewAddresses(String link) throws KitException;

    /** Makes the kernel keep the other IPv4 addresses of a subnet on this interface when the first one is removed. */
    void keepOthersOfSubnet(String link) throws KitException;

    /** Announces an IPv4 address to neighbours: immediately, and then once a second in the background. */
    void announce(String link, Ip ip, int times) throws KitException;

    /** Stops a running announcement. */
    void endAnnouncement(Ip ip);

    /** The release step that removes the address from any interface; idempotent. */
    LetGoStep releaseStep(Ip ip) throws KitException;
}
