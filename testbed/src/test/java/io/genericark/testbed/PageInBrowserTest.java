package io.genericark.testbed;

import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.Permission;
import io.genericark.core.Message;
import io.genericark.manual.ServedCluster;
import io.genericark.shell.command.page.PageCommands;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.ui.Demo;
import io.genericark.shell.ui.PageApi;
import io.genericark.shell.ui.PageServer;
import io.genericark.shell.ui.PageUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page in a real browser, on simulated nodes whose clock a test can hold. {@link PageIT} and {@link DutiesIT} have real nodes. */
@Tag("long")
class PageInBrowserTest {
    /** web and its address run on node-a, and a dead node is lost only after eight seconds. */
    private static final String WEB = """
            nodes node-a node-b node-c timing wan
            advance 10s
            script address.js vip
            ark resource create web --kit http-echo
            ark resource create vip --kit address vip=10.0.0.10
            ark resource depend web vip
            ark resource start web
            ark switchover web --to node-b --yes
            ark switchover web --to node-a --yes
            advance 5s
            """;

    private static final String ROW = "[data-hierarchy=web] .hierarchy";
    private static final String MOVE = "[aria-label='Move web to node-b']";
    private static final String AGREE = "dialog[open] .primary";

    private static @Nullable Browser shared;

    private final Browser browser = Objects.requireNonNull(shared);
    private final List<SimulatedPage> pages = new ArrayList<>();

    @TempDir
    Path directory;

    @BeforeAll
    static void startTheBrowser() {
        Browser.assumeInstalled();
        shared = new Browser();
    }

    @AfterAll
    static void endTheBrowser() {
        if (shared != null) {
            shared.close();
        }
    }

    @AfterEach
    void noScriptHasFailed() throws IOException {
        browser.open(URI.create("about:blank"));
        browser.resize(1400, 900);
        for (var page : pages) {
            page.close();
        }
        assertThat(browser.errors()).isEmpty();
    }

    private SimulatedPage serve(String... options) throws IOException {
        pages.add(new SimulatedPage(directory, WEB, options));
        return pages.getLast();
    }

    private ServedCluster open() throws IOException {
        var page = serve();
        browser.open(page.link());
        browser.sees("#health", "All is well");
        return page.cluster;
    }

    private void agree(String... plan) {
        browser.sees("dialog[open]", plan);
        browser.click(AGREE);
    }

    @Test
    void aSilentOwnerShowsBeforeItIsLost() throws IOException {
        var cluster = open();
        browser.sees(".path", "packets arrive");

        cluster.playAndHold("kill node-a; advance 5s");

        browser.sees("header", "node-a is silent", "web was served by node-a");
        browser.sees(ROW, "no answer", "node-a", "protection unknown");
        browser.sees("#problems", "web", "node-a is silent", "ark why node-a");
        assertThat(browser.script("return document.title")).isEqualTo("prod: node-a is silent");
        assertThat(browser.text("main")).doesNotContain("packets arrive", "protected by", "serves web", "Move to");
        assertThat(browser.text(".resource .state").lines()).containsOnly("was in service");
        assertThat(cluster.type("ark status"))
                .containsPattern("quorum 3 of 3 +node-a is silent")
                .containsPattern("node-a +silent")
                .containsPattern("web .*running\\? +node-a\\? .*protection unknown");
        assertThat(cluster.type("echo $?")).as("the silence may be a hiccup").isEqualTo("0\n");

        cluster.play("advance 10s");
        browser.sees("header", "1 problem", "web is served by node-b");
    }

    @Test
    void aSilentStandbyProtectsNothingAndIsNoTarget() throws IOException {
        var cluster = open();

        cluster.playAndHold("freeze node-b; advance 4500ms");

        browser.sees("header", "node-b is silent", "web is served by node-a");
        browser.sees(ROW, "in service", "protection unknown");
        assertThat(browser.text(ROW)).doesNotContain("Move to node-b");

        cluster.play("thaw node-b");
        browser.sees("#health", "All is well");
    }

