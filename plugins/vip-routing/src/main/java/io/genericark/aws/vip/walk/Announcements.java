package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Attachment;
import java.util.Comparator;
import java.util.List;

/** Whether a network outside AWS can learn a route to the VIP, and what it must do that AWS cannot see. Pure. */
final class Announcements {
    private Announcements() {}

    static Verdict of(CidrBlock vip, Source.OnPremises source, AccessRules rules) {
        return switch (source.attachment().kind()) {
            case DIRECT_CONNECT -> byDirectConnect(vip, source, rules);
            case VPN ->
                Verdict.passes(List.of("the other side routes " + vip
                        + " into the VPN, by BGP or by a static route, and its firewalls let it pass"));
            case CONNECT, NETWORK_FUNCTION, OTHER -> accepts(vip);
        };
    }

    private static Verdict byDirectConnect(CidrBlock vip, Source.OnPremises source, AccessRules rules) {
        Attachment.End attachment = source.attachment();
        String gateway = "the Direct Connect gateway " + attachment.resource();
        String region = source.place().region();
        for (AccessRules.DirectConnectAssociation association : rules.directConnect()) {
            if (association.tgw().equals(attachment.tgw())
                    && association.gateway().equals(attachment.resource())) {
                return association.allowedPrefixes().stream()
                        .filter(prefix -> prefix.contains(vip))
                        .max(Comparator.comparingInt(CidrBlock::prefix))
                        .map(Announcements::accepts)
                        .orElse(Verdict.blocked(
                                "no allowed prefix of " + gateway + " contains " + vip + ", so it is not announced",
                                List.of(AwsCommands.allowPrefix(region, association.id(), vip))));
            }
        }
        return new Verdict(Verdict.Kind.UNKNOWN, rules.missing(AccessRules.Kind.ALLOWED_PREFIXES, gateway, region));
    }

    private static Verdict accepts(CidrBlock prefix) {
        return Verdict.passes(
                List.of("the other side accepts the BGP route to " + prefix + ", and its firewalls let it pass"));
    }
}
