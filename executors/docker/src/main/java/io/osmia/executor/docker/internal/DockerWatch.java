package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.osmia.api.executor.ExecutorDescription.EnginePlugin;
import io.osmia.api.executor.ExecutorException;
import io.osmia.executor.shared.Pause;
import io.osmia.executor.shared.engine.ContainerEvents;
import io.osmia.executor.shared.engine.EngineWatch;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The events, the checks and the facts of a Docker Engine. */
final class DockerWatch extends EngineWatch {

    private static final Logger LOG = LoggerFactory.getLogger(DockerWatch.class);
    private static final List<String> EVENTS = List.of("start", "die", "destroy", "health_status");

    /** Only one of this many checks lists all containers, since that costs an idle node time for each task. */
    private static final int CHECKS_PER_LIST = 6;

    private final Engine engine;
    private final ContainerEvents containerEvents;
    private final ContainerTracker tracker;
    private final Duration look;

    private volatile EngineFacts facts = EngineFacts.NONE;
    private volatile LogBound logBound = new LogBound("");
    private volatile NetworkHook hook;

    /** The engine's facts, with the plugins that were installed at the last check. */
    private volatile EngineFacts described = EngineFacts.NONE;

    /** Whether the engine has answered on the current connections; only accessed by the watch's thread. */
    private boolean spoken;

    /**
     * @param away interval between attempts to reach an unavailable engine
     * @param look interval between checks of an available one
     */
    DockerWatch(Engine engine, ContainerEvents containerEvents, ContainerTracker tracker, Duration away,
            Duration look) {
        super(DockerExecutor.KIND, "the engine has not been reached yet", containerEvents, away, away);
        this.engine = engine;
        this.containerEvents = containerEvents;
        this.tracker = tracker;
        this.look = look;
        this.hook = new NetworkHook(engine, MissingNode.getInstance());
        start();
    }

    /** The engine's latest information about itself. */
    EngineFacts facts() {
        return facts;
    }

    LogBound logBound() {
        return logBound;
    }

    NetworkHook hook() {
        return hook;
    }

    List<EnginePlugin> plugins() {
        return described.plugins();
    }

    @Override
    protected void connect() throws ExecutorException, InterruptedException {
        renew();
        try (Response events = openEvents()) {
            tracker.changedAll();
            JsonNode info = engine.get("/info", "report its system information");
            facts = EngineFacts.of(info);
            logBound = new LogBound(info.path("LoggingDriver").asText());
            hook = new NetworkHook(engine, info);
            askForPlugins();
            follow("docker engine " + facts.version() + " at " + engine.settings().host(), () -> read(events),
                    this::check, events::close);
        } finally {
            engine.forgetVersion();
        }
        renew();
        throw EngineException.unreachable("engine at " + engine.settings().host() + ": the connection was closed",
                null);
    }

    private Response openEvents() throws EngineException, InterruptedException {
        engine.find();
        engine.negotiate();
        spoken = true;
        String filters = Query.filters(Map.of("type", List.of("container"), "event", EVENTS, "label",
                List.of(Labels.SPEC_DIGEST)));
        return engine.open(Request.Method.GET, "/events?filters=" + filters, Map.of(), engine.settings().call(),
                "tell events");
    }

    /** Drops the connections after the engine was lost, so that none of them is used for the next engine. */
    private void renew() {
        if (spoken) {
            engine.reconnect();
            spoken = false;
        }
    }

    /**
     * Refreshes the plugins, which may change while the engine runs. A failure here does not make the engine
     * unavailable.
     */
    private void askForPlugins() throws InterruptedException {
        try {
            described = facts.with(engine.get("/plugins", "list its plugins"));
        } catch (EngineException e) {
            LOG.debug("plugins of {} are not known: {}", engine.settings().host(), e.getMessage());
            if (e.kind() == EngineException.Kind.REFUSED || described.equals(EngineFacts.NONE)) {
                described = facts;
            }
        }
    }

    private void read(Response events) {
        // The caller closes the whole response: closing only its body would first read it to the end.
        try {
            MappingIterator<JsonNode> each =
                    Engine.JSON.readerFor(JsonNode.class).readValues(events.getBody());
            while (each.hasNextValue()) {
                wake(each.nextValue().path("Actor").path("Attributes").path("name").asText());
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("events of {} ended: {}", engine.settings().host(), e.toString());
        }
    }

    /**
     * A single timeout may mean that the engine is busy, and reconnecting would break all calls in progress. Only two timeouts in a
     * row count as hanging.
     */
    private void check() throws EngineException, InterruptedException {
        for (int count = 0;; count = (count + 1) % CHECKS_PER_LIST) {
            Pause.sleep(look);
            try {
                if (count == 0) {
                    wakeMissed();
                } else {
                    engine.get("/containers/json?limit=1", "list its containers");
                }
            } catch (EngineException e) {
                if (e.kind() != EngineException.Kind.TIMEOUT) {
                    throw e;
                }
                LOG.debug("the engine did not answer; asking again: {}", e.getMessage());
                wakeMissed();
            }
            askForPlugins();
        }
    }

    /** Wakes threads whose container is not running, in case its event was lost. */
    private void wakeMissed() throws EngineException, InterruptedException {
        Set<String> waiting = containerEvents.listenedTo();
        Set<String> running = new HashSet<>();
        String filters = Query.filters(Map.of("label", List.of(Labels.SPEC_DIGEST), "status", List.of("running")));
        for (JsonNode container : engine.get("/containers/json?filters=" + filters, "list its containers")) {
            running.add(Query.name(container));
        }
        waiting.stream().filter(name -> !running.contains(name)).forEach(this::wake);
    }

    private void wake(String name) {
        tracker.changed(name);
        containerEvents.wake(name);
    }

    @Override
    protected void closeClient() {
        engine.close();
    }
}
