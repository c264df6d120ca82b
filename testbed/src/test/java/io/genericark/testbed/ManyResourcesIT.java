package io.genericark.testbed;

import static io.genericark.testbed.TestCluster.A;
import static io.genericark.testbed.TestCluster.B;
import static io.genericark.testbed.TestCluster.C;
import static io.genericark.testbed.TestCluster.accepted;
import static io.genericark.testbed.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.genericark.admin.Permission;
import io.genericark.core.Tag;
import io.genericark.core.command.Command;
import io.genericark.core.resource.Resource;
import io.genericark.shell.command.page.PageCommands;
import io.genericark.shell.session.NodeAccess;
import io.genericark.shell.session.Time;
import io.genericark.shell.ui.PageApi;
import io.genericark.shell.ui.PageServer;
import io.genericark.shell.ui.PageUser;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** The page on a laptop's screen, with up to 300 resources on real nodes. {@link Browser#picture} has the screenshots. */
@org.junit.jupiter.api.Tag("long")
class ManyResourcesIT {
    private static final String FILTER = "#services [type=search]";

    @TempDir
    Path root;

    @Test
    void anOperatorSeesWhatHasFailedAndFindsAnyService() throws Exception {
        Browser.assumeInstalled();
        var links = new CopyOnWriteArrayList<URI>();
        try (var cluster = new ScriptCluster(root, List.of(A), "ark.scripts-dir = \"%s\"\n".formatted(kits()))) {
            cluster.start();
            cluster.awaitKit("application", List.of(A));
            cluster.awaitKit("volume", List.of(A));
            var node = cluster.node(A);
            Files.createFile(broken("shop-17-disk-01"));
            Files.createFile(broken("shop-20-disk-02"));
            startShops(node, 1, 20);
            try (var _ = serve(node, links::add);
                    var browser = new Browser(1366, 768)) {
                browser.open(links.getLast());
                seesBothFailures(browser, "60", "18 of 20", "shop-17-disk-01", "shop-20-disk-02");
                keepsItsStateWhileServicesChangePlaces(browser, node);

                startShops(node, 21, 80);
                Files.createFile(broken("warehouse-disk-29"));
                Files.createFile(broken("wiki-disk-25"));
                start(node, "warehouse", 29);
                start(node, "wiki", 29);
                seesBothFailures(browser, "300", "80 of 82", "warehouse-disk-29", "wiki-disk-25");
                keepsTheHeaders(browser);
                filtersAsTheCommandDoes(browser, node);
                searchesWhatAResourceNeeds(browser);
                filtersInJapanese(browser);
                assertThat(browser.errors()).isEmpty();
            }
        }
    }

    @Test
    void aStopAFailoverAndTheLossOfQuorumShowTheirCausesWithoutScrolling() throws Exception {
        Browser.assumeInstalled();
        var links = new CopyOnWriteArrayList<URI>();
        try (var cluster = new ScriptCluster(root, "ark.scripts-dir = \"%s\"\n".formatted(kits()))) {
            cluster.start();
            cluster.awaitKit("application", ScriptCluster.NODES);
            cluster.awaitKit("volume", ScriptCluster.NODES);
            var node = cluster.node(B);
            accepted(
                    node,
                    new Command.Depend(
                            createEverywhere(node, "web", "application"), createEverywhere(node, "vip", "volume")));
            accepted(node, new Command.Restore(new Tag("web"), A));
            try (var _ = serve(node, links::add);
                    var browser = new Browser(1366, 768)) {
                browser.open(links.getLast());
                browser.sees("header", "web is served by node-a");
                stopsTheTopResource(browser);

                for (var i = 1; i <= 100; i++) {
                    accepted(
                            node,
                            new Command.Restore(createEverywhere(node, "shop-%03d".formatted(i), "application"), A));
                }
                browser.sees("header", "100 of 101 services are running");
                keepsTheViewInItsAddress(browser);
                hidesTheErrorsOfTheBrowser(browser);

                cluster.node(A).powerOff();
                browser.sees("#problems", "node-a is lost");
                browser.sees("[data-node=node-b]", "runs 101 services");
                browser.sees("header", "Quorum 2 of 3", "100 of 101 services are running");
                seesAtTheTop(browser, "failover-of-100", "#problems .problem:first-child", "node-a is lost");

                cluster.node(C).powerOff();
                browser.sees("header", "No quorum", "Quorum 1 of 3", "This data may be out of date");
                browser.sees("[data-hierarchy=shop-001]", "was in service");
                seesAtTheTop(browser, "no-quorum", "#problems .problem:first-child", "NO QUORUM");
                assertThat(browser.errors()).isEmpty();
            }
        }
    }

