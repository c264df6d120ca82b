package io.genericark.shell;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.shell.session.Console;
import io.genericark.shell.session.Exit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ResourceWizardTest extends WithWebService {
    private static final String ENTER = "";

    private final List<String> asked = new ArrayList<>();

    /** Runs the wizard with these answers. After the last one, the operator types Ctrl-C. */
    private Ran create(String... answers) {
        var left = new ArrayDeque<>(List.of(answers));
        Console.Person person = question -> {
            asked.add(question);
            return Optional.ofNullable(left.poll());
        };
        var ran = Ran.as(person, new SteppedTime(), socket(), "resource", "create");
        assertThat(left).as(ran.err()).isEmpty();
        return ran;
    }

    @Test
    void itLeadsFromAServiceToItsAddressAndPrintsTheCommands() {
        var ran = create(
                "web.sh",
                "shop",
                "8080",
                "hi",
                "addr",
                ENTER,
                "ec2-routetable",
                "10.99.0.11",
                ENTER,
                "node-b node-a",
                ENTER);

        assertThat(asked)
                .containsExactly(
                        "Kit: ",
                        "Name of the resource: ",
                        "port: ",
                        "greeting [hello]: ",
                        "shop needs (Enter: nothing): ",
                        "Create addr, too? [Y/n] ",
                        "Kit of addr: ",
                        "vip: ",
                        "addr needs (Enter: nothing): ",
                        "Nodes [node-a node-b]: ",
                        "Start shop now? [Y/n] ");
        assertThat(ran.code()).isZero();
        assertThat(ran.out()).endsWith("shop is in service on node-b\n");
        assertThat(ran.err())
                .contains("port (integer, required: where it listens)")
                .endsWith("""
                The same without questions:
                  ark resource create addr --kit ec2-routetable vip=10.99.0.11 --extend node-b:1,node-a:2
                  ark resource create shop --kit web.sh port=8080 greeting=hi --extend node-b:1,node-a:2
                  ark resource depend shop addr
                  ark resource start shop
                """);
    }

    @Test
    void aWrongAnswerIsExplainedAndAskedForAgain() {
        var ran = create(
                "nix", "?", "web.sh", "web", "a/b", "shop", ENTER, "http", "80", "moin", ENTER, "shop", "vpi", "n",
                "vip", "node-x", "node-c", "node-b", "node-a", "maybe", "n");

        assertThat(ran.err())
                .containsSubsequence(
                        "no kit nix",
                        "serves pages",
                        "web already exists",
                        "cannot be a tag",
                        "needs a value for port",
                        "give a whole number",
                        "choose one of: hello, hi",
                        "shop cannot need itself",
                        "no node node-x",
                        "node-c is a witness",
                        "not extended to node-a",
                        "answer y or n")
                .endsWith(
                        "  ark resource create shop --kit web.sh port=80 --extend node-a:1\n  ark resource depend shop vip\n");
        assertThat(ran.code()).isZero();
    }

    @Test
    void ctrlCAtTheLastQuestionLeavesNothingBehind() {
        var before = cluster.state();

        var ran = create("web.sh", "shop", "80", ENTER, ENTER, ENTER);

        assertThat(asked).last().isEqualTo("Start shop now? [Y/n] ");
        assertThat(ran.code()).isEqualTo(Exit.INTERRUPTED.code());
        assertThat(cluster.state()).isEqualTo(before);
    }

    @Test
    void afterAFailureItPrintsTheCommandsThatAreLeft() {
        cluster.acceptOnly(1);

        var ran = create("web.sh", "shop", "80", ENTER, "vip", ENTER, ENTER);

        assertThat(ran.code()).isEqualTo(Exit.REFUSED.code());
        assertThat(ran.err())
                .endsWith("have not succeeded yet:\n  ark resource depend shop vip\n  ark resource start shop\n");
    }
}
