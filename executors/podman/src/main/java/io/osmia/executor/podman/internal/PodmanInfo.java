package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import java.util.concurrent.locks.ReentrantLock;

/** Podman's description of itself. It takes a second of CPU time, so all callers share one answer. Thread-safe. */
final class PodmanInfo {

    private final PodmanApi api;
    private final ReentrantLock asking = new ReentrantLock();
    private volatile JsonObject known = new JsonObject();

    PodmanInfo(PodmanApi api) {
        this.api = api;
    }

    /** Empty if Podman answers with an error. */
    JsonObject get() throws UnavailableException, InterruptedException {
        asking.lockInterruptibly();
        try {
            JsonObject info = known;
            if (info.isEmpty()) {
                Answer answer = api.get(PodmanApi.at("info"), Containers.BOUND);
                info = answer.ok() ? answer.object() : info;
                known = info;
            }
            return info;
        } finally {
            asking.unlock();
        }
    }

    /** For a Podman that may have restarted with other settings. */
    void forget() {
        known = new JsonObject();
    }
}