    private static void stopsTheTopResource(Browser browser) throws IOException {
        browser.click("[data-resource=web] .opens");
        browser.pick("resource-web", "Stop resource web");
        browser.type("#reason", "ticket 7");
        browser.sees("dialog[open]", "still in service on node-a: vip", "--reason 'ticket 7'");
        browser.capture(Browser.picture("reason"));
        browser.click("dialog[open] .primary");
        browser.click(".notice.done button");

        browser.sees("header", "1 service is stopped", "web is not in service");
        browser.sees("[data-node=node-a]", "serves vip");
        seesAtTheTop(
                browser,
                "stopped",
                "#problems .stop",
                "web",
                "stopped by",
                "ticket 7",
                "Still in service on node-a: vip");
    }

    private static void seesAtTheTop(Browser browser, String picture, String cause, String... words)
            throws IOException {
        browser.sees(cause, words);
        assertThat(browser.script("return scrollY")).isEqualTo(0L);
        assertThat(List.of("#health", "#serving", cause)).allMatch(browser::isOnScreen);
        browser.capture(Browser.picture(picture));
    }

    private static void keepsTheViewInItsAddress(Browser browser) {
        browser.type(FILTER, "shop-01 state=running");
        browser.click("[data-view=logs]");
        browser.choose("#logs [name=tag]", "web");

        browser.open(URI.create(String.valueOf(browser.script("return location.href"))));

        browser.sees("#logs [name=tag] :checked", "web");
        browser.click("[data-view=overview]");
        browser.sees("#selected", "10 of 102 resources");
        browser.type(FILTER, Keys.BACK_SPACE.toString());
    }

    private static void hidesTheErrorsOfTheBrowser(Browser browser) {
        browser.script("""
                window.realFetch = fetch;
                window.fetch = async () => ({ ok: true, json: () => Promise.reject(new DOMException('signal timed out')) });
                """);
        browser.sees("#problems [role=alert]", "ark ui does not answer");
        browser.script("window.fetch = realFetch");
    }

    private static Tag createEverywhere(TestNode node, String name, String kit) throws IOException {
        accepted(node, new Command.CreateResource(Resource.of(new Tag(name), kit, name, new TreeMap<>())));
        return new Tag(name);
    }

    /** The node retries a failed service, so a failure comes and goes. */
    private static void seesBothFailures(Browser browser, String count, String running, String... failed) {
        browser.sees("header", running + " services are running");
        browser.sees("#selected", count + " resources");
        Runnable check = () -> {
            assertThat(browser.text(".resource .opens").lines()).containsExactly(failed);
            for (var tag : failed) {
                assertThat(browser.isOnScreen("[data-resource=" + tag + "] .badge.bad"))
                        .as(tag)
                        .isTrue();
            }
        };
        eventually().untilAsserted(() -> {
            check.run();
            browser.capture(Browser.picture(count));
            check.run();
        });
        assertThat(browser.script("return scrollY + document.querySelector('#services .scrolls').scrollTop"))
                .isEqualTo(0L);
    }

    private void keepsItsStateWhileServicesChangePlaces(Browser browser, TestNode node) throws IOException {
        browser.type(FILTER, "shop-1");
        browser.sees("#selected", "30 of 60 resources");
        browser.enter("[data-hierarchy=shop-17] .folds");
        browser.sees(".folds", "shop-17", "shop-10");

        Files.delete(broken("shop-17-disk-01"));
        Files.delete(broken("shop-20-disk-02"));
        node.ark("resource", "clear", "shop-17");
        node.ark("resource", "clear", "shop-20");

        browser.sees("header", "20 of 20");
        browser.sees(".folds", "shop-16", "shop-17", "shop-18");
        assertThat(browser.text(":focus")).startsWith("shop-17");
        assertThat(browser.text("#selected")).startsWith("30 of 60");
        seesRows(browser, List.of("shop-17", "shop-17-disk-01", "shop-17-disk-02"));
        browser.press(Keys.SPACE);
        seesRows(browser, List.of());
        browser.type(FILTER, Keys.BACK_SPACE.toString());
    }

    private static void keepsTheHeaders(Browser browser) throws IOException {
        browser.script("document.querySelector('tbody:last-child').scrollIntoView(false)");

        assertThat(List.of("#health", FILTER, "thead th", "[data-hierarchy=shop-80] .folds"))
                .allMatch(browser::isOnScreen);
        assertThat(browser.isOnScreen("[data-hierarchy=shop-01] .folds")).isFalse();
        browser.capture(Browser.picture("300-scrolled"));
    }

