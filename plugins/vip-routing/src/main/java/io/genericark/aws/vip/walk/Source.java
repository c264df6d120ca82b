package io.genericark.aws.vip.walk;

import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.topology.Attachment;
import io.genericark.aws.vip.topology.AttachmentId;
import io.genericark.aws.vip.topology.Place;
import io.genericark.aws.vip.topology.SubnetId;
import io.genericark.aws.vip.topology.TgwId;
import io.genericark.aws.vip.topology.UnreadPlace;
import io.genericark.aws.vip.topology.VpcId;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A possible location of clients. */
public sealed interface Source {
    Place place();

    /** The addresses of its clients; none if they are not known. */
    List<CidrBlock> blocks();

    /** The ids by which an operator can choose it. */
    List<String> names();

    /** A few words for a picture. */
    String label();

    /** Subnets of a VPC in one zone whose packets take the same path. */
    record InVpc(VpcId vpc, Place place, String zone, List<SubnetId> subnets, List<CidrBlock> blocks)
            implements Source {
        public InVpc {
            subnets = List.copyOf(subnets);
            blocks = List.copyOf(blocks);
        }

        @Override
        public List<String> names() {
            return Stream.concat(
                            Stream.of(place.region(), vpc.value(), zone),
                            subnets.stream().map(SubnetId::value))
                    .toList();
        }

        @Override
        public String label() {
            return vpc + " " + zone;
        }

        @Override
        public String toString() {
            return label() + " (" + subnets.stream().map(SubnetId::value).collect(Collectors.joining(", ")) + ")";
        }
    }

    /** A network outside AWS, behind a Direct Connect, VPN or Connect attachment. */
    record OnPremises(Attachment.End attachment, Place place, Optional<CidrBlock> network) implements Source {
        @Override
        public List<CidrBlock> blocks() {
            return network.stream().toList();
        }

        @Override
        public List<String> names() {
            return List.of(place.region(), attachment.id().value(), attachment.resource());
        }

        @Override
        public String label() {
            return network.map(block -> block + " by ").orElse("")
                    + attachment.kind().shown();
        }

        @Override
        public String toString() {
            return label() + " (" + attachment.id() + ")";
        }
    }

    /**
     * Whatever is behind an attachment that cannot be followed: a VPC or a gateway that was not read, or a kind that is not known.
     *
     * @param tgw the gateway that receives its packets
     * @param place that of the gateway
     * @param resource the id of what is attached
     * @param why it cannot be followed, as a clause
     */
    record Attached(
            AttachmentId attachment, TgwId tgw, Place place, String resource, List<CidrBlock> blocks, String why)
            implements Source {

        public Attached {
            blocks = List.copyOf(blocks);
        }

        @Override
        public List<String> names() {
            return List.of(place.region(), attachment.value(), resource);
        }

        @Override
        public String label() {
            return resource;
        }

        @Override
        public String toString() {
            return label() + " (" + attachment + ")";
        }
    }

    /** The networks of a region or an account that could not be read. */
    record Unread(UnreadPlace unread) implements Source {
        @Override
        public Place place() {
            return new Place(unread.region(), unread.account().orElse(""));
        }

        @Override
        public List<CidrBlock> blocks() {
            return List.of();
        }

        @Override
        public List<String> names() {
            return List.of(unread.region());
        }

        @Override
        public String label() {
            return unread.account().map(account -> "account " + account).orElse("any network");
        }

        @Override
        public String toString() {
            return label();
        }
    }

    /**
     * Addresses of clients that belong to no subnet and that no route leads to.
     *
     * @param place that of the active node
     */
    record NotFound(CidrBlock block, Place place) implements Source {
        @Override
        public List<CidrBlock> blocks() {
            return List.of(block);
        }

        @Override
        public List<String> names() {
            return List.of();
        }

        @Override
        public String label() {
            return block.toString();
        }

        @Override
        public String toString() {
            return label();
        }
    }
}
