package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.EniId;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.Eni;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.TopologyIndex;
import io.genericark.aws.vip.topology.VpcId;
import io.genericark.aws.vip.walk.Verdict.Kind;
import java.util.List;
import java.util.Optional;

/** The intended destination of a packet, and the verdict if it ends in a VPC, at an interface or outside AWS. */
sealed interface WalkTarget {

    /** The verdict for a packet that takes a VPC's local route. */
    default Verdict kept(VpcId vpc) {
        return new Verdict(Kind.REACHES_ANOTHER, "reaches " + vpc + ", which also has the client's addresses");
    }

    /** A route of a VPC sends the packet to an interface. */
    default Verdict at(EniId id, TopologyIndex index) {
        return new Verdict(Kind.LEAVES, "leaves through " + id);
    }

    /** A transit gateway sends the packet out of AWS. */
    default Verdict beyond(Attachment.End end) {
        if (end.kind() == Attachment.Kind.OTHER) {
            return new Verdict(
                    Kind.UNKNOWN, "goes into " + end.id() + " of " + end.resource() + ", which is not followed");
        }
        return new Verdict(Kind.LEAVES, "leaves through the " + end.kind().shown() + " " + end.resource());
    }

    /** The subnet in which it is, if any. */
    Optional<SubnetId> subnet();

    /** The interface of the active node. */
    record Owner(Eni eni, CidrBlock vip) implements WalkTarget {
        @Override
        public Optional<SubnetId> subnet() {
            return Optional.of(eni.subnet());
        }

        @Override
        public Verdict kept(VpcId vpc) {
            return new Verdict(
                    Kind.BLACKHOLE, "the local route keeps it in " + vpc + ", where no interface has this address");
        }

        @Override
        public Verdict at(EniId id, TopologyIndex index) {
            if (id.equals(eni.id())
                    && vip.isIpv6()
                    && index.subnet(eni.subnet()).isPresent()
                    && index.addressOf(eni, vip).isEmpty()) {
                return new Verdict(Kind.BLACKHOLE, eni.subnet() + " of " + eni.shown() + " has no IPv6 block");
            }
            if (id.equals(eni.id())) {
                return eni.sourceDestCheck() == Eni.SourceDestCheck.ON
                        ? new Verdict(Kind.BLACKHOLE, "the source/dest check of " + eni.shown() + " drops it")
                        : new Verdict(Kind.ARRIVES, "reaches " + eni.shown());
            }
            return index.eni(id)
                    .map(other -> new Verdict(Kind.REACHES_ANOTHER, "reaches " + other.shown()))
                    .orElse(new Verdict(Kind.REACHES_ANOTHER, "reaches " + id + ", which was not found"));
        }
    }

    /** The network behind an attachment. */
    record OnPremises(Attachment.End attachment) implements WalkTarget {
        @Override
        public Optional<SubnetId> subnet() {
            return Optional.empty();
        }

        @Override
        public Verdict beyond(Attachment.End end) {
            if (end.kind() == Attachment.Kind.OTHER) {
                return WalkTarget.super.beyond(end);
            }
            List<String> conditions = end.equals(attachment)
                    ? List.of()
                    : List.of(
                            "the other side accepts replies by " + end.id() + " to what it sent by " + attachment.id());
            return new Verdict(Kind.ARRIVES, "returns by " + end.id(), List.of(), conditions);
        }
    }

    /** The subnet of a client. */
    record Client(VpcId vpc, SubnetId own) implements WalkTarget {
        @Override
        public Optional<SubnetId> subnet() {
            return Optional.of(own);
        }

        @Override
        public Verdict kept(VpcId other) {
            return other.equals(vpc) ? new Verdict(Kind.ARRIVES, "returns to " + vpc) : WalkTarget.super.kept(other);
        }
    }
}
