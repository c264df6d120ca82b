package io.genericark.kitclient.plugins;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Whose jars a kit-host loads, on a node whose operator has named trusted certificates.
 *
 * @param certificates files with the certificates of the trusted signers
 * @param shipped the directory of the jars that came with the program; these and exact copies of them need no signature
 * @param copies where the kit-host keeps the private copies that it checks and loads
 * @param newJars files that are about to be installed. Only their certificates must be valid today, so that no date stops a service
 */
public record SignaturePolicy(List<Path> certificates, Optional<Path> shipped, Path copies, List<Path> newJars) {

    public SignaturePolicy {
        certificates = List.copyOf(certificates);
        newJars = List.copyOf(newJars);
    }
}