    @Test
    void withoutQuorumTheFirstAdviceIsToStartANodeAndNothingIsOutOfDate() throws IOException {
        var cluster = open();
        browser.sees(".path", "packets arrive");
        browser.click(MOVE);
        browser.sees(AGREE + ":enabled", "Continue");

        cluster.play("kill node-a; kill node-b; advance 20s");

        browser.sees("#problems .advice", "systemctl start ark", "ark cluster quorum", "ark cluster recover --plan");
        browser.sees(AGREE + ":disabled", "Continue");
        browser.sees("dialog[open] [role=alert]", "out of date");
        assertThat(browser.text("main")).doesNotContain("packets arrive");
        // as if the click had come just before the page knew
        browser.script("return import('/actions.js').then((actions) => actions.agree())");
        browser.sees(".notice.failed", "NO QUORUM");

        cluster.play("start node-a; start node-b; advance 60s");

        browser.sees("header", "Quorum 3 of 3", "web is served by");
        browser.seesNo(".notice.failed");
    }

    @Test
    void aPlanThatWasOpenWithoutQuorumIsMadeAgain() throws IOException {
        var cluster = open();
        browser.pick("service-web", "Stop web");
        browser.sees("dialog[open]", "node-a stops web");
        cluster.play("kill node-a; kill node-b; advance 20s");
        browser.sees("#health", "No quorum");

        cluster.playAndHold("start node-b; advance 60s");

        agree("node-b stops web");
    }

    @Test
    void escapeOnAPlanReturnsToItsFormAndShowsThePolicyThatWasRefused() throws IOException {
        open();
        browser.pick("resource-web", "Edit web");
        browser.type("#parameter-port", "8081");
        browser.click("dialog summary");
        browser.type("#policy-failures", "many");
        browser.click("dialog summary");
        browser.click(AGREE);
        browser.sees("dialog [role=alert]", "failures", "many");

        browser.press(Keys.ESCAPE);

        browser.sees("dialog[open] details[open]", "failures");
        assertThat(browser.script("return document.getElementById('parameter-port').value"))
                .isEqualTo("8081");
        browser.type("#policy-failures", "3");
        browser.choose("#policy-failover", "ask");
        browser.click(AGREE);
        browser.sees("dialog[open] ol", "web gets the policy failover=ask", "web gets the policy failures=3");
        assertThat(browser.text("dialog ol")).doesNotContain("policy set");
        browser.press(Keys.ESCAPE);
        browser.sees("dialog[open] h2", "Edit web");
        browser.press(Keys.ESCAPE);
        browser.seesNo("dialog[open]");
    }

    @Test
    void aNewResourceJoinsAServiceThatKeepsItsNameAndIsStillServed() throws IOException {
        open();
        browser.click("[aria-label='Create resource']");
        browser.type("#tag", "api");
        browser.choose("#kit", "http-echo");
        browser.type("#parameter-port", "8081");
        browser.click("[name=needs-vip]");
        browser.click(AGREE);

        agree("api joins the service web");

        browser.sees(ROW, "web", "in service", "stopped resources: 1", "protected by node-b");
        browser.sees("header", "All is well", "web is served by node-a");
        browser.pick("resource-api", "Delete resource api");
        browser.sees("dialog[open] ol", "api deleted");
        assertThat(browser.text("dialog ol")).doesNotContain("stops");
        browser.click(AGREE);
        browser.seesNo("[data-resource=api]");
        browser.sees("header", "web is served by node-a");
    }

    @Test
    void aServiceWithANameOfItsOwnHasAllItsActions() throws IOException {
        open().play("ark service rename web shop");

        browser.click("[aria-label='Move shop to node-b']");
        agree("node-b starts web");
        browser.sees(".notice.done", "shop is in service on node-b");
        browser.pick("service-shop", "Let shop prefer node-b");
        agree("shop prefers its nodes in this order: node-b");
        browser.seesNo(".notice:not(.done)");
        browser.pick("service-shop", "Edit nodes of shop");
        browser.click("[name=node-node-c]");
        browser.click(AGREE);
        agree("shop can no longer run on node-c");
        browser.seesNo(".notice:not(.done)");
        browser.pick("service-shop", "Stop shop");
        agree("node-b stops web", "node-b stops vip");
        browser.seesNo(".notice:not(.done)");
        browser.sees("header", "1 service is stopped", "shop is not in service");
        browser.pick("service-shop", "Delete shop");
        agree("web deleted");
        browser.sees("#services", "There are no resources yet");
    }

