package io.osmia.docker.api.containers;

import com.google.gson.JsonObject;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The routes of an exec. Its id is that of the engine, followed by the node's id in hexadecimal digits, so that every manager
 * finds the node without a record.
 */
final class ExecRoutes {

    private static final Pattern ID = Pattern.compile("(\\p{XDigit}{64})((?:\\p{XDigit}{2}){1,64})");

    private ExecRoutes() {}

    static void addTo(Routes routes) {
        routes.add("POST /exec/{}/start", request -> EngineRelay.pass(request, passed(request, "start")))
                .add("POST /exec/{}/resize", request -> EngineRelay.pass(request, passed(request, "resize")))
                .add("GET /exec/{}/json", ExecRoutes::inspect);
    }

    static void create(Request request, EngineRequest.Builder passed) throws IOException {
        String id = GoJson.text(EngineRelay.fetch(request, passed), "Id")
                + HexFormat.of().formatHex(passed.getNodeId().getBytes(StandardCharsets.UTF_8));
        request.response().json(201, out -> out.beginObject().name("Id").value(id).endObject());
    }

    private static void inspect(Request request) throws IOException {
        JsonObject exec = EngineRelay.fetch(request, passed(request, "json"));
        exec.addProperty("ID", request.argument());
        request.response().json(exec.toString());
    }

    private static EngineRequest.Builder passed(Request request, String action) throws IOException {
        Matcher id = ID.matcher(request.argument());
        if (!id.matches()) {
            throw new HttpException(404, "No such exec instance: " + request.argument());
        }
        String nodeId = new String(HexFormat.of().parseHex(id.group(2)), StandardCharsets.UTF_8);
        return EngineRelay.request(request, nodeId, "/exec/" + id.group(1) + "/" + action);
    }
}
