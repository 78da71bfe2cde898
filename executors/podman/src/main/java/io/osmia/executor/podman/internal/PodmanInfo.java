package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * Podman's description of itself. It takes a second of CPU time, and Podman keeps working on a request that its client has given up.
 * So all callers share one request, which outlasts their timeouts. Thread-safe.
 */
final class PodmanInfo {

    private static final Duration REQUEST_BOUND = Duration.ofMinutes(5);

    private final PodmanApi api;
    private @Nullable FutureTask<JsonObject> request; // guarded by this

    PodmanInfo(PodmanApi api) {
        this.api = api;
    }

    /** Empty if Podman answers with an error. */
    JsonObject get() throws UnavailableException, InterruptedException {
        try {
            return request().get(Containers.BOUND.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
            throw new UnavailableException(
                    "Podman at " + api.socket() + " is slow to answer 'podman info'; still waiting", e);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof UnavailableException known ? known
                    : new UnavailableException("Podman at " + api.socket() + " gives no description: " + e.getCause(),
                            e);
        }
    }

    private synchronized Future<JsonObject> request() {
        if (request == null || hasFailed(request)) {
            request = new FutureTask<>(this::ask);
            Thread.ofVirtual().name("podman-info").start(request);
        }
        return request;
    }

    private static boolean hasFailed(Future<JsonObject> request) {
        return request.isDone() && (request.state() != Future.State.SUCCESS || request.resultNow().isEmpty());
    }

    private JsonObject ask() throws UnavailableException, InterruptedException {
        Answer answer = api.getAside(PodmanApi.at("info"), REQUEST_BOUND);
        return answer.ok() ? answer.object() : new JsonObject();
    }

    /** For a Podman that may have restarted with other settings. An open request stays, since a restart would have ended it. */
    synchronized void forget() {
        if (request != null && request.isDone()) {
            request = null;
        }
    }
}
