package io.genericark.benchmark;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The command lines that {@link CommandTimes} runs. {@code TimedLinesTest} requires that each command has a line, or a reason for none. */
final class TimedLines {
    /** Lines that need no cluster, or do not depend on its size. */
    static final List<List<String>> LOCAL = rounds("""
            help
            help all
            resource create --help
            why ARK1105
            completion bash
            version
            cluster key new.key
            config check
            config timing
            alert list
            kit docs marker
            kit iam ec2-routetable
            kit lint marker
            kit new my-app --lang executable --dir . ; kit test marker
            import cib.xml
            """);

    /** Lines for each size of the cluster. Those with a semicolon between them together leave the cluster as it was. */
    static final List<List<String>> CLUSTER = rounds("""
            status
            status -o json
            why app
            why node-b
            resource list
            resource show app
            resource tree
            resource check app
            node list
            node show node-b
            data
            drill
            history
            history events
            history audit
            history report
            logs
            logs app
            kit list
            kit show marker
            kit run marker quickCheck --resource app
            plugin list
            secret list
            vip list
            vip plan vip --to node-b
            vip verify vip
            vip repair vip --plan
            vip snapshot vip topology.json
            config show
            cluster quorum
            cluster export
            cluster apply cluster.ark --plan
            cluster backup new.backup
            cluster stop --plan
            cluster start
            cluster maintenance off
            cluster set timing default
            cluster set fencing off
            simulate fail app
            simulate lose node-a
            simulate partition node-a/node-b,node-c
            doctor
            diff app
            support-bundle --file support.zip
            switchover app --plan
            node drain node-a --plan
            resource clear app
            resource restart app --yes
            resource stop app --yes ; resource start app
            switchover app node-b --yes ; switchover app node-a --yes
            resource create x --kit marker ; resource create y --kit marker ; resource depend x y ; resource undepend x y ; resource delete x y
            resource set app failures=5 ; resource unset app failures
            resource unextend app node-c ; resource extend app node-c:3
            resource prefer app node-a node-c ; resource prefer app node-a node-b
            resource maintenance app on ; resource maintenance app off
            node drain node-c --yes ; node resume node-c
            node maintenance node-c on ; node maintenance node-c off
            node set node-c site=tokyo ; node set node-c site=
            drill run app --at +30m --yes --no-wait ; drill report ; drill cancel
            secret set db --file secret.txt ; secret delete db --yes
            service rename web shop
            kit push marker ; kit unpush marker
            """);

    /** The commands that have no line, by the reason. */
    static final Map<String, String> UNTIMED = Map.of(
            "They need a failure",
            "failover approve, failover reject, node fence, node confirm-lost, node released, cluster recover, cluster form",
            "They need another cluster",
            "node add, node replace, node remove, cluster restore, cluster finish-upgrade, cluster store add, cluster store renew,"
                    + " cluster store remove",
            "They need replicated data",
            "data accept, data outdate, data rebuild, data restart",
            "They change the installation, or send messages",
            "init, plugin install, plugin upgrade, plugin rollback, plugin enable, plugin disable, plugin uninstall, alert test");

    private TimedLines() {}

    private static List<List<String>> rounds(String text) {
        return text.lines()
                .map(line -> Stream.of(line.split(" ; ", -1)).toList())
                .toList();
    }
}
