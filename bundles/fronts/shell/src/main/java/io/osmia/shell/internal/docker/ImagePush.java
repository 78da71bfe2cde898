package io.osmia.shell.internal.docker;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ImageReference;
import io.osmia.shell.internal.cluster.ImageProgress;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.text.VisibleText;
import io.osmia.transport.HttpCall;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "push", description = "Copy an image to the nodes that lack it, without a registry.", footer = {"",
    "The image comes from the engine of this machine, or else from a node that has it.",
    "  docker build -t shop:2 . && osmia image push shop:2"})
final class ImagePush extends SessionCommand {

    @Parameters(paramLabel = "NAME", description = "Name of the image; the default tag is latest.")
    private String image = "";

    @Option(names = "--engine", paramLabel = "SOCKET", description = "Unix socket of the local engine. Default: that of DOCKER_HOST, of Docker, or of Podman.")
    private @Nullable Path engine;

    private record Source(JsonElement inspection, ImageCopy.Archive archive) {}

    ImagePush(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws IOException {
        if (ImageReference.parse(image).filter(parsed -> parsed.digest().isEmpty()).isEmpty()) {
            throw Failure.usage("'" + image + "' is not the name of an image; write it like shop:2");
        }
        String name = ImageReference.withTag(image);
        NodeEngines engines = NodeEngines.of(session.client());
        if (engines.nodes().isEmpty()) {
            throw Failure.refused("no node of this cluster has Docker or Podman; see 'osmia executor ls'");
        }
        try {
            push(engines, name);
        } catch (StatusRuntimeException e) {
            throw e.getStatus().getCode() != Status.Code.PERMISSION_DENIED ? e
                    : Failure.refused("only an operator may copy images to the nodes; push the image to a registry");
        }
    }

    private void push(NodeEngines engines, String name) throws IOException {
        Optional<Source> local = socket().flatMap(socket -> local(socket, name));
        Source source = local.isPresent() ? local.get() : onNode(engines, name);
        List<ImageCopy.Outcome> outcomes;
        try (var _ = new ImageProgress(session, engines.nodes())) {
            outcomes = ImageCopy.push(engines, name, source.inspection(), source.archive());
        } catch (IOException e) {
            throw Failure.refused("image " + name + " cannot be read: " + e.getMessage());
        }
        outcomes.forEach(outcome -> session.out().println(VisibleText.line(outcome.node() + ": "
                + outcome.result().name().toLowerCase(Locale.ROOT)
                + (outcome.reason().isEmpty() ? "" : ": " + outcome.reason()))));
        if (outcomes.stream().anyMatch(outcome -> outcome.result() == ImageCopy.Result.FAILED)) {
            throw Failure.refused("image " + name + " was not copied to all nodes");
        }
    }

    /** DOCKER_HOST is left out if it names a cluster, whose socket is beside the lock file of its node. */
    private Optional<Path> socket() {
        if (engine != null) {
            return Optional.of(engine);
        }
        Map<String, String> environment = session.surroundings().environment();
        return Stream
                .of(environment.getOrDefault("DOCKER_HOST", "").replaceFirst("^unix://", ""), "/var/run/docker.sock",
                        environment.getOrDefault("XDG_RUNTIME_DIR", "/run") + "/podman/podman.sock",
                        "/run/podman/podman.sock")
                .filter(path -> path.startsWith("/")).map(Path::of)
                .filter(path -> Files.exists(path) && Files.notExists(path.resolveSibling("node.lock")))
                .findFirst();
    }

    private static Optional<Source> local(Path socket, String name) {
        try (HttpCall reply = new HttpCall(socket).send("GET /images/" + name + "/json", "")) {
            if (reply.status() != 200 && reply.status() != 404) {
                throw new IOException(reply.text().strip());
            }
            return reply.status() == 404 ? Optional.empty()
                    : Optional.of(new Source(JsonParser.parseString(reply.text()), () -> {
                        HttpCall saved = new HttpCall(socket).send("GET /images/" + name + "/get", "");
                        if (saved.status() != 200) {
                            try (saved) {
                                throw new IOException(saved.text().strip());
                            }
                        }
                        return saved.body();
                    }));
        } catch (IOException e) {
            throw Failure.refused("the engine at " + socket + " cannot be reached: " + e.getMessage()
                    + "; start it, or name another one with --engine");
        }
    }

    private static Source onNode(NodeEngines engines, String name) throws IOException {
        EngineReply holder = ImageCopy.newest(engines.ask(EngineCall.request("", "GET", "/images/" + name + "/json")))
                .orElseThrow(
                        () -> Failure.refused("neither the engine of this machine nor a node has the image " + name));
        return new Source(holder.json(), ImageCopy.onNode(engines, holder.node(), name));
    }
}