    @Test
    void aServiceThatRunsInPartIsShownAsThat() throws IOException {
        open().play("""
                ark resource create sftp --kit http-echo port=2222
                ark resource depend sftp vip
                kit sftp restore fails "no host key"
                ark resource start sftp || true
                advance 30s
                """);

        browser.sees(ROW + ".warning", "runs in part", "without sftp");
        browser.sees("header", "problem", "web runs in part on node-");
        browser.sees("[data-resource=web] .state", "in service");
    }

    @Test
    void aPlanRefusesAValueOutsideTheRangeOfItsKit() throws IOException {
        open();
        browser.click("[aria-label='Create resource']");
        browser.type("#tag", "api");
        browser.choose("#kit", "http-echo");
        browser.type("#parameter-port", "99999");
        browser.click(AGREE);

        browser.sees("dialog [role=alert]", "port", "65535");
    }

    @Test
    void aFailedStartSaysItsErrorOnceAndCoversNothing() throws IOException {
        var cluster = open();
        var error = "the licence has expired. " + "Ask the vendor for a new one. ".repeat(12);
        cluster.play("ark resource stop web --service --yes; kit web restore fails \"" + error.strip() + "\"");

        browser.click("[aria-label='Start web']");
        agree("node-a starts web");

        browser.sees(".notice.failed", "node-a node-b node-c", "licence");
        browser.sees("#problems", "node-a node-b node-c", "licence");
        assertThat(browser.text(".notice.failed")).containsOnlyOnce("licence");
        assertThat(browser.text("#problems")).containsOnlyOnce("licence");
        for (var window : List.of(900, 500)) {
            browser.resize(1400, window);
            for (var part : List.of(ROW + " .verdict", ROW + " .dots", "#doctor button")) {
                browser.script("document.querySelector(arguments[0]).scrollIntoView({block: 'nearest'})", part);
                assertThat(browser.isOnScreen(part)).as(part).isTrue();
            }
        }
    }

    @Test
    void aDrainIsDoneWhenItsServiceRunsElsewhere() throws IOException {
        var cluster = open();
        cluster.play("kit web restore ok takes 3s");

        browser.pick("node-node-a", "Drain node-a");
        agree("node-b starts web");

        browser.sees(".notice.done", "web is in service on node-b");
    }

    @Test
    void theLogOfAResourceHasOnlyItsLines() throws IOException {
        open();

        browser.pick("resource-vip", "Logs of vip");

        browser.sees("#logs tbody", "vip created");
        assertThat(browser.text("#logs td:last-child").lines()).allMatch(line -> line.contains("vip"));
    }

    @Test
    void theFocusStaysNearWhatTheKeyboardHasChanged() throws IOException {
        open();

        browser.enter(MOVE);
        browser.sees(AGREE, "Continue");
        browser.press(Keys.TAB, Keys.ENTER);
        browser.sees(".notice.done", "web is in service on node-b");
        browser.sees(ROW + ":focus-within .owner", "node-b");

        browser.pick("service-web", "Delete web");
        agree("web deleted");
        browser.sees("#services:focus-within", "There are no resources yet");
    }

    @Test
    void aPhoneShowsTheProtectionBeforeTheFaultsOfTheDemo() throws IOException {
        var cluster = serve().cluster;
        var address = new PageServer.Address(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "127.0.0.1", Optional.empty());
        var api = new PageApi(new PageCommands(), Optional.of(new FaultButtons()), cluster);
        var user = PageUser.ofThisProcess(Permission.CHANGE, () -> new NodeAccess(cluster.socket(), cluster));
        var links = new CopyOnWriteArrayList<URI>();
        browser.resize(375, 667);

        try (var _ = PageServer.start(address, api, cluster, user, links::add)) {
            browser.open(links.getFirst());
            browser.sees("#demo", "node-c", "Freeze");
            browser.sees(ROW, "protected by node-b");
            assertThat(browser.isOnScreen(ROW + " .verdict")).isTrue();
        }
    }

