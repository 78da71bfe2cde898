package io.osmia.executor.podman.internal;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.api.executor.ExecutorDescription.EnginePlugin;
import io.osmia.api.executor.ExecutorException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;
import okio.BufferedSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors Podman with two threads: one reads the events of all containers, the other checks every {@link #PING} that
 * Podman still answers. While Podman is unavailable, the first one keeps trying to connect. After a reconnect, all
 * waiting threads are woken to check their containers.
 */
final class EngineWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EngineWatch.class);

    private static final Duration PING = Duration.ofSeconds(3);
    private static final Duration PING_BOUND = Duration.ofSeconds(8);

    /**
     * Number of failed checks that count as a failure: while it starts a hundred containers, Podman may not answer for
     * a while.
     */
    private static final int PINGS_TO_MISS = 2;

    private static final Duration INFO_BOUND = Duration.ofSeconds(10);
    private static final long FIRST_PAUSE_MILLIS = 100;
    private static final long LONGEST_PAUSE_MILLIS = 2000;
    private static final int OLDEST_MAJOR = 4;

    /** The events that threads wait for. Others are frequent; each health check, for example, causes three. */
    private static final List<String> EVENTS = List.of("start", "died", "remove");

    /** Interval of the checks for missed events. */
    private static final Duration LOOK = Duration.ofSeconds(30);

    private static final String VERSION_HEADER = "libpod-api-version";

    /**
     * Events are requested from a little earlier on, because Podman sends its response before it starts to listen for
     * events.
     */
    private static final Duration OVERLAP = Duration.ofSeconds(3);

    /**
     * The known state of Podman.
     *
     * @param available whether it answers
     * @param message why it does not
     * @param version its version
     * @param plugins its plugins for containers
     * @param events whether its events are being received
     */
    record Engine(boolean available, String message, String version, List<EnginePlugin> plugins, boolean events) {}

    private final PodmanApi api;
    private final Containers containers;
    private final ContainerChanges changes;
    private final Thread events;
    private final Thread pings;
    private final CountDownLatch firstWord = new CountDownLatch(1);
    private final CountDownLatch stop = new CountDownLatch(1);
    private volatile Engine engine;

    EngineWatch(PodmanApi api, Containers containers, ContainerChanges changes) {
        this.api = api;
        this.containers = containers;
        this.changes = changes;
        engine = new Engine(false, "Podman at " + api.socket() + " has not answered yet", "", List.of(), false);
        this.events = Thread.ofPlatform().name("podman-events").daemon(true).unstarted(this::keepInTouch);
        this.pings = Thread.ofPlatform().name("podman-ping").daemon(true).unstarted(this::keepAsking);
    }

    /**
     * Starts the threads, then waits a moment for the first response, so that a running Podman is reported as available
     * from the beginning.
     */
    void start(Duration patience) {
        events.start();
        pings.start();
        try {
            if (!firstWord.await(patience.toMillis(), TimeUnit.MILLISECONDS)) {
                LOG.debug("Podman at {} answers slowly", api.socket());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    Engine engine() {
        return engine;
    }

    private void keepInTouch() {
        long pause = FIRST_PAUSE_MILLIS;
        try {
            do {
                boolean heard = false;
                try {
                    Engine found = meet();
                    heard = true;
                    changeEngine(now -> found);
                    LOG.info("Podman {} at {} is available", found.version(), api.socket());
                    firstWord.countDown();
                    readEvents(found);
                } catch (UnavailableException e) {
                    if (!heard || engine.available()) { // otherwise the reason is known already
                        away(e.why());
                    }
                }
                pause = heard ? FIRST_PAUSE_MILLIS : Math.min(LONGEST_PAUSE_MILLIS, pause * 2);
            } while (!stop.await(pause, TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void away(String why) {
        if (api.isClosed()) {
            LOG.debug("{}", why);
        } else if (engine.available()) {
            LOG.warn("{}", why);
        } else if (!engine.message().equals(why)) {
            LOG.info("{}", why); // normal on machines without Podman
        }
        changeEngine(now -> new Engine(false, why, now.version(), now.plugins(), false));
        firstWord.countDown();
    }

    private Engine meet() throws UnavailableException, InterruptedException {
        Map<String, List<String>> headers = api.ping(PING_BOUND);
        String version = headers.getOrDefault(VERSION_HEADER, List.of("")).getFirst();
        if (version.isEmpty()) {
            throw new UnavailableException("what answers at " + api.socket() + " is not Podman");
        }
        String major = version.split("\\.", 2)[0];
        if (!major.matches("[0-9]{1,4}") || Integer.parseInt(major) < OLDEST_MAJOR) {
            throw new UnavailableException("Podman at " + api.socket() + " is of version " + version
                    + "; at least 4.0.0 is needed");
        }
        return new Engine(true, "", version, engine.plugins(), false);
    }

    /** Asks Podman for its plugins in the background, because the answer takes a second or two. */
    private void askForPlugins() throws UnavailableException, InterruptedException {
        Answer info = api.get(PodmanApi.at("info"), INFO_BOUND);
        List<EnginePlugin> plugins = plugins(Json.object(info.object(), "plugins"));
        changeEngine(now -> new Engine(now.available(), now.message(), now.version(), plugins, now.events()));
    }

    /** Changes the known state of Podman. Synchronized, because both threads do so. */
    private synchronized void changeEngine(UnaryOperator<Engine> change) {
        engine = change.apply(engine);
    }

    private static List<EnginePlugin> plugins(JsonObject offered) {
        List<EnginePlugin> plugins = new ArrayList<>();
        add(plugins, "Authorization", Json.texts(offered, "authorization"));
        List<String> logs = new ArrayList<>(Json.texts(offered, "log"));
        if (logs.contains(LogSettings.FILE) && !logs.contains(LogSettings.JSON_FILE)) {
            logs.add(LogSettings.JSON_FILE);
        }
        add(plugins, "Log", logs);
        add(plugins, "Network", Json.texts(offered, "network"));
        add(plugins, "Volume", Json.texts(offered, "volume"));
        return plugins;
    }

    private static void add(List<EnginePlugin> plugins, String type, List<String> names) {
        names.stream().sorted().forEach(name -> plugins.add(new EnginePlugin(type, name)));
    }

    /**
     * Reads events until the stream ends. While there are no events, waiting threads check their containers more often.
     */
    private void readEvents(Engine found) throws UnavailableException, InterruptedException {
        JsonObject filters = new JsonObject();
        filters.add("type", Json.array(List.of("container")));
        filters.add("event", Json.array(EVENTS));
        HttpUrl.Builder url = PodmanApi.at("events")
                .addQueryParameter("stream", "true")
                .addQueryParameter("since", Long.toString(Instant.now().minus(OVERLAP).getEpochSecond()))
                .addQueryParameter("filters", filters.toString());
        try (PodmanApi.Stream stream = api.stream(new Request.Builder().url(url.build()).build())) {
            Response response = stream.response();
            if (!response.isSuccessful()) {
                LOG.warn("Podman at {} gives no events ({}); containers are looked at every second instead",
                        api.socket(), Answer.of(response.code(), response.body().string()).complaint());
                changes.mayHaveHappened();
                while (engine.available() && !stop.await(1, TimeUnit.SECONDS)) {
                    changes.mayHaveHappened();
                }
                return;
            }
            changeEngine(now -> new Engine(true, "", found.version(), now.plugins(), true));
            changes.mayHaveHappened();
            BufferedSource lines = response.body().source();
            for (String line = lines.readUtf8Line(); line != null; line = lines.readUtf8Line()) {
                tell(line);
            }
            throw new UnavailableException("Podman at " + api.socket() + " has ended its events");
        } catch (IOException e) {
            throw api.failed(e, Duration.ZERO);
        }
    }

    private void tell(String line) {
        try {
            JsonElement event = JsonParser.parseString(line);
            if (event.isJsonObject()) {
                JsonObject actor = Json.object(event.getAsJsonObject(), "Actor");
                changes.happened(Json.text(Json.object(actor, "Attributes"), "name"));
            }
        } catch (JsonParseException e) {
            LOG.debug("Podman sent an unreadable event: {}", line);
            changes.mayHaveHappened();
        }
    }

    /** Detects a Podman that hangs, since that neither produces events nor ends connections. */
    private void keepAsking() {
        int missed = 0;
        long lookAt = System.nanoTime() + LOOK.toNanos();
        Thread look = Thread.ofVirtual().name("podman-look").unstarted(this::wakeMissed);
        try {
            firstWord.await();
            do {
                if (!engine.available()) {
                    continue;
                }
                try {
                    api.ping(PING_BOUND);
                    missed = 0;
                    if (engine.plugins().isEmpty()) {
                        askForPlugins();
                    }
                    if (engine.events() && System.nanoTime() > lookAt && !look.isAlive()) {
                        lookAt = System.nanoTime() + LOOK.toNanos();
                        look = Thread.ofVirtual().name("podman-look").start(this::wakeMissed);
                    }
                } catch (UnavailableException e) {
                    if (++missed >= PINGS_TO_MISS) {
                        missed = 0;
                        away(e.why());
                        api.cancelAll();
                    }
                }
            } while (!stop.await(PING.toMillis(), TimeUnit.MILLISECONDS));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Wakes threads whose container is not running, in case its event was lost. One request covers all containers. */
    private void wakeMissed() {
        try {
            Set<String> waiting = changes.awaited();
            if (!waiting.isEmpty()) {
                Set<String> running = containers.running();
                waiting.stream()
                        .filter(name -> !running.contains(name) || containers.mayHaveEndedUnseen(name))
                        .forEach(changes::happened);
            }
        } catch (ExecutorException e) {
            LOG.debug("cannot check for lost events: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Stops both threads; the API has to be closed before. */
    @Override
    public void close() {
        stop.countDown();
        events.interrupt();
        pings.interrupt();
        changes.mayHaveHappened();
        try {
            if (!events.join(Duration.ofMillis(400)) || !pings.join(Duration.ofMillis(200))) {
                LOG.warn("a thread of the Podman executor does not end");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
