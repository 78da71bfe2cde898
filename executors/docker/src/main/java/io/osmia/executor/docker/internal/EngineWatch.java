package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.MappingIterator;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Response;
import io.osmia.api.executor.ExecutorDescription.EnginePlugin;
import io.osmia.executor.shared.Pause;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Monitors the engine: reads one stream with the events of all containers, and checks regularly that the engine still
 * answers and no event was missed.
 */
final class EngineWatch implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EngineWatch.class);

    private static final List<String> EVENTS = List.of("start", "die", "destroy", "health_status");

    /** Interval between attempts to reach an unavailable engine, and between checks of an available one. */
    private final Duration away;

    private final Duration look;
    private final Engine engine;
    private final ContainerEvents containerEvents;
    private final Consumer<String> changed;
    private final Thread thread;
    private final CountDownLatch first = new CountDownLatch(1);

    /** Whether the engine has answered on the current connections; only accessed by the watch's thread. */
    private boolean spoken;

    private volatile State state = new State(false, "the engine has not been reached yet", EngineFacts.NONE);

    /** The engine's facts, with the plugins that were installed at the last check. */
    private volatile EngineFacts described = EngineFacts.NONE;

    /**
     * @param available whether the engine answers
     * @param why why it does not
     * @param facts its latest information about itself
     */
    record State(boolean available, String why, EngineFacts facts) {}

    /**
     * @param changed receives the name of each container with an event
     */
    EngineWatch(Engine engine, ContainerEvents containerEvents, Consumer<String> changed, Duration away,
            Duration look) {
        this.engine = engine;
        this.containerEvents = containerEvents;
        this.changed = changed;
        this.away = away;
        this.look = look;
        this.thread = Thread.ofVirtual().name("docker-watch").start(this::run);
    }

    State state() {
        return state;
    }

    List<EnginePlugin> plugins() {
        return described.plugins();
    }

    /** Waits until the first attempt to reach the engine has succeeded or failed. */
    void awaitFirst(Duration bound) throws InterruptedException {
        boolean ignored = first.await(bound.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void run() {
        boolean said = false;
        try {
            while (!engine.closed()) {
                try {
                    renew();
                    follow();
                    renew();
                    said = false;
                } catch (EngineException e) {
                    lost(e.getMessage());
                    said = false;
                } catch (RuntimeException e) { // for example, a certificate file that is still being written
                    lost("engine at " + engine.settings().host() + ": " + e);
                    if (!said) {
                        said = true;
                        LOG.warn("docker engine at {} cannot be reached, it is tried again",
                                engine.settings().host(), e);
                    }
                }
                first.countDown();
                Pause.sleep(away);
            }
        } catch (InterruptedException e) {
            LOG.debug("watch of {} ended", engine.settings().host());
        }
    }

    /** Drops the connections after the engine was lost, so that none of them is used for the next engine. */
    private void renew() {
        if (spoken) {
            engine.reconnect();
            spoken = false;
        }
    }

    /** Returns when the engine has ended the stream of events, or hangs. */
    private void follow() throws EngineException, InterruptedException {
        engine.find();
        engine.negotiate();
        spoken = true;
        String filters = Query.filters(Map.of("type", List.of("container"), "event", EVENTS, "label",
                List.of(Labels.SPEC_DIGEST)));
        try (Response events = engine.open(
                Request.Method.GET, "/events?filters=" + filters, Map.of(), engine.settings().call(), "tell events")) {
            EngineFacts facts = EngineFacts.of(engine.get("/info", "tell about itself"));
            askForPlugins(facts);
            if (!state.available()) {
                LOG.info("docker engine {} at {} is available", facts.version(), engine.settings().host());
            }
            state = new State(true, "", facts);
            first.countDown();
            containerEvents.wakeAll();
            AtomicBoolean hangs = new AtomicBoolean();
            Thread checks = Thread.ofVirtual().name("docker-check").start(() -> check(events, hangs));
            try {
                read(events);
            } finally {
                checks.interrupt();
            }
            if (hangs.get()) {
                return;
            }
        }
        lost("engine at " + engine.settings().host() + ": the connection was closed");
    }

    /**
     * Refreshes the plugins, which may change while the engine runs. A failure here does not make the engine
     * unavailable.
     */
    private void askForPlugins(EngineFacts facts) throws InterruptedException {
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
                JsonNode event = each.nextValue();
                String name = event.path("Actor").path("Attributes").path("name").asText();
                changed.accept(name);
                containerEvents.wake(name);
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("events of {} ended: {}", engine.settings().host(), e.toString());
        }
    }

    /** Ends the stream of events when the engine hangs, and wakes threads whose event may have been lost. */
    private void check(Response events, AtomicBoolean hangs) {
        try {
            while (true) {
                Pause.sleep(look);
                lookTwice();
                askForPlugins(state.facts());
            }
        } catch (EngineException e) {
            hangs.set(true);
            lost(e.getMessage());
            events.close();
        } catch (InterruptedException e) {
            LOG.debug("checks of {} ended", engine.settings().host());
        }
    }

    /**
     * A single timeout may mean that the engine is busy, and reconnecting would break all calls in progress. Only two
     * timeouts in a row count as hanging.
     */
    private void lookTwice() throws EngineException, InterruptedException {
        try {
            ringMissed();
        } catch (EngineException e) {
            if (e.kind() != EngineException.Kind.TIMEOUT) {
                throw e;
            }
            LOG.debug("the engine did not answer; asking again: {}", e.getMessage());
            ringMissed();
        }
    }

    private void ringMissed() throws EngineException, InterruptedException {
        Set<String> waiting = containerEvents.listenedTo();
        Set<String> running = new HashSet<>();
        String filters = Query.filters(Map.of("label", List.of(Labels.SPEC_DIGEST), "status", List.of("running")));
        for (JsonNode container : engine.get("/containers/json?filters=" + filters, "list its containers")) {
            running.add(Query.name(container));
        }
        waiting.stream().filter(name -> !running.contains(name)).forEach(name -> {
            changed.accept(name);
            containerEvents.wake(name);
        });
    }

    private void lost(@Nullable String why) {
        State former = state;
        state = new State(false, String.valueOf(why), former.facts());
        engine.forgetVersion();
        if (former.available() && !engine.closed()) {
            LOG.warn("docker engine is unavailable; its containers are left as they are: {}", why);
        }
        containerEvents.wakeAll();
    }

    @Override
    public void close() {
        thread.interrupt();
        state = new State(false, "the executor is being replaced", state.facts());
        first.countDown();
        containerEvents.wakeAll();
        try {
            thread.join(Duration.ofMillis(300));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
