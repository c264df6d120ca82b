package io.genericark.process;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;

/**
 * The network adapters of Windows and their addresses. The kit-host lends this type to the kit {@code ip-address}, so that the kit and the
 * guard change addresses in the same way. Thread-safe; a call cannot be interrupted.
 */
public interface NetworkAdapters {
    /** This machine's network adapters under Windows; empty on Linux. */
    static Optional<NetworkAdapters> ofMachine() {
        return Platform.CURRENT.adapters();
    }

    /**
     * An adapter at one moment.
     *
     * @param id its LUID, which outlasts a renaming
     * @param name as {@code Get-NetAdapter} shows it
     */
    record Adapter(long id, String name, boolean isEnabled, boolean isConnected) {}

    /** Where an address comes from. */
    enum Origin {
        STATIC,
        /** The address comes from DHCP or a router. */
        DYNAMIC,
        /** The address comes from a router, and has a random suffix for privacy. */
        TEMPORARY
    }

    /** The state of duplicate address detection. */
    enum DadState {
        TENTATIVE,
        FAILED,
        USABLE
    }

    /**
     * An address on an adapter.
     *
     * @param skipAsSource whether Windows neither chooses it for outgoing connections nor registers it in DNS
     */
    record Address(long adapter, InetAddress ip, int prefix, Origin origin, boolean skipAsSource, DadState state) {}

    List<Adapter> adapters() throws IOException;

    /** The addresses of all adapters. */
    List<Address> addresses() throws IOException;

    /**
     * Adds an address with {@code SkipAsSource}, until the next boot. Does nothing if the adapter has it, with whatever prefix length.
     *
     * @param initial {@code USABLE} to use it while the detection runs
     */
    void add(long adapter, InetAddress ip, int prefix, DadState initial) throws IOException;

    /** Does nothing if the address or the adapter is gone. */
    void delete(long adapter, InetAddress ip) throws IOException;

    /** The release step that removes an address from all adapters. The guard performs it itself: PowerShell starts too slowly. */
    static List<String> releaseStep(InetAddress ip) {
        var powerShell = FileAccess.CURRENT.rootDirectory().resolve("WindowsPowerShell/v1.0/powershell.exe");
        return List.of(powerShell.toString(), "Remove-NetIPAddress", "-Confirm:$false", ip.getHostAddress());
    }
}
