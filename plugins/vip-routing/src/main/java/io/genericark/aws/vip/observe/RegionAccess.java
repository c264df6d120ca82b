package io.genericark.aws.vip.observe;

import io.genericark.aws.calls.Role;
import java.util.Optional;

/**
 * A region, and the credentials with which to read and write it.
 *
 * @param role a role of another account; this node's own credentials if empty
 */
public record RegionAccess(String region, Optional<Role> role) {
    @Override
    public String toString() {
        return region + role.map(it -> " as " + it).orElse("");
    }
}
