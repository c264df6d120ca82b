package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.VpcId;
import java.util.ArrayList;
import java.util.List;

/**
 * A VPC with its CIDR blocks.
 *
 * @param blocks its blocks, the original one first
 */
public record Vpc(VpcId id, List<Block> blocks, Tags tags) implements Resource {

    /** A CIDR block and the id of its association. */
    public record Block(String association, Cidr cidr) {}

    public Vpc {
        blocks = List.copyOf(blocks);
    }

    /** The original block. */
    public Cidr cidr() {
        return blocks.getFirst().cidr();
    }

    public boolean contains(Cidr other) {
        return blocks.stream().anyMatch(block -> block.cidr().contains(other));
    }

    public boolean overlaps(Vpc other) {
        return blocks.stream()
                .anyMatch(
                        own -> other.blocks.stream().anyMatch(its -> own.cidr().overlaps(its.cidr())));
    }

    public Vpc withBlock(Block further) {
        List<Block> changed = new ArrayList<>(blocks);
        changed.add(further);
        return new Vpc(id, changed, tags);
    }

    @Override
    public Vpc withTags(Tags changed) {
        return new Vpc(id, blocks, changed);
    }
}
