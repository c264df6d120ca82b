package io.genericark.process.linux;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ControlGroupObstacleTest {
    private static final String V1 = "31 25 0:27 / /sys/fs/cgroup/memory rw,nosuid shared:9 - cgroup cgroup rw,memory";
    private static final String V2 = "30 23 0:26 / /sys/fs/cgroup rw,nosuid shared:4 - cgroup2 cgroup2 rw,nsdelegate";

    private static String advice(String... mounts) {
        return ControlGroupObstacle.among(List.of(mounts))
                .map(ControlGroupObstacle::next)
                .orElse("");
    }

    @Test
    void eachCauseHasItsOwnCure() {
        assertThat(advice(V1)).contains("systemd.unified_cgroup_hierarchy=1");
        assertThat(advice()).startsWith("mount -t cgroup2");
        assertThat(advice(V2.replace("rw,nosuid", "ro,nosuid"))).contains("writable");
        assertThat(advice(V2)).isEmpty();
        assertThat(advice(V1, V2)).isEmpty();
    }
}
