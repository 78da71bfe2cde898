package io.osmia.itests.dashboard;

import com.google.gson.JsonElement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** The dashboard as a user sees it: by the texts of the page and the names of its controls. Skips the test without Chromium. */
public final class Browser implements AutoCloseable {

    private static final Duration BOUND = Duration.ofSeconds(90);

    /** An open dialog hides the rest of the page. A field is named by its label. */
    private static final String FIND = """
            const [selector, name] = arguments;
            const names = (e) => [e.getAttribute('aria-label'), e.innerText, e.labels?.[0]?.innerText.split('\\n')[0]];
            return [...(document.querySelector('dialog[open]') ?? document).querySelectorAll(selector)]
              .find((e) => !e.disabled && names(e).some((own) => own?.trim() === name)) ?? null;""";

    private final WebDriver driver;

    /** @param dir for the profile and the log */
    public Browser(Path dir) throws IOException {
        driver = new WebDriver(dir);
    }

    public Browser open(String url) {
        driver.post("/url", Map.of("url", url));
        return this;
    }

    /** @param route such as {@code /services} */
    public Browser go(String route) {
        script("location.hash = arguments[0]", route);
        return this;
    }

    /** Runs the body of a function in the page, and waits if the result is a promise. */
    public JsonElement script(String body, Object... arguments) {
        return driver.post("/execute/sync", Map.of("script", body, "args", List.of(arguments)));
    }

    public String text() {
        return script("return document.body.innerText").getAsString();
    }

    /** Waits until the page shows all of these texts at once. */
    public Browser await(String... texts) {
        return await("the page shows " + List.of(texts), () -> Stream.of(texts).allMatch(text()::contains));
    }

    public Browser awaitGone(String text) {
        return await("the page no longer shows " + text, () -> !text().contains(text));
    }

