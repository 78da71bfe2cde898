package io.osmia.wire.engine;

import com.google.gson.JsonElement;

/** Reads an engine's answer to {@code GET /info}. */
public final class EngineInfo {

    private EngineInfo() {}

    /** Whether Docker keeps its images in containerd's store. */
    public static boolean hasContainerdStore(JsonElement info) {
        return GoJson.member(info, "DriverStatus").toString().contains("containerd");
    }
}
