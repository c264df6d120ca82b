package io.genericark.shell.command.status;

import io.genericark.admin.AdminReply.Examination;
import io.genericark.admin.AdminRequest.Scope;
import io.genericark.config.ArkConfig;
import io.genericark.config.ConfigFile;
import io.genericark.config.ConfigRefusedException;
import io.genericark.config.TimingConfig.Profile;
import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.health.ClusterProblems;
import io.genericark.core.health.Problem;
import io.genericark.core.health.StorageProblems;
import io.genericark.core.health.TrackingProblems;
import io.genericark.core.node.QuorumLoss;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.Hierarchies;
import io.genericark.process.Platform;
import io.genericark.shell.command.cluster.DefinitionFile;
import io.genericark.shell.command.cluster.DraftCluster;
import io.genericark.shell.command.common.Inspections;
import io.genericark.shell.command.common.Json;
import io.genericark.shell.command.common.NodeConfigFile;
import io.genericark.shell.command.common.Subcommand;
import io.genericark.shell.command.completion.TagNames;
import io.genericark.shell.render.DoctorText;
import io.genericark.shell.render.Folding;
import io.genericark.shell.render.StatusText;
import io.genericark.shell.session.CommandFailure;
import io.genericark.shell.session.Exit;
import io.genericark.shell.setup.Ec2Instance;
import io.genericark.shell.setup.Interview;
import io.genericark.shell.setup.MachineCheck;
import io.genericark.shell.setup.MachineDefaults;
import io.genericark.shell.setup.Place;
import io.genericark.shell.view.ClusterSnapshot;
import io.genericark.shell.view.PreflightIssue;
import io.genericark.shell.view.ProblemRow;
import io.genericark.shell.view.ProtectionLines;
import io.genericark.shell.view.StatusView;
import io.genericark.store.objects.StoreAddress;
import io.genericark.store.objects.StoreAddressException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(
        name = "doctor",
        description = {
            "Checks whether a takeover would work: permissions, access to AWS, the clock, programs, files.",
            "Changes nothing. Without TAG and --node, also shows what the other nodes found in their last check (ark.preflight.interval).",
            "The problems of ark status count, too: an error or an unusable store gives exit code 1, and a warning 3.",
            "Exit code 1 if a start would fail somewhere, 3 if there are warnings or unknown results, or something got worse."
        })
public final class DoctorCommand extends Subcommand implements Callable<Integer> {
    private static final String ARGUMENT = "TAG|FILE";

    /** @param on the node of the examinations */
    private record Examined(
            NodeId node,
            NodeId on,
            List<Examination> examinations,
            List<PreflightIssue> elsewhere,
            List<ProblemRow> machine,
            List<ProblemRow> problems) {}

    @Mixin
    private RehearsalOptions rehearsal = new RehearsalOptions();

    @Option(names = "--plan", description = "with TAG: show what its start would change; exit code 10 if anything")
    private boolean plan;

    @Option(names = "--aws", description = "check only resources whose kits use AWS")
    private boolean aws;

    @Mixin
    private CheckedNode node = new CheckedNode();

    @Parameters(
            arity = "0..1",
            paramLabel = ARGUMENT,
            completionCandidates = TagNames.class,
            description = "check only this resource; with --deep, its service. With --aws: check the definition in FILE"
                    + " on this machine, without a cluster, and measure the calls")
    private @Nullable String subject;

    @Option(names = "--store", paramLabel = "PLACE", description = "with FILE: also read this store, s3://BUCKET/KEY")
    private @Nullable String store;

    @Option(
            names = "--timing",
            paramLabel = "PROFILE",
            description = "with FILE: use the limits of default, fast, wan, store or ec2")
    private @Nullable Profile timing;

    @Option(
            names = "--config",
            paramLabel = "CONFIG",
            description =
                    "with FILE: take the node's name, timing and quorum-loss-action from here; default: /etc/ark/ark.conf, if it exists")
    private @Nullable Path config;

    private final DefinitionFile.Grammar grammar;

    DoctorCommand(DefinitionFile.Grammar grammar) {
        this.grammar = grammar;
    }

    @Override
    public Integer call() throws InterruptedException {
        if (rehearsal.isAsked()) {
            allowOnly("--deep", ARGUMENT, "--deep", "--last", "--accept", "--timeout");
            return withAdvice(rehearsal.run(ark(), subject == null ? null : tag()));
        }
        if (Stream.of("--last", "--accept", "--timeout")
                .anyMatch(spec().commandLine().getParseResult()::hasMatchedOption)) {
            throw missing("--deep", "ark doctor --help");
        }
        if (plan) {
            allowOnly("--plan", ARGUMENT, "--plan", "--node");
            return ofEachResource(ResourceChecks::plan).code();
        }
        if (aws && subject != null) {
            return withoutCluster(Path.of(subject)).code();
        }
        if (store != null || timing != null || config != null || isDefinition()) {
            throw missing(subject == null ? "FILE" : "--aws", "ark doctor --aws FILE");
        }
        return subject == null ? allResources() : withAdvice(ofEachResource(ResourceChecks::preflight));
    }

