package io.genericark.shell.pacemaker;

import static io.genericark.shell.pacemaker.Cibs.cib;
import static io.genericark.shell.pacemaker.Cibs.primitive;
import static io.genericark.shell.pacemaker.Cibs.set;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.messages.Language;
import io.genericark.shell.migration.Remark;
import io.genericark.shell.migration.Translation;
import io.genericark.shell.migration.TranslationText;
import io.genericark.shell.migration.UnreadableConfigurationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The agent Filesystem becomes the kit filesystem where both do the same. */
class FilesystemAgentTest {
    private static final String DISK = "device=/dev/sdb1 directory=/srv/data fstype=ext4";
    private static final String MONITOR = "<op id='m' name='monitor' interval='20s' timeout='40s'/>";

    /** A + in a value stands for a space. */
    private static Translation translate(String parameters, String more) throws UnreadableConfigurationException {
        var resource = primitive("data", "class='ocf' provider='heartbeat' type='Filesystem'", parameters)
                .replace('+', ' ')
                .replace("</primitive>", more + "</primitive>");
        return Cibs.translate(cib(2, "", resource, "").replace(set("instance_attributes", "b", "rack=2"), ""));
    }

    private static String operations(String operations) {
        return "<operations>" + operations + "</operations>";
    }

    private static String monitorAt(int level) {
        return "<op id='d' name='monitor' interval='60s'>%s</op>"
                .formatted(set("instance_attributes", "d", "OCF_CHECK_LEVEL=" + level));
    }

    private static String created(Translation translation) {
        return translation.commands().getFirst().replaceAll("\\s*\\\\\\n\\s*", " ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            device=/dev/sdb1 fstype=ext4                     | device=/dev/sdb1 type=ext4 fsck=false
            device=/dev/sdb1 fstype=ext4 run_fsck=force      | device=/dev/sdb1 type=ext4
            device=/dev/sdb1 fstype=ext2                     | device=/dev/sdb1 type=ext2
            device=/dev/sdb1 fstype=ext2 run_fsck=no         | device=/dev/sdb1 type=ext2 fsck=false
            device=/dev/sdb1                                 | device=/dev/sdb1
            device=-U+0a-1b fstype=btrfs                     | device=UUID=0a-1b type=btrfs
            device=--label=DATA fstype=btrfs                 | device=LABEL=DATA type=btrfs
            device=-LDATA fstype=btrfs options=subvol=a      | device=LABEL=DATA type=btrfs options=subvol=a
            device=nas:/data fstype=nfs4 force_unmount=safe  | device=nas:/data type=nfs4
            device=/srv/www fstype=none options=bind         | device=/srv/www type=bind
            device=/dev/sdb1 fstype=btrfs fast_stop=no statusfile_prefix=x force_clones=false | device=/dev/sdb1 type=btrfs
            """)
    void aPlainOneBecomesTheKit(String given, String expected) throws Exception {
        var translation = translate("directory=/srv/data " + given, operations(MONITOR));

        assertThat(created(translation)).startsWith("resource create data --kit filesystem ");
        assertThat(created(translation).split(" --"))
                .filteredOn(option -> option.startsWith("param "))
                .extracting(option -> option.substring("param ".length()))
                .containsExactlyInAnyOrder((expected + " directory=/srv/data check=read").split(" "));
        assertThat(created(translation)).contains("check-interval=20s", "check-timeout=40s");
        assertThat(translation.remarks()).isEmpty();
    }

    @Test
    void theKitWritesOnlyIfAMonitorDid() throws Exception {
        assertThat(created(translate(DISK, operations(monitorAt(10)))))
                .contains("check=read")
                .doesNotContain("check-level");
        assertThat(created(translate(DISK, operations(monitorAt(20))))).contains("check=write");
        assertThat(created(translate(DISK + " OCF_CHECK_LEVEL=20", operations(MONITOR))))
                .contains("check=write");
        assertThat(created(translate(DISK, operations(MONITOR + monitorAt(20)))))
                .contains("check=write", "check-interval=20s")
                .doesNotContain("deep-check-interval");
    }

    @Test
    void withoutAMonitorAFailureStaysUnnoticed() throws Exception {
        assertThat(created(translate(DISK, ""))).contains("--kit filesystem", "check-interval=366d");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            device=pool/data directory=/srv/data fstype=zfs                       | the kit filesystem has nothing equivalent to fstype=zfs
            device=/srv/a.img directory=/srv/data fstype=ext4 options=rw,loop     | the kit filesystem has nothing equivalent to options=rw,loop
            device=/srv/a.img directory=/srv/data fstype=ext4                     | the kit filesystem has nothing equivalent to device=/srv/a.img
            device=/srv/www directory=/srv/data fstype=none options=bind,ro       | the kit filesystem has nothing equivalent to options=bind,ro
            device=/dev/sdb1 directory=/srv/data fstype=xfs force_unmount=false   | the kit filesystem has nothing equivalent to force_unmount=false
            device=/dev/sdb1 directory=/srv/data fstype=xfs signal_delay=5        | the kit filesystem has nothing equivalent to signal_delay=5
            device=/dev/sdb1 directory=data fstype=xfs                            | the kit filesystem has nothing equivalent to directory=data
            device=/dev/sdb1 fstype=xfs                                           | it lacks a device or a directory
            device=//nas/a directory=/a fstype=cifs options=password=hidden       | the kit filesystem has nothing equivalent to fstype=cifs
            """)
    void anyOtherKeepsItsAgentAndSaysWhy(String given, String why) throws Exception {
        var translation = translate(given, operations(MONITOR));

        assertThat(created(translation)).contains("--kit ocf:heartbeat:Filesystem");
        assertThat(translation.remarks()).extracting(Remark::text).containsExactly("data keeps its agent: " + why);
        assertThat(TranslationText.of(translation, Language.JAPANESE))
                .doesNotContain("keeps its", " the kit ", "lacks");
    }

    @Test
    void parametersThatDifferBetweenNodesKeepTheAgent() throws Exception {
        var onB = """
                <instance_attributes id='on-b' score='10'>
                <rule id='r' score='INFINITY'><expression id='e' attribute='#uname' operation='eq' value='node-b'/></rule>
                <nvpair id='n' name='device' value='/dev/sdc1'/></instance_attributes>""";

        var translation = translate(DISK, onB + operations(MONITOR));

        assertThat(created(translation)).contains("--kit ocf:heartbeat:Filesystem", "node-b/device=/dev/sdc1");
        assertThat(translation.remarks())
                .extracting(Remark::text)
                .containsExactly("data keeps its agent: its parameters have rules");
    }
}
