package io.genericark.store.aws;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import software.amazon.awssdk.regions.PartitionMetadata;
import software.amazon.awssdk.regions.Region;

class PartitionTest {
    @ParameterizedTest
    @MethodSource("software.amazon.awssdk.regions.Region#regions")
    void everyRegionIsInThePartitionThatTheSdkKnows(Region region) {
        PartitionMetadata known = PartitionMetadata.of(region);
        if (!region.isGlobalRegion()) {
            assertThat(Partition.of(region.id())).isEqualTo(new Partition(known.id(), known.dnsSuffix()));
        }
    }
}
