package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.testing.ChildEnvironment;
import io.genericark.testing.Prerequisites;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The checklist of {@code testbed/aws-live}, against aws-sim. */
@Tag("long")
@Tag("alone")
class ChecklistIT {
    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void everyScenarioPasses(@TempDir Path directory) throws Exception {
        Prerequisites.requireProgram("aws", "awscli");
        Prerequisites.requireProgram("jq", "jq");
        Prerequisites.requireProgram("curl", "curl");
        var output = directory.resolve("output");
        // with this stamp, the launcher builds nothing
        var builder = new ProcessBuilder("bash", "-ec", """
                        mkdir build testbed
                        cp -r "$0"/testbed/{aws-live,checkout.sh} testbed
                        cp "$0"/{ark,ark.pl,pom.xml} .
                        ln -s "$0"/build/dist build
                        ln -s "$0"/{scripts,plugin-api,core,runtime,plugins,shell,dist,aws-sim} .
                        touch build/stamp
                        exec testbed/aws-live/checklist rehearsal
                        """, Objects.requireNonNull(System.getProperty("ark.root")))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        ChildEnvironment.clean(builder).remove("KEEP");
        var checklist = builder.start();
        try {
            assertThat(checklist.waitFor()).as(Files.readString(output)).isZero();
        } finally {
            checklist.destroy();
        }
        assertThat(Files.readString(output))
                .contains(
                        "ok    doctor: no error",
                        "ok    the instance of node-b is stopped",
                        "ok    cross-region: clients are answered by node-a after node-d was terminated",
                        "ok    ebs-volume: everything in AWS leads to node-a after node-c was terminated",
                        "ok    the store votes");
    }
}
