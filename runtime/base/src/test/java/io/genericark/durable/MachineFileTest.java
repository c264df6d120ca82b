package io.genericark.durable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MachineFileTest {
    private static final MachineIdentity ROOT_SEES = new MachineIdentity("p1", "s1");
    private static final MachineIdentity USER_SEES = new MachineIdentity("", "s1");

    @TempDir
    Path temporary;

    private StateDirectory state;

    @BeforeEach
    void open() throws IOException {
        state = StateDirectory.open(temporary.resolve("state"));
        MachineFile.check(state, ROOT_SEES);
    }

    @AfterEach
    void close() throws IOException {
        state.close();
    }

    @Test
    void theSameMachineIsKnownWhoeverRunsTheNodeAndAfterANewInstallation() {
        assertThatCode(() -> {
                    MachineFile.check(state, USER_SEES);
                    MachineFile.check(state, ROOT_SEES);
                    MachineFile.check(state, new MachineIdentity("p1", "s2"));
                    MachineFile.check(state, new MachineIdentity("", ""));
                })
                .doesNotThrowAnyException();
    }

    @Test
    void aCopyOnAnotherMachineIsRefusedWithWhatToDo() throws IOException {
        var clone = new MachineIdentity("p2", "s1");
        assertThatThrownBy(() -> MachineFile.check(state, clone))
                .isInstanceOf(ForeignStateException.class)
                .hasMessageContaining("belongs to another machine")
                .hasMessageContaining("move " + state.path() + " away")
                .hasMessageContaining("rm " + state.path().resolve("machine"));
        Files.delete(state.path().resolve("machine"));
        MachineFile.check(state, clone);
        assertThatThrownBy(() -> MachineFile.check(state, ROOT_SEES)).isInstanceOf(ForeignStateException.class);
    }

    @Test
    void placeholdersOfTheFirmwareAreNoIdentity() throws IOException {
        var root = temporary.resolve("root");
        Files.createDirectories(root.resolve("sys/class/dmi/id"));
        Files.createDirectories(root.resolve("etc"));
        Files.writeString(root.resolve("sys/class/dmi/id/product_uuid"), "FFFFFFFF-FFFF-FFFF-FFFF-FFFFFFFFFFFF\n");
        Files.writeString(root.resolve("etc/machine-id"), "abc\n");
        assertThat(MachineIdentity.read(root)).isEqualTo(new MachineIdentity("", "abc"));
        Files.writeString(root.resolve("sys/class/dmi/id/product_uuid"), "EC2A0000-0000-0000-0000-000000000001\n");
        assertThat(MachineIdentity.read(root).product()).isEqualTo("ec2a0000-0000-0000-0000-000000000001");
    }
}
