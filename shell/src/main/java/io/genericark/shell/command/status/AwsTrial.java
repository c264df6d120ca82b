package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply.Examination;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.authoring.KitChoice;
import io.genericark.authoring.Scratch;
import io.genericark.aws.calls.CallFile;
import io.genericark.aws.calls.MeasuredCall;
import io.genericark.aws.vip.snapshot.Snapshot;
import io.genericark.config.TimingConfig;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Tag;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.node.lease.SlowStore;
import io.genericark.kitclient.TrialHost;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.FromHost;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.process.Platform;
import io.genericark.shell.command.cluster.DefinitionFile;
import io.genericark.shell.command.cluster.DraftCluster;
import io.genericark.shell.command.common.LocalKits;
import io.genericark.shell.command.common.VipMoves;
import io.genericark.shell.definition.Definition;
import io.genericark.shell.session.Exit;
import io.genericark.shell.view.CallRow;
import io.genericark.shell.view.NodeRegions;
import io.genericark.shell.view.ProblemRow;
import io.genericark.store.ReadAnswer;
import io.genericark.store.aws.AwsEnvironment;
import io.genericark.store.objects.StoreAddress;
import io.genericark.store.s3.S3Object;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Runs the checks of the AWS kits and reads the store, without a node, and measures their calls. Changes nothing. For one thread; blocks. */
final class AwsTrial {
    /** The timeout of a fencing check, which is the same as on a node. */
    private static final long FENCE_CHECK_MILLIS = 20_000;

    private static final Duration STORE_WITHIN = Duration.ofSeconds(10);

    private final NodeId self;
    private final TimingConfig timing;
    private final List<Examination> examinations = new ArrayList<>();
    private final List<CallRow> calls = new ArrayList<>();
    private final List<String> skipped = new ArrayList<>();
    private NodeRegions regions = new NodeRegions(Map.of());
    private Optional<StoreAddress.InS3> store = Optional.empty();
    private long actions;

    private record Check(
            Tag tag, String id, String kit, KitAction action, Map<String, String> parameters, long timeoutMillis) {}

    private record Round(FromHost.Finished result, List<MeasuredCall> calls) {}

    /** @param skipped the resources whose kits are not among the AWS kits, and those of other nodes */
    record Result(
            NodeId on,
            List<Examination> examinations,
            List<String> skipped,
            List<CallRow> calls,
            List<ProblemRow> warnings) {}

    AwsTrial(NodeId self, TimingConfig timing) {
        this.self = self;
        this.timing = timing;
    }

    Result result() {
        return new Result(self, List.copyOf(examinations), List.copyOf(skipped), List.copyOf(calls), warnings());
    }

    /**
     * The warnings about timing and majority. A definition does not name witnesses, so the votes are known only with a
     * store, which is for two nodes.
     */
    private List<ProblemRow> warnings() {
        var rows = new ArrayList<ProblemRow>();
        regions.timing(self.value(), timing.protocol(), "ark init --timing ec2").ifPresent(rows::add);
        store.filter(_ -> regions.regions().size() == 2)
                .ifPresent(it -> rows.addAll(
                        regions.majority(self.value(), 3, it.object().region())));
        return rows;
    }

    void checkKits(DraftCluster draft, DefinitionFile.Grammar grammar) throws InterruptedException {
        try (var scratch = Scratch.make()) {
            var log = scratch.directory().resolve("calls");
            var place = TrialHost.Place.of(
                    scratch.directory().resolve("no-scripts"),
                    new LocalKits().all().plugins(),
                    Platform.CURRENT.configDirectory().resolve("secrets"),
                    scratch.directory());
            try (var host = TrialHost.readOnly(place, self.value(), List.of("-D" + CallFile.PROPERTY + "=" + log))) {
                var ready = host.ready();
                var definition = draft.definition(self, timing.protocol(), ready.kits(), grammar);
                regions = NodeRegions.declared(definition.rules().sites(), definition.fencing());
                for (var check : checks(definition)) {
                    var kit = KitChoice.find(ready, check.kit());
                    if (kit.filter(it -> !it.policy().isEmpty()).isPresent()) {
                        examine(host, check, log);
                    } else if (kit.isPresent()
                            || draft.pushes(check.kit())
                            || (KitChoice.refused(ready, check.kit()).isEmpty() && new LocalKits().has(check.kit()))) {
                        skipped.add(check.tag() + " (" + check.kit() + ")");
                    } else {
                        var unknown = new Finding(
                                Severity.UNKNOWN,
                                "kit " + check.kit(),
                                "this machine has no usable kit of that name",
                                "correct the name, or install the kit");
                        examinations.add(new Examination(check.tag(), check.kit(), "OK", "", List.of(unknown)));
                    }
                }
            }
        } catch (TrialHost.Lost e) {
            throw Exit.FAILED.failure(String.valueOf(e.getMessage()));
        } catch (IOException e) {
            throw Exit.FAILED.failure("cannot start a kit-host: {}", Message.of(e));
        }
    }

