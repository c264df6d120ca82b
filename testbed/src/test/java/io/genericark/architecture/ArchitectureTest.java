package io.genericark.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.genericark.alertsender.AlertSender;
import io.genericark.http.JdkHttp;
import io.genericark.kitclient.KitHostLaunch;
import io.genericark.kithost.KitHostMain;
import io.genericark.node.alert.SenderProcess;
import io.genericark.store.aws.AwsEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The arrows between the packages of the product. ARCHITECTURE.md has the map. */
@Tag("ci")
class ArchitectureTest {
    private static final String ROOT = "io.genericark.";
    private static final Pattern TEST_CODE =
            Pattern.compile(".*/io/genericark/(awssim|benchmark|demo|testing)/.*|.*-tests\\.jar!.*");
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
            .withImportOption(location -> !location.matches(TEST_CODE))
            .importPackages("io.genericark");

    /** Features that Windows refuses, or in which it finds nothing. */
    private static final List<String> LINUX_ONLY = List.of(
            "authoring.conformance.", // ark kit test
            "ipaddress.NeighbourDiscovery", // Windows sends these packets itself
            "kithost.adapter.", // OCF agents and systemd units
            "kithost.calls.FileCalls", // files of the kernel, which scripts treat differently
            "kithost.child.BundledCommands", // shell scripts for OCF agents and LifeKeeper's scripts
            "kithost.child.Keeper", // elsewhere a daemon writes to plain files
            "kithost.files.FileName", // names that are not UTF-8
            "logging.JournalStream",
            "node.checks.PingCheck",
            "node.common.ResetAbility",
            "node.common.WatchdogTimeout",
            "node.execution.StandInFile", // for the unit
            "node.files.FileCopier", // ark diff --copy
            "store.directory.",
            "systemd.");

    /** The classes that search a text, and whose words they read. */
    private static final List<String> READ_WORDS = List.of(
            "authoring.lint.LoadErrors", // an interpreter's
            "aws.vip.walk.Verdict", // its own, to print no reason twice
            "core.rules.ReportLimits", // the mark with which it has shortened a text
            "ebsvolume.VolumeApi", // those of EC2
            "messages.MessageParser", // to show what has arrived without its template
            "node.execution.GuardNotices", // to count notices that differ only in numbers
            "process.SystemErrors", // the C library's
            "shell.render.Folding", // to tell tags and amounts from the other values
            "shell.render.KitRunText", // a kit's
            "shell.view.WhyView", // to find the name of a node among values
            "store.s3.S3Problems"); // those of S3

    /** The fields of the core that a question may write, because no answer depends on them. */
    private static final Set<String> DECIDE_NOTHING = Set.of(
            ROOT + "core.rules.ClusterTransaction.newest", // caches
            ROOT + "core.rules.ClusterTransaction.eventsInNewest",
            ROOT + "core.PersistentMap$Node.totals",
            ROOT + "core.node.NodeStep.awaitedNanos"); // when to ask again