    private interface Check {
        Exit run(ResourceChecks resource) throws InterruptedException;
    }

    /** The name of a service stands for all its resources. The first one that is not in order gives the exit code. */
    private Exit ofEachResource(Check check) throws InterruptedException {
        var state = ark().node().bareSnapshot().state();
        var exit = Exit.OK;
        for (var tag : state.isServiceName(tag()) ? Hierarchies.of(state, tag()).restoreOrder() : List.of(tag())) {
            var next = check.run(new ResourceChecks(ark(), node, tag));
            exit = exit == Exit.OK ? next : exit;
        }
        return exit;
    }

    /** Adds what no kit can see, because it follows from the definition. It does not affect the exit code. */
    private int withAdvice(Exit exit) throws InterruptedException {
        var snapshot = snapshot();
        var state = snapshot.state();
        var status = StatusView.of(snapshot);
        var ofDefinition = adviceOnDefinition(state)
                .filter(problem -> subject == null
                        || Hierarchies.of(state, tag()).members().contains(new Tag(problem.subject())));
        var ofProtection =
                ProtectionLines.notesAlone(subject == null ? status : status.only(Hierarchies.of(state, tag())));
        Stream.concat(ofDefinition.map(ProblemRow::of), ofProtection.stream())
                .forEach(problem ->
                        printErr(problem.severity() == Severity.INFO ? "note: {}" : "warning: {}", problem.message()));
        return exit.code();
    }

    private static Stream<Problem> adviceOnDefinition(ClusterState state) {
        return Stream.of(
                        StorageProblems.missingDependencies(state),
                        StorageProblems.unprotectedDisks(state),
                        TrackingProblems.proposals(state))
                .flatMap(problems -> problems);
    }

    private boolean isDefinition() {
        return subject != null && subject.endsWith(".ark") && Files.isRegularFile(Path.of(subject));
    }

    private Tag tag() {
        if (subject == null || subject.isBlank()) {
            throw missing("TAG", "ark doctor --help");
        }
        return new Tag(subject);
    }

    private static CommandFailure missing(String argument, String next) {
        return Exit.USAGE.failure("{}\n{}", Message.of("{} is missing", argument), Message.of("Next: {}", next));
    }

    private int allResources() throws InterruptedException {
        var fresh = examine(snapshot());
        var examinations = fresh.orElse(List.of());
        var snapshot = snapshot();
        var on = node.in(snapshot);
        var problems = aws ? TakeoverProblems.NONE : TakeoverProblems.of(snapshot, node.given());
        var machine = new ArrayList<ProblemRow>();
        if (!aws) {
            Stream.concat(problems.expected().stream(), machine(snapshot, on).stream())
                    .filter(row -> !problems.rows().contains(row))
                    .forEach(machine::add);
        }
        var ec2 = Ec2Instance.of(ark().dmi()).filter(_ -> node.isLocal(snapshot));
        if (!node.isGiven() || ec2.isPresent()) {
            var check = new RegionCheck(ark(), snapshot);
            var regions = check.regions();
            if (!node.isGiven()) {
                machine.addAll(check.warnings(regions));
            }
            ec2.ifPresent(instance -> machine.addAll(new Ec2Advice(instance, on, snapshot.state(), regions)
                    .warnings(ark().node().configuration())));
        }
        if (!aws && node.isLocal(snapshot)) {
            machine.addAll(
                    new CompatibilityCheck(snapshot.state(), ark().node().kits(), ark().node()::kitsFor).warnings(on));
        }
        var earlier = PreflightIssue.of(snapshot).stream()
                .filter(issue -> issue.node().equals(on) ? fresh.isEmpty() : !node.isGiven())
                .toList();
        var page = page();
        var folding = Folding.of(snapshot.state());
        print(
                () -> fresh.map(found -> DoctorText.of(on, found, page)).orElse("")
                        + StatusText.problems(
                                earlier.stream().map(PreflightIssue::toProblem).toList(), folding, page)
                        + StatusText.problems(problems.rows(), folding, page)
                        + StatusText.notes(machine, folding, page),
                () -> Json.document(
                        "ark.doctor/1",
                        new Examined(snapshot.report().node(), on, examinations, earlier, machine, problems.rows())),
                () -> examinations.stream().map(e -> e.tag().value()).toList());
        var exit = problems.worsen(exit(examinations, earlier));
        return (exit == Exit.OK && fresh.isEmpty() ? Exit.DEGRADED : exit).code();
    }