    private static final class FaultButtons implements Demo {
        @Override
        public State state() {
            var buttons = Stream.of("node-a", "node-b", "node-c", "AWS")
                    .flatMap(group -> Stream.of("Kill", "Cut off", "Freeze")
                            .map(label -> new Button(group, Message.literal(label), label)))
                    .toList();
            return new State("10.0.0.10", List.of("node-a"), 0, 0, buttons);
        }

        @Override
        public String press(String command) {
            throw new UnsupportedOperationException(command);
        }
    }

    @Test
    void aFailoverThatAsksIsRejectedOrApproved() throws IOException {
        var cluster = open();
        cluster.play("ark resource set web --policy failover=ask --yes; kill node-a; advance 15s");
        browser.sees("#problems", "May it fail over to node-b?");

        browser.pick("service-web", "Reject failover of web");
        agree("ark failover reject web");
        browser.seesNo("[aria-label='Approve failover of web']");
        browser.sees("header", "web is not in service");

        cluster.play("start node-a; advance 20s; ark resource start web --on node-a; kill node-a; advance 15s");
        browser.click("[aria-label='Approve failover of web']");
        agree("node-b starts web", "ark failover approve web");
        browser.sees("header", "web is served by node-b");
    }

    @Test
    void aReadOnlyPageOffersNoChangeAndRefusesOne() throws IOException {
        browser.open(serve("--read-only").link());

        isReadOnly();
    }

    private void isReadOnly() {
        browser.sees("#user", "read-only");
        browser.sees(ROW, "in service");
        browser.seesNo(".hierarchy .actions button, #nodes button, [aria-label='Create resource'], #doctor");
        browser.click("[data-menu=resource-web] > button");
        assertThat(browser.text("[role=menuitem]")).isEqualTo("Logs");
        assertThat(requested("{action: 'move', tag: 'web', node: 'node-b'}")).contains("read-only");
    }

    /** The answer to a change for which the page has no button. */
    private String requested(String change) {
        return String.valueOf(browser.script(
                "return import('/api.js').then((api) => api.post('plan', %s)).catch(String)".formatted(change)));
    }

    @Test
    void theServiceOffersEachRoleItsOwnOverTls() throws Exception {
        var certificate = PageCertificate.make(directory, "127.0.0.1");
        var page = serve("--service", "--tls-cert=" + certificate.file(), "--tls-key=" + certificate.key());
        assertThat(page.link()).hasScheme("https");

        browser.open(page.link(Permission.READ));
        isReadOnly();

        browser.open(page.link(Permission.OPERATE));
        browser.sees("#user", "operator");
        browser.click("[data-menu=service-web] > button");
        assertThat(browser.text("[role=menuitem]").lines()).containsExactly("Move to node-c", "Restart", "Stop");
        browser.press(Keys.ESCAPE);
        assertThat(requested("{action: 'delete', tag: 'web', scope: 'hierarchy'}"))
                .contains("only an administrator");
        browser.click(MOVE);
        agree("node-b starts web");
        browser.sees(".notice.done", "web is in service on node-b");

        browser.open(page.link(Permission.CHANGE));
        browser.sees("#user", "administrator");
        browser.pick("service-web", "Delete web");
        agree("web deleted");
        browser.sees("#services", "There are no resources yet");
    }

    @Test
    void thePageSaysWhetherASessionHasExpiredOrItsUserHasLoggedOut() throws IOException {
        var page = serve("--service");
        browser.open(page.link(Permission.CHANGE));
        browser.sees("#health", "All is well");

        page.cluster.play("skip 12h");

        browser.sees("main", "Not logged in", "Your session has ended", "ark ui --link");
        assertThat(browser.text("body")).doesNotContain("node-a");
        assertThat(browser.script("return document.title")).isEqualTo("Generic ARK");

        browser.open(page.link(Permission.CHANGE));
        browser.pick("user", "Log out");

        browser.sees("main", "You have logged out", "ark ui --link");
    }
}
