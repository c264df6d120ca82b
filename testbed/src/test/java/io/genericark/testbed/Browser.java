package io.genericark.testbed;

import static io.genericark.testing.Prerequisites.requireFile;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.genericark.demo.cluster.Waiting;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.NoSuchElementException;
import org.openqa.selenium.StaleElementReferenceException;
import org.openqa.selenium.WebElement;
import org.openqa.selenium.chrome.ChromeDriver;
import org.openqa.selenium.chrome.ChromeDriverService;
import org.openqa.selenium.chrome.ChromeOptions;
import org.openqa.selenium.interactions.Actions;
import org.openqa.selenium.logging.LogEntry;
import org.openqa.selenium.logging.LogType;

/** Debian's Chromium, headless. It resolves no name, so it reaches nothing but loopback. */
final class Browser implements AutoCloseable {
    private static final File DRIVER = new File("/usr/bin/chromedriver");

    private final ChromeDriver driver;
    private final int windowWidth;
    private final int windowHeight;

    Browser() {
        this(1400, 900);
    }

    Browser(int windowWidth, int windowHeight) {
        this.windowWidth = windowWidth;
        this.windowHeight = windowHeight;
        var options = new ChromeOptions()
                .setBinary("/usr/bin/chromium")
                // the sandbox does not work for root
                .addArguments(
                        "--headless",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--disable-dev-shm-usage",
                        "--disable-background-networking",
                        "--no-proxy-server",
                        "--hide-scrollbars",
                        "--lang=en-US",
                        "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1");
        options.setAcceptInsecureCerts(true); // tests make their own certificates
        options.setCapability("goog:loggingPrefs", Map.of(LogType.BROWSER, "ALL"));
        driver = new ChromeDriver(
                new ChromeDriverService.Builder().usingDriverExecutable(DRIVER).build(), options);
        resize(windowWidth, windowHeight);
    }

    static void assumeInstalled() {
        requireFile(DRIVER.toPath(), "chromium chromium-driver");
    }

    void open(URI link) {
        driver.get(link.toString());
    }

    /** The text of all elements that match, one per line. */
    String text(String selector) {
        return String.valueOf(script(
                "return [...document.querySelectorAll(arguments[0])].map((each) => each.innerText).join('\\n')",
                selector));
    }

    /** Waits until the selected elements have all these parts, in this order. */
    void sees(String selector, String... parts) {
        await().atMost(Waiting.GENEROUS)
                .untilAsserted(() -> assertThat(text(selector))
                        .as(() -> selector + ", next to these problems: " + text("#problems"))
                        .containsSubsequence(parts));
    }

    /** Waits until no element matches. */
    void seesNo(String selector) {
        await().atMost(Waiting.GENEROUS)
                .untilAsserted(
                        () -> assertThat(script("return document.querySelector(arguments[0])?.outerHTML", selector))
                                .isNull());
    }

    /** Whether the middle of the element is in the window, and nothing covers it. */
    boolean isOnScreen(String selector) {
        return Boolean.TRUE.equals(script("""
                const element = document.querySelector(arguments[0]);
                const box = element?.getBoundingClientRect();
                return element?.contains(document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2));
                """, selector));
    }

    void click(String selector) {
        use(selector, WebElement::click);
    }

    /** Opens the menu with this id, and chooses the item with this name. */
    void pick(String menu, String item) {
        click("[data-menu='" + menu + "'] > button");
        click("[role=menu] [aria-label='" + item + "']");
    }

    /** Replaces the text of a field. */
    void type(String selector, String text) {
        use(selector, element -> element.sendKeys(Keys.chord(Keys.CONTROL, "a"), text));
    }

    /** Chooses by the property, because an option whose label is its value need not have the attribute. */
    void choose(String selector, String value) {
        use(
                selector,
                list -> list.findElements(By.tagName("option")).stream()
                        .filter(option -> value.equals(option.getDomProperty("value")))
                        .findFirst()
                        .orElseThrow(() -> new NoSuchElementException(selector + " has no option " + value))
                        .click());
    }

    /** Focuses the element, and presses Enter. */
    void enter(String selector) {
        use(selector, element -> element.sendKeys(Keys.ENTER));
    }

    private void use(String selector, Consumer<WebElement> action) {
        await().atMost(Waiting.GENEROUS)
                .ignoreExceptionsMatching(
                        e -> e instanceof NoSuchElementException || e instanceof StaleElementReferenceException)
                .untilAsserted(() -> {
                    var element = driver.findElement(By.cssSelector(selector));
                    // the driver does not scroll to an element that is behind the header
                    script("arguments[0].scrollIntoView({block: 'nearest'})", element);
                    action.accept(element);
                });
    }

    void press(Keys... keys) {
        new Actions(driver).sendKeys(keys).perform();
    }

    @Nullable
    Object script(String code, Object... arguments) {
        return driver.executeScript(code, arguments);
    }

    /** Exceptions of scripts and violations of the content security policy; not the requests that were refused. */
    List<String> errors() {
        return driver.manage().logs().get(LogType.BROWSER).getAll().stream()
                .map(LogEntry::getMessage)
                .filter(message -> !message.contains("Failed to load resource"))
                .toList();
    }

    /** Saves the whole page at this width, which it must fit into. */
    void screenshot(Path file, int width, String colours) throws IOException {
        driver.executeCdpCommand(
                "Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", colours))));
        resize(width, 600);
        assertThat(size("scrollWidth")).isLessThanOrEqualTo(width);
        resize(width, size("scrollHeight"));
        capture(file);
    }

    /** Saves what the window shows, as with a dialog in front of the page. */
    void screenshot(Path file) throws IOException {
        resize(1200, 820);
        capture(file);
    }

    /** Saves what the window shows at its present size. */
    void capture(Path file) throws IOException {
        var picture = driver.executeCdpCommand("Page.captureScreenshot", Map.of());
        Files.write(file, Base64.getDecoder().decode(String.valueOf(picture.get("data"))));
        resize(windowWidth, windowHeight);
    }

    /**
     * Where a screenshot goes: {@code target/screenshots}, or with {@code -Dark.regenerate=true}, {@code docs/images} if
     * the manual shows it.
     */
    static Path picture(String name) throws IOException {
        var root = Path.of(Objects.requireNonNull(System.getProperty("ark.root")));
        var file = "page-" + name + ".png";
        var shown = root.resolve("docs/images").resolve(file);
        return Boolean.getBoolean("ark.regenerate") && Files.exists(shown)
                ? shown
                : Files.createDirectories(root.resolve("testbed/target/screenshots"))
                        .resolve(file);
    }

    private int size(String property) {
        return Integer.parseInt(String.valueOf(script("return document.documentElement[arguments[0]]", property)));
    }

    void resize(int width, int height) {
        driver.executeCdpCommand(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
    }

    @Override
    public void close() {
        driver.quit();
    }
}
