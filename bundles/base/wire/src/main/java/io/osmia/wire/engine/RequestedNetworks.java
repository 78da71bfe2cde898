package io.osmia.wire.engine;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** The networks in a request that creates a container. */
public final class RequestedNetworks {

    private static final Pattern ENGINE_MODE = Pattern.compile("|default|bridge|host|none|(container|ns):.*");

    private RequestedNetworks() {}

    /** The settings of each endpoint by the name of its network; the network mode comes first. */
    public static Map<String, JsonElement> of(JsonElement body) {
        Map<String, JsonElement> endpoints = new LinkedHashMap<>();
        endpoints.put(GoJson.text(GoJson.member(body, "HostConfig"), "NetworkMode"), new JsonObject());
        if (GoJson.member(GoJson.member(body, "NetworkingConfig"), "EndpointsConfig") instanceof JsonObject given) {
            endpoints.putAll(given.asMap());
        }
        return endpoints;
    }

    /** Whether the name is a mode that engines have themselves. */
    public static boolean isEngineMode(String name) {
        return ENGINE_MODE.matcher(name).matches();
    }
}
