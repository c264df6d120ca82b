package io.genericark.kithost.script;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.kithost.script.KitFiles.Ending;

/** For tests that mount on the real machine, where each namespace that another test makes gets a copy of the mount. */
final class SharedMounts {

    private SharedMounts() {}

    /** Succeeds, and reports nothing but the copies that it has unmounted. */
    static void releasesQuietly(KitFiles resource, String action) throws Exception {
        Ending ending = resource.run(action);
        assertThat(ending.exitCode()).as(action + ": " + ending.said()).isZero();
        assertThat(ending.said().lines()).allMatch(line -> line.matches("unmounted .+ in the mount namespace of .+"));
    }
}
