package io.genericark.aws.vip.topology;

import io.genericark.aws.network.CidrBlock;
import java.util.List;

/** The destination of a route. */
public sealed interface Destination {

    /** Whether the route applies to this address. */
    default boolean covers(CidrBlock address) {
        return prefix(address) >= 0;
    }

    /** The length of the longest of its prefixes that contains an address; -1 if none does. */
    int prefix(CidrBlock address);

    List<CidrBlock> blocks();

    /** One block of addresses. */
    public record Block(CidrBlock block) implements Destination {
        @Override
        public List<CidrBlock> blocks() {
            return List.of(block);
        }

        @Override
        public int prefix(CidrBlock address) {
            return block.contains(address) ? block.prefix() : -1;
        }

        @Override
        public String toString() {
            return block.toString();
        }
    }

    /**
     * The entries of a managed prefix list.
     *
     * @param id {@code pl-...}
     */
    public record PrefixList(String id, List<CidrBlock> entries) implements Destination {
        public PrefixList {
            entries = List.copyOf(entries);
        }

        @Override
        public List<CidrBlock> blocks() {
            return entries;
        }

        @Override
        public int prefix(CidrBlock address) {
            return entries.stream()
                    .filter(entry -> entry.contains(address))
                    .mapToInt(CidrBlock::prefix)
                    .max()
                    .orElse(-1);
        }

        @Override
        public String toString() {
            return id;
        }
    }

    /** Whether it names this VIP itself, and does not merely cover it. */
    default boolean isOf(CidrBlock vip) {
        return prefix(vip) == vip.prefix();
    }

    /** Whether it names one of these VIPs. */
    default boolean isOfAny(List<CidrBlock> vips) {
        return vips.stream().anyMatch(this::isOf);
    }
}
