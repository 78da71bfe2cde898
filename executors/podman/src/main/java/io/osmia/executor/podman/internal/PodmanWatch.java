package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorDescription.EnginePlugin;
import io.osmia.api.executor.ExecutorException;
import io.osmia.executor.shared.Pause;
import io.osmia.executor.shared.engine.ContainerEvents;
import io.osmia.executor.shared.engine.EngineWatch;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import okhttp3.HttpUrl;
import okhttp3.Request;
import okhttp3.Response;
import okio.BufferedSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The events, the checks, the version and the plugins of Podman. */
final class PodmanWatch extends EngineWatch {

    private static final Logger LOG = LoggerFactory.getLogger(PodmanWatch.class);

    private static final Duration PING = Duration.ofSeconds(3);
    private static final Duration PING_BOUND = Duration.ofSeconds(8);

    /**
     * Number of failed checks that count as a failure: while it starts a hundred containers, Podman may not answer for
     * a while.
     */
    private static final int PINGS_TO_MISS = 2;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(2);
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

    private final PodmanApi api;
    private final Containers containers;
    private final ContainerEvents containerEvents;
    private volatile String version = "";
    private volatile List<EnginePlugin> plugins = List.of();
    private volatile boolean receivesEvents;

    PodmanWatch(PodmanApi api, Containers containers, ContainerEvents containerEvents) {
        super(PodmanExecutor.KIND, "Podman at " + api.socket() + " has not answered yet", containerEvents, FIRST_PAUSE,
                LONGEST_PAUSE);
        this.api = api;
        this.containers = containers;
        this.containerEvents = containerEvents;
        start();
    }

    String version() {
        return version;
    }

    List<EnginePlugin> plugins() {
        return plugins;
    }

    boolean receivesEvents() {
        return receivesEvents;
    }

    @Override
    protected void connect() throws ExecutorException, InterruptedException {
        version = askForVersion();
        api.info().forget();
        follow("Podman " + version + " at " + api.socket(), this::readEvents, this::check, api::cancelAll);
    }

    private String askForVersion() throws UnavailableException, InterruptedException {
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
        return version;
    }

    private static List<EnginePlugin> plugins(JsonObject offered) {
        List<EnginePlugin> plugins = new ArrayList<>();
        add(plugins, "Authorization", Json.texts(offered, "authorization"));
        List<String> logs = new ArrayList<>(Json.texts(offered, "log"));
        if (logs.contains(LogSettings.FILE)) {
            logs.addAll(LogSettings.DOCKER_FILES);
        }
        add(plugins, "Log", logs);
        add(plugins, "Network", Json.texts(offered, "network"));
        add(plugins, "Volume", Json.texts(offered, "volume"));
        return plugins;
    }

    private static void add(List<EnginePlugin> plugins, String type, List<String> names) {
        names.stream().distinct().sorted().forEach(name -> plugins.add(new EnginePlugin(type, name)));
    }

    /**
     * Reads events until the stream ends. While there are no events, waiting threads check their containers more often.
     */
    private void readEvents() throws UnavailableException, InterruptedException {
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
                LOG.warn("Podman at {} gives no events ({}); containers are polled every second instead",
                        api.socket(), Answer.of(response.code(), response.body().string()).complaint());
                while (state().available()) {
                    containerEvents.wakeAll();
                    Pause.sleep(Duration.ofSeconds(1));
                }
                return;
            }
            receivesEvents = true;
            containerEvents.wakeAll();
            BufferedSource lines = response.body().source();
            for (String line = lines.readUtf8Line(); line != null; line = lines.readUtf8Line()) {
                tell(line);
            }
            throw new UnavailableException("Podman at " + api.socket() + " has ended its events");
        } catch (IOException e) {
            throw api.failed(e, Duration.ZERO);
        } finally {
            receivesEvents = false;
        }
    }

    private void tell(String line) {
        if (Json.parse(line).orElse(null) instanceof JsonObject event) {
            String name = Json.text(Json.object(Json.object(event, "Actor"), "Attributes"), "name");
            // The event of a start arrives after its answer, and would only cost another inspection.
            if (!Json.text(event, "Action").equals("start") || !containers.isKnownToRun(name)) {
                containerEvents.wake(name);
            }
        } else {
            LOG.debug("Podman sent an unreadable event: {}", line);
            containerEvents.wakeAll();
        }
    }

    /** Wakes threads whose container is not running, in case its event was lost. One request covers all containers. */
    private void wakeMissed() {
        try {
            Set<String> waiting = containerEvents.listenedTo();
            if (!waiting.isEmpty()) {
                Set<String> running = containers.running();
                waiting.stream()
                        .filter(name -> !running.contains(name) || containers.mayHaveEndedUnseen(name))
                        .forEach(containerEvents::wake);
            }
        } catch (ExecutorException e) {
            LOG.debug("cannot check for lost events: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Also asks for the plugins, which would delay {@link #connect} by a second or two. */
    private void check() throws UnavailableException, InterruptedException {
        int missed = 0;
        long lookAt = System.nanoTime() + LOOK.toNanos();
        Thread look = Thread.ofVirtual().name("podman-look").unstarted(this::wakeMissed);
        while (true) {
            try {
                api.ping(PING_BOUND);
                missed = 0;
                if (plugins.isEmpty()) {
                    plugins = plugins(Json.object(api.info().get(), "plugins"));
                }
                if (receivesEvents && System.nanoTime() > lookAt && !look.isAlive()) {
                    lookAt = System.nanoTime() + LOOK.toNanos();
                    look = Thread.ofVirtual().name("podman-look").start(this::wakeMissed);
                }
            } catch (UnavailableException e) {
                if (++missed >= PINGS_TO_MISS) {
                    throw e;
                }
            }
            Pause.sleep(PING);
        }
    }

    @Override
    protected void closeClient() {
        api.close();
    }
}