    private static void filtersAsTheCommandDoes(Browser browser, TestNode node) throws IOException {
        var filter = "shop-4 kit=vol node-a ISP";
        var listed = node.ark("resource", "list", filter, "-o", "name").lines().toList();
        assertThat(listed).hasSize(20);
        browser.type(FILTER, filter);
        seesRows(browser, listed);
        browser.capture(Browser.picture("300-filtered"));

        browser.type(FILTER, "state=faild");
        browser.sees("#services", "filter state=faild: the states are");
        browser.type(FILTER, "payroll");
        browser.sees("#services", "resource matches payroll");
        browser.capture(Browser.picture("300-no-match"));
        browser.press(Keys.ESCAPE);
        browser.sees(".folds", "shop-01", "shop-80");
    }

    private static void searchesWhatAResourceNeeds(Browser browser) throws IOException {
        browser.click("[aria-label='Create resource']");
        browser.sees("dialog[open]", "application");
        browser.type("#tag", "report");
        browser.choose("#kit", "application");
        browser.type("#needs [type=search]", "42-DISK" + Keys.ENTER);
        browser.press(Keys.TAB, Keys.SPACE);
        assertThat(browser.text("#needs label").lines()).containsExactly("shop-42-disk-01", "shop-42-disk-02");
        browser.type("#needs [type=search]", "payroll");
        browser.sees("#needs", "shop-42-disk-01", "resource matches payroll");
        browser.type("#needs [type=search]", "wiki");
        browser.capture(Browser.picture("300-needs"));
        browser.click("dialog .primary");
        browser.sees("dialog[open]", "ark resource depend report shop-42-disk-01");
        browser.press(Keys.ESCAPE);
        browser.sees("dialog[open] h2", "Create resource");
        browser.press(Keys.ESCAPE);
    }

    private static void filtersInJapanese(Browser browser) throws IOException {
        browser.pick("user", "日本語");
        browser.type(FILTER, "障害");
        browser.sees("#selected", "リソース 300 件中 2 件");
        seesRows(browser, List.of("warehouse-disk-29", "wiki-disk-25"));
        browser.capture(Browser.picture("300-japanese"));
        browser.type(FILTER, Keys.BACK_SPACE.toString());
        browser.screenshot(Browser.picture("300-phone"), 400, "dark");
    }

    private static void seesRows(Browser browser, List<String> tags) {
        eventually()
                .untilAsserted(() ->
                        assertThat(browser.text(".resource .opens").lines()).containsExactlyElementsOf(tags));
    }

    private static PageServer serve(TestNode node, Consumer<URI> announcer) throws IOException {
        var access = new NodeAccess(node.adminSocket(), Time.SYSTEM);
        return PageServer.start(
                new PageServer.Address(
                        new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), "127.0.0.1", Optional.empty()),
                new PageApi(new PageCommands(), Optional.empty(), Time.SYSTEM),
                Time.SYSTEM,
                PageUser.ofThisProcess(Permission.CHANGE, () -> access),
                announcer);
    }

    private static void startShops(TestNode node, int first, int last) throws IOException {
        for (var i = first; i <= last; i++) {
            start(node, "shop-%02d".formatted(i), 2);
        }
    }

    private static void start(TestNode node, String name, int disks) throws IOException {
        var service = create(node, name, "application");
        for (var i = 1; i <= disks; i++) {
            accepted(node, new Command.Depend(service, create(node, "%s-disk-%02d".formatted(name, i), "volume")));
        }
        accepted(node, new Command.Restore(service, A));
    }

    private static Tag create(TestNode node, String name, String kit) throws IOException {
        var resource = Resource.of(new Tag(name), kit, name, new TreeMap<>());
        accepted(node, new Command.CreateResource(resource.withPriorities(new TreeMap<>(Map.of(A, 1)))));
        return resource.tag();
    }

    private Path broken(String tag) {
        return root.resolve("broken-" + tag);
    }

    /** Writes the kits. They have no checks, which would keep a small machine busy. */
    private Path kits() throws IOException {
        var kits = root.resolve("kits");
        for (var name : List.of("application", "volume")) {
            var kit = Files.createDirectories(kits.resolve(name));
            action(
                    kit.resolve("restore"),
                    "if [ -e \"%s\" ]; then echo 'no such device' >&2; exit 1; fi".formatted(broken("$ARK_TAG")));
            action(kit.resolve("remove"), "true");
        }
        return kits;
    }

    private static void action(Path file, String line) throws IOException {
        Files.writeString(file, "#!/bin/sh\n" + line + "\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
