package io.osmia.shell.internal.network;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.transport.HttpCall;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** The Docker socket of a worker, which connects containers of its machine. A worker has no control socket. */
record WorkerSocket(Path path) {

    /** Empty unless the command names a local node that has only this socket. */
    static Optional<WorkerSocket> of(NodeConnection session) {
        return session.address() instanceof ManagerAddress.Socket control && !Files.exists(control.path())
                ? Optional.of(control.path().resolveSibling("docker.sock")).filter(Files::exists).map(WorkerSocket::new)
                : Optional.empty();
    }

    /** Returns the container's address. */
    String connect(String network, String container, String address) {
        JsonObject ipam = new JsonObject();
        ipam.addProperty("IPv4Address", address);
        JsonObject endpoint = new JsonObject();
        endpoint.add("IPAMConfig", ipam);
        JsonObject body = new JsonObject();
        body.add("EndpointConfig", endpoint);
        return post(network, "connect", container, body).get("IPAddress").getAsString();
    }

    void disconnect(String network, String container) {
        post(network, "disconnect", container, new JsonObject());
    }

    private JsonObject post(String network, String action, String container, JsonObject body) {
        body.addProperty("Container", container);
        String target = "/networks/" + URLEncoder.encode(network, StandardCharsets.UTF_8) + "/" + action;
        try (HttpCall reply = new HttpCall(path).send("POST " + target, body.toString())) {
            JsonObject answer = JsonParser.parseString(reply.text()).getAsJsonObject();
            if (reply.status() != 200) {
                throw Failure.refused(answer.get("message").getAsString().replaceFirst("^rpc error: .*? desc = ", ""));
            }
            return answer;
        } catch (IOException e) {
            throw Failure.unreachable("the node of " + path + " does not answer: " + e.getMessage()
                    + "; check that it is running, and that you may open the socket");
        }
    }
}
