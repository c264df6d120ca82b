package io.genericark.ipaddress;

import io.genericark.api.KitException;
import io.genericark.api.LetGoStep;

/** Reads and changes the addresses of this node. Methods block. Thread-safe. */
sealed interface IpStack permits IpRoute2, WindowsStack {

    ObservedLinks observe() throws KitException;

    /** Adds an address to an interface. The caller reads again to learn the result. */
    void add(IpChange.Add change) throws KitException;

    /** Succeeds if the address no longer exists. */
    void takeOff(IpChange.TakeOff change) throws KitException;

    /** Removes the address from any interface, and succeeds if it is on none. */
    LetGoStep releaseStep(Ip ip) throws KitException;
}
