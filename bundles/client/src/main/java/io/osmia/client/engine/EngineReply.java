package io.osmia.client.engine;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.osmia.client.NodeName;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Node;

/**
 * The whole answer of one node's engine.
 *
 * @param status the HTTP status, or {@link #UNREACHABLE}
 */
public record EngineReply(Node node, int status, String body) {

    /** The status for a node that has not answered; the body is the reason. */
    public static final int UNREACHABLE = 503;

    public boolean isOk() {
        return status < 300;
    }

    public String nodeName() {
        return NodeName.of(node);
    }

    public JsonElement json() {
        return JsonParser.parseString(body);
    }

    /** The message of an error. */
    public String message() {
        return body.startsWith("{") ? GoJson.text(json(), "message") : body.strip();
    }
}
