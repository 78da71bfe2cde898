package io.osmia.docker.api.containers;

import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.client.engine.EngineCall;
import io.osmia.docker.api.routing.Errors;
import io.osmia.docker.api.routing.Request;
import io.osmia.docker.api.routing.Routes;
import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Map;

/** The connections of BuildKit's clients. They all lead to one node. */
final class BuildKitRoutes {

    private static final String RAW = "application/vnd.docker.raw-stream";

    private BuildKitRoutes() {}

    static void addTo(Routes routes) {
        routes.add("POST /session", BuildKitRoutes::session)
                .add("POST /build/cancel", request -> pass(request, "/build/cancel"))
                .add("POST /grpc", BuildKitRoutes::control);
    }

    private static BuildNode builder(Request request) throws HttpException {
        return BuildNode.forBuildKit(EngineReplies.engines(request));
    }

    private static void pass(Request request, String path) throws IOException {
        EngineRelay.pass(request, EngineRelay.request(request, builder(request).node().getId(), path));
    }

    /** Clients show only the status of a refused session. So it stays open, and their build gets the message. */
    private static void session(Request request) throws IOException {
        try {
            pass(request, "/session");
        } catch (HttpException e) {
            if (e.status() != 501 || request.exchange().header("Upgrade").isEmpty()) {
                throw e;
            }
            request.exchange().upgrade(RAW).input().transferTo(OutputStream.nullOutputStream());
        }
    }

    /** After an HTTP error, buildx would show nothing and start a privileged builder. So its calls get the error. */
    private static void control(Request request) throws IOException {
        if (request.exchange().header("Upgrade").isEmpty()) {
            throw new HttpException(400, "this route needs the header Upgrade: h2c");
        }
        BuildNode builder;
        EngineCall engine;
        try {
            builder = builder(request);
            engine = connect(request, builder);
        } catch (HttpException | StatusRuntimeException e) {
            BuildKitTunnel.refuse(request.exchange().upgrade(RAW), String.valueOf(e.getMessage()));
            return;
        }
        try (engine) {
            HttpExchange.Upgraded client = request.exchange().upgrade(RAW);
            new BuildKitTunnel(client, builder::check, result -> distribute(builder, result))
                    .run(engine.body(), engine.output(), engine::close);
        }
    }

    private static EngineCall connect(Request request, BuildNode builder) throws IOException {
        EngineCall call =
                EngineCall.open(request.client().channel(),
                        EngineRelay.request(request, builder.node().getId(), "/grpc"));
        try {
            if (call.answer().getStatus() == 101) {
                return call;
            }
            try (call) {
                throw new HttpException(501, "the engine of node " + NodeName.of(builder.node()) + " has no BuildKit ("
                        + call.text().strip() + "); " + BuildNode.CLASSIC);
            }
        } catch (StatusRuntimeException e) {
            throw Errors.plain(e);
        }
    }

    private static void distribute(BuildNode builder, Map<String, String> result) throws IOException {
        for (String name : result.getOrDefault("image.name", "").split(",", -1)) {
            if (!name.isEmpty()) {
                builder.distribute(name.replaceFirst("^docker\\.io/(library/)?", ""));
            }
        }
    }
}