    private List<Check> checks(Definition definition) {
        var checks = new ArrayList<Check>();
        for (var it : definition.resources().values()) {
            if (it.priorities().isEmpty() || it.priorities().containsKey(self)) {
                checks.add(new Check(
                        it.tag(),
                        it.id(),
                        it.kit(),
                        KitAction.REQUESTED_PREFLIGHT,
                        it.parametersOn(self),
                        it.policy().checkTimeoutMillis()));
            } else {
                skipped.add(it.tag() + " (" + it.kit() + ")");
            }
        }
        var fencing = definition.fencing();
        if (fencing != null) {
            var nodes = new TreeSet<>(fencing.nodeParameters().keySet());
            definition
                    .resources()
                    .values()
                    .forEach(it -> nodes.addAll(it.priorities().keySet()));
            for (var node : nodes) {
                checks.add(new Check(
                        new Tag("fence-" + node),
                        node.value(),
                        fencing.kit(),
                        KitAction.FENCE_CHECK,
                        fencing.parametersFor(node),
                        FENCE_CHECK_MILLIS));
            }
        }
        return checks;
    }

    private void examine(TrialHost host, Check check, Path log)
            throws IOException, TrialHost.Lost, InterruptedException {
        // generous limits, because this round also loads the code
        var cold = run(host, check, 2 * check.timeoutMillis(), 10 * timing.longestCallMillis(), log);
        var warm = run(host, check, check.timeoutMillis(), timing.longestCallMillis(), log);
        var result = warm.result();
        var findings = result.findings().stream()
                .map(it -> Set.of(Severity.HELD, Severity.DEPENDENT, Severity.ABSENT)
                                .contains(it.severity())
                        ? new Finding(Severity.UNKNOWN, it.what(), it.why(), it.next())
                        : it)
                .toList();
        examinations.add(
                new Examination(check.tag(), check.kit(), result.outcome().name(), result.reason(), findings));
        calls.add(new CallRow(
                check.kit(),
                check.action().word(),
                "-",
                warm.calls().size(),
                0,
                result.durationMillis(),
                check.timeoutMillis(),
                List.of()));
        calls.addAll(CallRow.of(check.kit(), cold.calls(), warm.calls()));
        if (VipMoves.crossesRegions(check.kit())) {
            locateNodes(host, check, log);
            calls.addAll(CallRow.ofOtherRegions(
                    check.kit(),
                    warm.calls(),
                    Optional.ofNullable(regions.regions().get(self))));
        }
    }

    /** Learns the nodes' regions from the kit's snapshot. A failure is ignored, because the preflight has then failed too, and says why. */
    private void locateNodes(TrialHost host, Check of, Path log)
            throws IOException, TrialHost.Lost, InterruptedException {
        var check = new Check(of.tag(), of.id(), of.kit(), KitAction.SNAPSHOT, of.parameters(), of.timeoutMillis());
        var result = run(host, check, 2 * check.timeoutMillis(), timing.longestCallMillis(), log)
                .result();
        if (result.outcome() == Outcome.OK) {
            regions = regions.with(Snapshot.read(result.snapshot()).topology());
        }
    }

    private Round run(TrialHost host, Check check, long timeoutMillis, long longestCallMillis, Path log)
            throws IOException, TrialHost.Lost, InterruptedException {
        Files.writeString(log, "");
        var result = host.run(new ActionRequest(
                ++actions,
                check.tag().value(),
                check.id(),
                check.kit(),
                check.action(),
                check.parameters(),
                0,
                1,
                timeoutMillis,
                0,
                longestCallMillis));
        return new Round(result, CallFile.Content.parse(Files.readString(log)).calls());
    }

    void checkStore(StoreAddress.InS3 store, Path secretsDir, QuorumLoss quorumLoss) {
        this.store = Optional.of(store);
        try (var object =
                new S3Object(store.object(), AwsEnvironment.ofThisProcess().withSecrets(secretsDir), STORE_WITHIN)) {
            var _ = object.read(); // loads the code, and finds the credentials
            var began = System.nanoTime();
            var answer = object.read();
            calls.add(new CallRow(
                    "store",
                    "GetObject",
                    store.object().region().orElse("-"),
                    1,
                    1,
                    Duration.ofNanos(System.nanoTime() - began).toMillis(),
                    Duration.ofNanos(SlowStore.limitNanos(timing.protocol(), quorumLoss))
                            .toMillis(),
                    answer instanceof ReadAnswer.Unreachable
                            ? List.of(object.lastError().orElse("no usable answer"))
                            : List.of()));
            var read = switch (answer) {
                case ReadAnswer.Missing _ ->
                    new Finding(Severity.OK, store.location(), "S3 answers that the place is free", "");
                case ReadAnswer.Found _ ->
                    new Finding(
                            Severity.WARNING,
                            store.location(),
                            "a cluster has written it",
                            "for a new cluster, name another place");
                case ReadAnswer.Unreachable(var problem) ->
                    new Finding(Severity.ERROR, problem.what(), problem.why(), problem.next());
            };
            var write = new Finding(Severity.UNKNOWN, "s3:PutObject", "it has no dry run; the first node tries it", "");
            examinations.add(new Examination(new Tag("store"), "S3", "OK", "", List.of(read, write)));
        }
    }
}
