package io.genericark.node.checks;

import org.junit.jupiter.api.Tag;

/** The cases of {@link MoveGateTest} under as many seeds as the simulation has. */
@Tag("long")
class MoveGateSeedsTest extends MoveGateTest {
    @Override
    int seeds() {
        return Integer.getInteger("ark.seeds", 2_000);
    }
}
