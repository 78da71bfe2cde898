package io.osmia.itests.dashboard;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** A session of headless Chromium, controlled by the commands of the W3C WebDriver protocol. */
final class WebDriver implements AutoCloseable {

    private static final List<String> FLAGS = List.of("--headless", "--disable-gpu", "--disable-quic", "--no-first-run",
            "--disable-background-networking", "--disable-component-update", "--disable-sync",
            "--disable-dev-shm-usage",
            "--window-size=1280,900");

    /** The refusal of a command, with its error code, such as {@code stale element reference}. */
    static final class RefusedException extends RuntimeException {

        private static final long serialVersionUID = 1L;

        RefusedException(JsonObject error) {
            super(error.get("error").getAsString() + ": " + error.get("message").getAsString());
        }
    }

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final Process driver;
    private String address = "http://127.0.0.1:" + Ports.free();

    WebDriver(Path dir) throws IOException {
        Path chromium = Wanted.command("chromium", "chromium");
        Path chromedriver = Wanted.command("chromedriver", "chromium-driver");
        List<String> flags = new ArrayList<>(FLAGS);
        flags.add("--user-data-dir=" + Files.createDirectories(dir).resolve("profile"));
        if (Wanted.isRoot()) {
            flags.add("--no-sandbox"); // Chromium does not start as root with its sandbox
        }
        driver = new ProcessBuilder(chromedriver.toString(), "--port=" + URI.create(address).getPort())
                .redirectErrorStream(true)
                .redirectOutput(dir.resolve("chromedriver.log").toFile())
                .start();
        try {
            Awaitility.await("chromedriver listens").atMost(Node.SOON).ignoreException(UncheckedIOException.class)
                    .until(() -> send("GET", "/status", Map.of()).getAsJsonObject().get("ready").getAsBoolean());
            Map<String, Object> capabilities = Map.of(
                    "goog:chromeOptions", Map.of("binary", chromium.toString(), "args", flags),
                    "timeouts", Map.of("script", Node.SOON.toMillis()),
                    "goog:loggingPrefs", Map.of("browser", "SEVERE"));
            address += "/session/" + post("/session", Map.of("capabilities", Map.of("alwaysMatch", capabilities)))
                    .getAsJsonObject().get("sessionId").getAsString();
        } catch (RuntimeException e) {
            kill();
            throw e;
        }
    }

    /** @param command the path below the session, such as {@code /url} */
    JsonElement post(String command, Map<String, ?> parameters) {
        return send("POST", command, parameters);
    }

    JsonElement send(String method, String command, Map<String, ?> parameters) {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + command))
                .timeout(Node.SOON)
                .method(method, method.equals("POST")
                        ? HttpRequest.BodyPublishers.ofString(new Gson().toJson(parameters))
                        : HttpRequest.BodyPublishers.noBody())
                .build();
        try {
            HttpResponse<String> answer = http.send(request, HttpResponse.BodyHandlers.ofString());
            JsonElement value = JsonParser.parseString(answer.body()).getAsJsonObject().get("value");
            if (answer.statusCode() != 200) {
                throw new RefusedException(value.getAsJsonObject());
            }
            return value;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        try {
            send("DELETE", "", Map.of());
        } finally {
            kill();
        }
    }

    private void kill() {
        List<ProcessHandle> all = Stream.concat(driver.descendants(), Stream.of(driver.toHandle())).toList();
        all.forEach(ProcessHandle::destroyForcibly);
        driver.onExit().join();
        http.shutdownNow();
    }
}
