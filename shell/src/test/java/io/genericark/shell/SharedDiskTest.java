package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.core.Tag;
import io.genericark.shell.session.Console;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code shop} and {@code wiki} need {@code disk}. No command and no advice stops one of them for the other without saying so. */
class SharedDiskTest extends WithWebService {
    private final List<String> questions = new ArrayList<>();

    @BeforeEach
    void addApplications() {
        for (var tag : List.of("disk", "shop", "wiki")) {
            ok("resource create " + tag + " --kit web.sh port=81");
        }
        ok("resource depend shop disk");
        ok("resource depend wiki disk");
        ok("resource start shop wiki");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            resource delete shop --service  | this also deletes wiki, which is running
            resource stop shop --service    | this also stops wiki, which is running
            resource stop wiki --service    | this also stops shop, which is running
            resource stop disk              | this also stops shop wiki, which are running
            resource restart shop           | this also restarts wiki, which is running
            resource set shop port=82 --now | this also restarts wiki, which is running
            switchover shop node-b          | this also moves wiki, which is running
            """)
    void thePlanTheQuestionAndAScriptNameTheOtherApplicationOnce(String line, String warning) {
        var before = cluster.state();

        assertThat(ark(line + " --plan").err()).containsOnlyOnce(warning);
        assertThat(answering("n", line).err()).contains("warning: " + warning);
        assertThat(questions).hasSize(1);
        assertThat(cluster.state()).isEqualTo(before);

        assertThat(ok(line + " --yes").err()).contains(warning).containsOnlyOnce("this also");
    }

    @Test
    void aPreferenceAndItsAdviceUseTheNameOfTheService() {
        var ran = ok("resource prefer wiki node-b");

        assertThat(ran.out()).startsWith("shop prefers its nodes");
        assertThat(ran.err()).contains("shop stays on node-a. To move it: ark switchover shop node-b");
    }

    @Test
    void theProgressOfAMoveUsesTheNameOfTheService() {
        cluster.owners = FakeCluster.Owners.NEVER;

        assertThat(ark("switchover wiki node-b --yes --timeout 1s").err())
                .contains("not done after 1s: shop ")
                .doesNotContain("wiki is being", "wiki keeps");
    }

    @Test
    void yesIsAskedForOnce() {
        var ran = answering("y", "resource delete shop --service");

        assertThat(ran.err()).containsOnlyOnce("this also");
        assertThat(questions).hasSize(1);
        assertThat(cluster.state().resources()).containsOnlyKeys(WEB, VIP);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "resource stop shop",
                "resource delete shop wiki --service",
                "resource restart web",
                "switchover web"
            })
    void whatWasNamedOrIsNeededIsNoSurprise(String line) {
        assertThat(ok(line + " --yes").err()).doesNotContain("this also");
    }

    @Test
    void aStoppedApplicationIsNotCalledRunning() {
        ok("resource stop wiki --yes");

        assertThat(ok("resource restart shop --yes").err()).doesNotContain("this also");
    }

    @Test
    void aDefinitionNamesWhatItRestartsOrDeletesWithoutChangingIt() throws IOException {
        var commands = List.of(ok("cluster export").out().replace("\\\n", "").split("\n", -1));
        var changed = Files.write(
                dir.resolve("changed.ark"),
                commands.stream()
                        .map(line -> line.contains("create wiki") ? line.replace("=81", "=82") : line)
                        .toList());
        var shorter = Files.write(
                dir.resolve("shorter.ark"),
                commands.stream().filter(line -> !line.contains("wiki")).toList());

        assertThat(answering("n", "cluster apply --now " + changed).err())
                .contains("this also restarts shop, which is running");
        assertThat(answering("n", "cluster apply --delete " + shorter).err())
                .contains("this also deletes wiki, which is running");
    }

    @Test
    void theAdviceOfADeleteNamesTheOtherApplication() {
        var other = "ark resource delete shop --service, which also deletes the running wiki";
        assertThat(ark("resource delete shop").err()).contains(other);

        ok("resource stop shop --yes");
        assertThat(ark("resource delete shop").err()).contains("ark resource undepend shop disk", other);

        ok("resource undepend shop disk");
        ok("resource delete shop");
        assertThat(isWanted("wiki")).isTrue();
    }

    @Test
    void aSecondAddressIsDroppedWithoutAStopOfTheServer() {
        ok("resource create vip2 --kit web.sh port=83");
        ok("resource depend web vip2");

        assertThat(ark("resource delete vip2").err())
                .contains("ark resource undepend web vip2", "ark resource stop vip2, which also stops the running web");
        ok("resource undepend web vip2");
        assertThat(ark("resource delete vip2").err()).contains("ark resource stop vip2");
        ok("resource stop vip2 --yes");
        ok("resource delete vip2");

        assertThat(isWanted("web")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"resource stop wiki --service", "resource restart wiki --service", "switchover wiki node-b"})
    void messagesUseTheNameOfTheService(String line) {
        assertThat(ark(line + " --plan").out())
                .contains("shop is out of service")
                .doesNotContain("wiki is ");
        assertThat(ok(line + " --yes").out()).startsWith("shop is ");
    }

    @Test
    void aStopAdvisesWithTheNameOfTheService() {
        assertThat(ok("resource stop wiki --yes").err()).contains("ark resource stop shop --service");
    }

    private boolean isWanted(String tag) {
        var resource = cluster.state().resources().get(new Tag(tag));
        return resource != null && resource.wanted();
    }

    private Ran ok(String line) {
        var ran = ark(line);
        assertThat(ran.code()).as(ran.err()).isZero();
        return ran;
    }

    private Ran answering(String answer, String line) {
        var person = Console.Person.answering(question -> {
            questions.add(question);
            return answer;
        });
        return Ran.as(person, new SteppedTime(), socket(), line.split(" "));
    }
}