    @Test
    void theCoreHasValuesAndFunctionsOnly() {
        holds(classes()
                .that()
                .resideInAPackage("io.genericark.core..")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        "io.genericark.core..",
                        "java.lang",
                        "java.lang.annotation",
                        "java.lang.invoke",
                        "java.lang.runtime",
                        "java.util",
                        "java.util.function",
                        "java.util.stream",
                        "com.google.errorprone.annotations",
                        "org.jspecify.annotations")
                .because("what the cluster decides must be replayable anywhere: no I/O, no threads, no logging, and no"
                        + " library that may come to decide differently in another version"));
    }

    @Test
    void theCoreHasNoClockNoChanceAndNoEnvironment() {
        holds(noClasses()
                .that()
                .resideInAPackage("io.genericark.core..")
                .should()
                .dependOnClassesThat(named(
                        "java.lang.System",
                        "java.lang.Runtime",
                        "java.lang.Process",
                        "java.lang.ProcessBuilder",
                        "java.lang.Thread",
                        "java.lang.ThreadLocal",
                        "java.util.Date",
                        "java.util.Calendar",
                        "java.util.Random",
                        "java.util.SplittableRandom",
                        "java.util.UUID",
                        "java.util.Timer"))
                .because("time and incarnations come in as values: a replica that read its own clock, or threw dice,"
                        + " would come to differ from the others"));
    }

    @Test
    void theCoreIteratesInAnOrderThatIsTheSameEverywhere() {
        holds(noClasses()
                .that()
                .resideInAPackage("io.genericark.core..")
                .should()
                .dependOnClassesThat(named(
                        "java.util.HashMap", "java.util.HashSet", "java.util.IdentityHashMap", "java.util.WeakHashMap"))
                .because("the order of a hash table may differ from one JVM to the next, and with it the decision:"
                        + " use sorted collections"));
    }

    /**
     * Whoever reorders a condition, or repeats one for a log line, must not change a decision by that. So a method that
     * acts and returns whether it did says so in its name, like {@code maybeCommit} or {@code tryLock}.
     */
    @Test
    void aQuestionChangesNothingInTheCore() {
        var core = CLASSES.stream()
                .filter(c -> within(c, "core") && !c.getName().matches(".*Builder(\\$.*)?"))
                .toList();
        var changing = new StateChanges(core, DECIDE_NOTHING).methods();

        assertThat(changing)
                .extracting(method -> method.getOwner().getSimpleName() + "." + method.getName())
                .as("changes are found in fields, in collections, and through calls, but not in a trial")
                .contains("ClusterTransaction.resource", "NodeStep.emit", "PlacementScheduler.settle")
                .doesNotContain("ColocationConstraints.wouldMakeRoom");
        assertThat(changing.stream()
                        .filter(ArchitectureTest::readsAsAQuestion)
                        .map(JavaMethod::getFullName)
                        .sorted())
                .as("these change the state: split them, or begin their names with maybe or try")
                .isEmpty();
    }

    private static boolean readsAsAQuestion(JavaMethod method) {
        return method.getRawReturnType().isEquivalentTo(boolean.class)
                ? !method.getName().matches("(maybe|try)[A-Z].*")
                : method.getName().matches("(is|are|was|were|has|can|may|must|should|would|needs)([A-Z].*)?");
    }

    /** What each package may use of ours, apart from itself and plugin-api. Maven enforces the arrows between modules. */
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "release   | process        | it is about processes and files, whoever releases",
                "process   |                | it is about processes of the operating system, whatever they are for",
                "systemd   | process core   | it says and asks what it is given, whatever the process is for",
                "durable   | process        | it keeps bytes safe, whatever they mean",
                "text      |                | it reads what people have written, whatever it is about",
                "http      |                | it sends requests, whatever they ask",
                "tls       | process text   | it checks certificates, whoever connects",
                "cloud     | http           | it knows the names of AWS and the protocol of its metadata service",
                "keys      | process text   | it proves who may speak, whatever is said",
                "config    | core keys messages process text store.objects | it yields the core's own Timing and ids, checks the key file,"
                        + " reads the address of the store, and words its problems in each language",
                "heartbeat | keys           | it carries datagrams; whether one is acknowledged is decided in the core",
                "consensus | keys process store.voter | it orders bytes; what they decide is the core's business",
                "store.aws | cloud core http process text | it calls AWS, whatever for",
                "store.s3  | cloud core store http tls | it keeps bytes in S3, whatever they mean",
                "store.directory | core store | it keeps bytes in files, whatever they mean",
                "history   | core codec durable process | it keeps what the core has derived",
                "timing    | core durable   | it measures and advises, and changes nothing",
                "codec     | core messages  | it writes the core's values, and gives earlier messages their numbers",
                "messages  | core           | it numbers and translates texts, whoever shows them",
                "guard     | process release | it must hold when all else is broken: it knows processes and deadlines",
                "kitclient | process release durable http text | it talks to a kit-host, and runs no kit itself",
                "kithost   | kitclient process release durable http logging text tls | kits run where nothing is decided: it knows kits,"
                        + " child processes and files",
                "alertsender | alert aws config core http kitclient.secrets messages process tls | it delivers what is in the outbox",
                "shell     | admin alert alertsender audit authoring aws build codec config core diff durable keys"
                        + " kitclient logging messages process rehearsal store text timing tls | it reaches a node only by the admin"
                        + " socket, and a kit only in a kit-host",
            })
    void aPackageKnowsOnlyWhatItNeeds(String name, @Nullable String allowed, String why) {
        var others = allowed == null ? List.<String>of() : List.of(allowed.split(" ", -1));
        assertThat(others).allMatch(other -> CLASSES.containPackage(ROOT + other), "is a package");
        holds(noClasses()
                .that()
                .resideInAPackage(ROOT + name + "..")
                .should()
                .dependOnClassesThat(describe(
                        "are ours and neither in the package itself, plugin-api nor " + others,
                        c -> c.getPackageName().startsWith(ROOT)
                                && !within(c, "api")
                                && !within(c, name)
                                && others.stream().noneMatch(other -> within(c, other))))
                .because(why));
    }

    @Test
    void onlyTheKitHostSeesGraalVm() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "kithost..")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("org.graalvm..", "com.oracle.truffle..")
                .because("a script must not be able to delay a heartbeat"));
    }

    @Test
    void onlyThePlatformCallsTheOperatingSystem() {
        holds(noClasses()
                .that(describe(
                        "are neither the platform nor for Linux alone",
                        (JavaClass c) -> !isBoundToASystem(c.getName())))
                .should()
                .dependOnClassesThat(
                        describe(
                                "call C, or exist on Linux only",
                                c -> c.getPackageName().equals("java.lang.foreign")
                                        || c.getSimpleName()
                                                .matches(
                                                        "PosixFile.*|UnixDomain.*|UnixConnection|ExtendedSocketOptions|NodePriority")))
                .because("it would fail on Windows: use Platform"));
    }

    @Test
    void noProcessHasATimerThatDropsAFailedTaskSilently() throws IOException {
        var timer = Pattern.compile("ScheduledThreadPool|newSingleThreadScheduledExecutor");

        assertThat(sourcesWith(timer, "runtime")) // the SDK only aborts its calls with its own
                .containsExactlyInAnyOrder(ROOT + "process.Threads", ROOT + "aws.calls.AwsClients");
    }

    @Test
    void onlyThePlatformNamesTheFilesAndProgramsOfLinux() throws IOException {
        var linux = Pattern.compile("\"(/proc\\b|/sys\\b|/dev/null|unix:|posix:|setsid\"|nice\"|setpriv\")");
        assertThat(sourcesWith(linux, "runtime", "shell"))
                .contains(ROOT + "process.linux.Linux")
                .allMatch(ArchitectureTest::isBoundToASystem);
    }

    private static boolean isBoundToASystem(String name) {
        return name.startsWith(ROOT + "process.") || LINUX_ONLY.stream().anyMatch(part -> name.startsWith(ROOT + part));
    }

    @Test
    void onlyTheFallbacksForPlainTextKnowTheMessageParser() {
        holds(noClasses()
                .that()
                .haveNameNotMatching(ROOT + "(messages.(MessageParser|Language)|codec.EarlierMessages)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(ROOT + "messages.MessageParser.*")
                .because("a new message has a MessageId or a template, and is not read back"));
    }

    @Test
    void onlyTheReadersOfStoredDataFindAMessageByItsWords() {
        holds(noClasses()
                .that()
                .haveNameNotMatching(ROOT + "(codec.(EarlierMessages|MessageJson)|alert.Alert)(\\$.*)?")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(ROOT + "codec.EarlierMessages.*")
                .because("a message has had its id since it was made or read"));
    }

    /** The list only gets shorter. */
    @Test
    void noFurtherClassHasAStringParsedForItsNumberOrTranslation() throws IOException {
        var parsing = Set.of(
                ROOT + "core.Message.unstructured(java.lang.String)",
                ROOT + "core.Message.dynamic(java.lang.String, [Ljava.lang.Object;)",
                ROOT
                        + "core.Diagnostic.unstructured(io.genericark.core.Severity, java.lang.String, java.lang.String, java.lang.String)",
                ROOT + "messages.Language.ownText(java.lang.String)");
        var allowed = Files.readAllLines(Path.of(Objects.requireNonNull(System.getProperty("ark.root")))
                .resolve("testbed/src/test/resources/unstructured-texts.txt"));

        assertThat(CLASSES.stream()
                        .flatMap(each -> each.getAccessesFromSelf().stream())
                        .filter(access -> parsing.contains(access.getTarget().getFullName()))
                        .map(access -> access.getOriginOwner().getName().replaceAll("^" + ROOT + "|\\$.*", ""))
                        .distinct())
                .as("pass ark's own words as a Message with a template, and those of others as a plain value")
                .contains("core.Diagnostic", "node.execution.KitDiagnostics", "shell.render.AuditText")
                .isSubsetOf(allowed);
    }

    @Test
    void nothingDecidesByTheWordsOfAMessage() throws IOException {
        var words =
                "(?:\\.(?:text|template|what|why|reason|note|sentence|getMessage)\\(\\)|\\b(?:note|reason|why))\\)?\\s*";
        var matching = Pattern.compile(
                words + "\\.(?:startsWith|endsWith|contains|matches|indexOf)\\(|" + words
                        + "\\.equals\\((?:\"|(?:\\w+\\.)?[A-Z_]{2,}\\b(?<!NONE))|matcher\\(\\w+\\.(?:text|what|why|reason|note)\\(");

        assertThat(sourcesWith(matching, "core", "runtime", "shell", "plugins"))
                .as("give the message a MessageId, or make the fact a field")
                .contains(ROOT + "process.SystemErrors")
                .isSubsetOf(READ_WORDS.stream().map(name -> ROOT + name).toList());
    }

    private static Set<String> sourcesWith(Pattern pattern, String... modules) throws IOException {
        var root = Path.of(Objects.requireNonNull(System.getProperty("ark.root")));
        var found = new TreeSet<String>();
        for (var module : modules) {
            try (var files = Files.walk(root.resolve(module))) {
                for (var file : files.filter(f -> f.toString().matches(".*/src/main/java/.*\\.java"))
                        .toList()) {
                    if (pattern.matcher(Files.readString(file)).find()) {
                        found.add(file.toString()
                                .replaceFirst(".*/src/main/java/(.*)\\.java", "$1")
                                .replace('/', '.'));
                    }
                }
            }
        }
        return found;
    }

    @Test
    void nothingNamesTheClassesOfWindows() {
        holds(noClasses()
                .that()
                .resideOutsideOfPackage(ROOT + "process.windows")
                .should()
                .dependOnClassesThat()
                .resideInAPackage(ROOT + "process.windows")
                .because("Linux must never load them"));
    }

    @Test
    void theMainClassesThatAreStartedByNameExist() {
        assertThat(KitHostLaunch.MAIN).isEqualTo(KitHostMain.class.getName());
        assertThat(SenderProcess.MAIN).isEqualTo(AlertSender.class.getName());
    }

    @Test
    void noTestOfTheRuntimeCanReachAwsOrAMetadataService() throws IOException, NoSuchMethodException {
        var runtime = Path.of(Objects.requireNonNull(System.getProperty("ark.root")), "runtime");
        var realEnvironment = AwsEnvironment.class.getMethod("ofThisProcess");
        try (var modules = Files.list(runtime)) {
            var tests = modules.map(module -> module.resolve("target/test-classes"))
                    .filter(Files::isDirectory)
                    .toList();
            noClasses()
                    .should()
                    .dependOnClassesThat(named(JdkHttp.class.getName()))
                    .orShould()
                    .callMethod(AwsEnvironment.class, realEnvironment.getName())
                    .because("tests name every endpoint themselves, and send nothing beyond this machine")
                    .check(new ClassFileImporter().importPaths(tests));
        }
    }

    @Test
    void packagesFormNoCircle() {
        holds(slices().matching("io.genericark.(**)")
                .should()
                .beFreeOfCycles()
                .because("packages in a circle are one package that is hard to read"));
    }

    private static boolean within(JavaClass c, String ourPackage) {
        var name = ROOT + ourPackage;
        return c.getPackageName().equals(name) || c.getPackageName().startsWith(name + ".");
    }

    private static DescribedPredicate<JavaClass> named(String... names) {
        var all = List.of(names);
        return describe("are any of " + all, c -> all.contains(c.getName()));
    }

    /** A rule that selects no class fails, so that it cannot outlive its package. */
    private static void holds(ArchRule rule) {
        rule.allowEmptyShould(false).check(CLASSES);
    }
}
