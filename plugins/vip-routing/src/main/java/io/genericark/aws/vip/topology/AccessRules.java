package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;

/**
 * What decides, in addition to routes, whether clients reach a node. Only walks need it: a takeover neither reads nor changes it.
 *
 * @param unread what could not be read; that is unknown, not absent
 */
public record AccessRules(
        List<SecurityGroup> securityGroups,
        List<NetworkAcl> networkAcls,
        List<DirectConnectAssociation> directConnect,
        List<Unread> unread) {

    /** The rules when none were read. */
    public static final AccessRules NONE = new AccessRules(List.of(), List.of(), List.of(), List.of());

    /**
     * An association between a Direct Connect gateway and a transit gateway.
     *
     * @param allowedPrefixes exactly what is announced to the other side, whatever the routes are
     */
    public record DirectConnectAssociation(String id, String gateway, TgwId tgw, List<CidrBlock> allowedPrefixes) {
        public DirectConnectAssociation {
            allowedPrefixes = List.copyOf(allowedPrefixes);
        }
    }

    /** The kinds of rules; each is read by itself. */
    public enum Kind {
        SECURITY_GROUPS,
        NETWORK_ACLS,
        ALLOWED_PREFIXES;

        /** The name for messages. */
        public String shown() {
            return switch (this) {
                case SECURITY_GROUPS -> "security groups";
                case NETWORK_ACLS -> "network ACLs";
                case ALLOWED_PREFIXES -> "allowed prefixes";
            };
        }
    }

    /** Rules of one kind that could not be read in a place, and why, as a clause. */
    public record Unread(Kind kind, Place place, String reason) {}

    public AccessRules {
        securityGroups = securityGroups.stream()
                .sorted(Comparator.comparing(SecurityGroup::id))
                .toList();
        networkAcls = networkAcls.stream()
                .sorted(Comparator.comparing(NetworkAcl::id))
                .toList();
        directConnect = directConnect.stream()
                .sorted(Comparator.comparing(DirectConnectAssociation::id))
                .toList();
        unread = unread.stream()
                .sorted(Comparator.comparing(Unread::place).thenComparing(Unread::kind))
                .toList();
    }

    /** The rules of all parts. An object that several accounts see is taken once. */
    public static AccessRules of(List<AccessRules> parts) {
        return new AccessRules(
                all(parts, AccessRules::securityGroups),
                all(parts, AccessRules::networkAcls),
                all(parts, AccessRules::directConnect),
                all(parts, AccessRules::unread));
    }

    private static <T> List<T> all(List<AccessRules> parts, Function<AccessRules, List<T>> kind) {
        return parts.stream()
                .flatMap(part -> kind.apply(part).stream())
                .distinct()
                .toList();
    }

    /** A clause that says that the rules of something in this region are missing, and why if that is known. */
    public String missing(Kind kind, String of, String region) {
        return "the " + kind.shown() + " of " + of + " were not read"
                + unread.stream()
                        .filter(it -> it.kind() == kind && it.place().region().equals(region))
                        .findFirst()
                        .map(it -> ": " + it.reason())
                        .orElse("");
    }
}