    /** A page may replace an element at any time, so a refused command is tried again. */
    public Browser await(String what, Callable<Boolean> condition) {
        try {
            Awaitility.await(what).atMost(BOUND).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(50))
                    .ignoreException(WebDriver.RefusedException.class)
                    .until(condition);
            return this;
        } catch (ConditionTimeoutException e) {
            throw new AssertionError("not reached: " + what + "\nerrors: " + errors() + "\npage:\n" + text(), e);
        }
    }

    /** Waits for an enabled button or link with exactly this name, and clicks it. */
    public Browser click(String name) {
        return use("button, a, summary, input", name, "/click", Map.of());
    }

    /** Replaces the content of the field with this label; for a file field, the text is a path. */
    public Browser type(String label, String text) {
        await("a field " + label, () -> !script(FIND, "input, textarea", label).isJsonNull());
        script("arguments[0].select()", script(FIND, "input, textarea", label));
        return use("input, textarea", label, "/value", Map.of("text", text));
    }

    /** Replaces the content of a field in one step, as pasting does. */
    Browser paste(String label, String text) {
        await("a field " + label, () -> !script(FIND, "input, textarea", label).isJsonNull());
        script("arguments[0].focus(); arguments[0].select()", script(FIND, "input, textarea", label));
        devTools("Input.insertText", Map.of("text", text));
        return this;
    }

    /** The content of the field with this label. */
    String value(String label) {
        await("a field " + label, () -> !script(FIND, "input, textarea", label).isJsonNull());
        return script("return arguments[0].value", script(FIND, "input, textarea", label)).getAsString();
    }

    /** Opens another tab, and switches to it. Returns the handle of the former one. */
    String newTab() {
        String former = driver.send("GET", "/window", Map.of()).getAsString();
        switchTo(driver.post("/window/new", Map.of("type", "tab")).getAsJsonObject().get("handle").getAsString());
        return former;
    }

    Browser switchTo(String tab) {
        driver.post("/window", Map.of("handle", tab));
        return this;
    }

    /** Closes the current tab, and switches to this one. */
    Browser closeTabFor(String tab) {
        driver.send("DELETE", "/window", Map.of());
        return switchTo(tab);
    }

    /** Evaluates an expression with the module {@code api}, and returns its value in JSON, or the code and message of its refusal. */
    public String api(String expression) {
        return script("return import('/api.js').then(async (api) => " + expression
                + ").then(JSON.stringify, (error) => error.code + ': ' + error.message)").getAsString();
    }

    /** Presses a key for each character, in the element that has the focus. */
    public Browser press(String keys) {
        List<Map<String, String>> strokes = keys.chars().mapToObj(Character::toString)
                .flatMap(key -> Stream.of(Map.of("type", "keyDown", "value", key),
                        Map.of("type", "keyUp", "value", key)))
                .toList();
        driver.post("/actions",
                Map.of("actions", List.of(Map.of("type", "key", "id", "keyboard", "actions", strokes))));
        return this;
    }

    private Browser use(String selector, String name, String command, Map<String, ?> parameters) {
        return await("a control named " + name, () -> {
            JsonElement element = script(FIND, selector, name);
            if (!element.isJsonNull()) {
                String id = element.getAsJsonObject().asMap().values().iterator().next().getAsString();
                driver.post("/element/" + id + command, parameters);
            }
            return !element.isJsonNull();
        });
    }

    /** The text of the section with this heading; empty if there is none. */
    private String section(String heading) {
        return script("return [...document.querySelectorAll('section h2')].find((e) => e.innerText === arguments[0])"
                + "?.closest('section').innerText ?? ''", heading).getAsString();
    }

    /** Waits until the section with this heading matches all of these patterns at once. */
    Browser awaitIn(String heading, String... patterns) {
        return await(heading + " shows " + List.of(patterns), () -> {
            String text = section(heading);
            return Stream.of(patterns).allMatch(pattern -> Pattern.compile(pattern).matcher(text).find());
        });
    }

    Browser awaitLog(String pattern) {
        return await("the log matches " + pattern,
                () -> script("return document.querySelector('[role=log]')?.innerText ?? ''").getAsString()
                        .matches(pattern));
    }

    public boolean hasButton(String name) {
        return !script(FIND, "button", name).isJsonNull();
    }

    /** The errors of scripts, loads and the content security policy since the last call. */
    public List<String> errors() {
        return driver.post("/se/log", Map.of("type", "browser")).getAsJsonArray().asList().stream()
                .map(entry -> entry.getAsJsonObject().get("message").getAsString())
                .toList();
    }

    /** Runs a command of the DevTools protocol. */
    public JsonElement devTools(String command, Map<String, ?> parameters) {
        return driver.post("/goog/cdp/execute", Map.of("cmd", command, "params", parameters));
    }

    /** Sets the size of the page in pixels, and the preferred colours. */
    public Browser look(int width, int height, boolean dark) {
        devTools("Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", false));
        devTools("Emulation.setEmulatedMedia",
                Map.of("features", List.of(Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light"))));
        return this;
    }

    /** With {@code -Dosmia.screenshots=DIR}, stores two pictures: dark and narrow, light and wide. */
    public Browser picture(String name) throws IOException {
        String folder = System.getProperty("osmia.screenshots");
        if (folder != null) {
            devTools("Emulation.setScrollbarsHidden", Map.of("hidden", true));
            look(400, 800, true).screenshot(Path.of(folder, "narrow-" + name + ".png"));
            look(1280, 800, false).screenshot(Path.of(folder, "wide-" + name + ".png"));
        }
        return this;
    }

    /** Clicks the button of a dialog, and waits until the dialog has closed. */
    public Browser confirm(String action) {
        return await("Cancel").click(action).awaitGone("Cancel");
    }

    /** The text in the editor of a stack. */
    String stackFile() {
        return await("Variables").script("return document.querySelector('.editor textarea').value").getAsString();
    }

    /** Replaces a text in the editor of a stack, and asks for the plan. */
    Browser planEdit(String former, String text) {
        return type("Compose file", stackFile().replace(former, text)).click("Show the plan");
    }

    public void screenshot(Path png) throws IOException {
        Files.createDirectories(png.toAbsolutePath().getParent());
        Files.write(png, Base64.getDecoder().decode(driver.send("GET", "/screenshot", Map.of()).getAsString()));
    }

    @Override
    public void close() {
        driver.close();
    }

}