    private Exit withoutCluster(Path definition) throws InterruptedException {
        var place = Optional.ofNullable(store).map(DoctorCommand::inS3);
        var draft = new DraftCluster(definition);
        var configured = configured();
        var named = node.given().or(() -> configured.map(it -> it.node().name()));
        if (named.filter(draft.nodes()::contains).isEmpty() && !draft.nodes().isEmpty()) {
            throw Exit.USAGE.failure(
                    "{} names the nodes {}. Next: say with --node which one this machine will be",
                    definition,
                    Message.words(draft.nodes()));
        }
        var limits = Optional.ofNullable(timing)
                .map(Profile::timing)
                .or(() -> configured.map(ArkConfig::timing))
                .orElse(new MachineDefaults(Ec2Instance.of(ark().dmi()))
                        .profile(place.isPresent())
                        .timing());
        var trial = new AwsTrial(named.isPresent() ? named.get() : hostName(), limits);
        trial.checkKits(draft, grammar);
        var removes = configured
                .filter(it -> it.quorumLossAction() == ArkConfig.QuorumLossAction.OSU)
                .isPresent();
        var secrets = configured.map(it -> it.kits().secretsDir()).orElse(Place.MACHINE.secretsDir());
        place.ifPresent(it -> trial.checkStore(it, secrets, removes ? QuorumLoss.REMOVE : QuorumLoss.RELEASE));
        var result = trial.result();
        print(
                () -> DoctorText.of(result.on(), result.examinations(), page())
                        + result.warnings().stream()
                                .map(row -> StatusText.note(row, page()))
                                .collect(Collectors.joining())
                        + DoctorText.ofTrial(result.skipped(), result.calls(), page()),
                () -> Json.document("ark.aws-trial/1", result),
                () -> result.examinations().stream().map(e -> e.tag().value()).toList());
        var exit = exit(result.examinations(), List.of());
        var isInDoubt = result.calls().isEmpty()
                || result.calls().stream()
                        .anyMatch(row -> row.nearsLimit() || !row.unexpected().isEmpty());
        return exit == Exit.OK && isInDoubt ? Exit.DEGRADED : exit;
    }

    private Optional<ArkConfig> configured() {
        var file = Objects.requireNonNullElse(config, NodeConfigFile.USUAL);
        if (config == null && Files.notExists(file)) {
            return Optional.empty();
        }
        try {
            return Optional.of(ConfigFile.load(file).config());
        } catch (ConfigRefusedException e) {
            if (config != null) {
                throw Exit.USAGE.failure("{} cannot be used. Next: ark config check {}", file, file);
            }
            printErr("note: {} cannot be used, so the defaults apply", file);
            return Optional.empty();
        }
    }

    /** The name that {@code ark init} would propose. */
    private static NodeId hostName() {
        try {
            return new NodeId(Interview.shortName(Platform.CURRENT.hostName()));
        } catch (IOException e) {
            throw Exit.FAILED.failure(
                    "cannot read the name of this machine: {}. Next: name it with --node", Message.of(e));
        }
    }

    private static StoreAddress.InS3 inS3(String place) {
        try {
            if (StoreAddress.parse(place, Path.of("")) instanceof StoreAddress.InS3 s3) {
                return s3;
            }
        } catch (StoreAddressException e) {
            throw Exit.USAGE.failure(e.problem().sentence());
        }
        throw Exit.USAGE.failure("{} is not in S3. Next: leave out --store; ark init checks a directory", place);
    }

    /** Runs the preflights on the chosen node; empty if that is another node and cannot be checked now. */
    private Optional<List<Examination>> examine(ClusterSnapshot snapshot) throws InterruptedException {
        var isLocal = node.isLocal(snapshot);
        try {
            return Optional.of(
                    node.examine(ark(), snapshot, aws ? Scope.AWS : Scope.ALL).examinations());
        } catch (CommandFailure e) {
            if (isLocal || e.exit() == Exit.INTERRUPTED) {
                throw e;
            }
            printErr(
                    "warning: {} was not checked now, so only its last results are shown: {}",
                    node.in(snapshot),
                    e.message());
            return Optional.empty();
        }
    }

    /** What could be better about the machines and the definition. It keeps no restore from working, so it does not affect the exit code. */
    private List<ProblemRow> machine(ClusterSnapshot snapshot, NodeId on) throws InterruptedException {
        var here = snapshot.report().node();
        var local = new ArrayList<Diagnostic>();
        if (on.equals(here)) {
            MachineCheck.clock().or(MachineCheck::clockAtBoot).ifPresent(local::add);
            local.addAll(MachineCheck.restrictions(here));
            local.addAll(snapshot.report().resetNotes());
        }
        var ofCluster = Stream.concat(
                        ClusterProblems.notes(snapshot.view(), snapshot.knowledge()).stream(),
                        adviceOnDefinition(snapshot.state()))
                .distinct();
        return Stream.of(
                        ProtectionLines.of(StatusView.of(snapshot)).notes().stream(),
                        ofCluster.map(ProblemRow::of),
                        local.stream().map(found -> ProblemRow.of(here.value(), found.on(here))))
                .flatMap(rows -> rows)
                .filter(row -> !node.isGiven() || row.subject().equals(on.value()))
                .toList();
    }

    private static Exit exit(List<Examination> examinations, List<PreflightIssue> elsewhere) {
        var worst = elsewhere.isEmpty() ? Exit.OK : Exit.DEGRADED;
        if (elsewhere.stream().anyMatch(PreflightIssue::isError)) {
            return Exit.FAILED;
        }
        for (var examination : examinations) {
            var exit = Inspections.exit(examination.outcome(), examination.findings());
            if (exit == Exit.FAILED) {
                return exit;
            }
            worst = exit == Exit.OK ? worst : exit;
        }
        return worst;
    }
}
