package io.genericark.shell.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.kit.PushedFile;
import io.genericark.shell.backup.Backup.SavedKit;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class BackupTextTest {
    private static final Backup BACKUP = new Backup(
            "demo",
            "2026-01-01T00:00:00Z",
            "0.1",
            new TreeMap<>(Map.of("node-a", "VOTER")),
            List.of("resource create web --kit web \\", "  --param 'greeting=こんにちは'"),
            List.of(new SavedKit(
                    "web", "1.0", "3f2a", List.of(new PushedFile("web.sh", PushedFile.Mode.EXECUTABLE, "eA==")))),
            new TreeMap<>(Map.of("ec2-routetable", "0.1")));

    @Test
    void aBackupComesBackAsItWasAlsoWhenAnEditorHasSavedItAgain() throws UnreadableBackupException {
        var text = BackupText.of(BACKUP);
        assertThat(BackupText.parse(text, "f")).isEqualTo(BACKUP);
        assertThat(StandardCharsets.US_ASCII.newEncoder().canEncode(text)).isTrue();
        assertThat(BackupText.parse(text.replaceAll("(?m)^ +", "\t").replace("\n", "\r\n") + "\n", "f"))
                .isEqualTo(BACKUP);
    }

    @Test
    void theOrderOfPropertiesDoesNotMatter() throws UnreadableBackupException {
        var cluster = "\"cluster\" : \"demo\",";
        var text = BackupText.of(BACKUP);
        assertThat(text).contains(cluster);
        var reordered = text.replace(cluster, "").replace("\"ark\" : \"0.1\",", "\"ark\" : \"0.1\", " + cluster);
        assertThat(BackupText.parse(reordered, "f")).isEqualTo(BACKUP);
    }

    @Test
    void aDamagedForeignOrNewerFileIsRefusedWithTheCause() {
        var text = BackupText.of(BACKUP);
        refused(text.replace("port", "post").replace("1.0", "1.1"), "f is damaged: its content does not match");
        refused(text.substring(0, text.length() / 2), "f is damaged at line ", "incomplete");
        refused(text + "x", "f is damaged at line ");
        refused(text.replace("ark.backup/1", "ark.backup/2"), "written by a later version of ark", "0.1");
        refused("{\"format\":\"ark.status/1\"}", "f is not a backup of a cluster, but ark.status/1");
        refused("resource create web --kit web\n", "f is not a backup of a cluster", "ark cluster apply f");
        refused("", "f is not a backup of a cluster");
        refused("[]", "f is not a backup of a cluster");
    }

    private static void refused(String text, String... parts) {
        assertThatThrownBy(() -> BackupText.parse(text, "f"))
                .isInstanceOf(UnreadableBackupException.class)
                .hasMessageContainingAll(parts);
    }
}
