package io.osmia.shell.internal.stack;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ImageReference;
import io.osmia.shell.internal.command.Failure;
import io.osmia.stack.Stack;
import io.osmia.stack.Stacks;
import io.osmia.stack.model.RunningService;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The containers that Compose has made for the services of a stack.
 *
 * @param nodes the node of each container, by its id
 * @param moved the further containers, which an earlier move has replaced
 */
record ComposeProject(StackRun steps, Stack stack, List<ComposeContainer> containers, Map<String, Node> nodes,
        List<ComposeContainer> moved) {

    private static final int LONGEST_STACK = 58;

    /** Empty unless the user's engine is that of a node, and has containers that have not moved yet. */
    static Optional<ComposeProject> find(StackRun steps, Stack stack) {
        UserEngine engine = new UserEngine(steps.session().surroundings().environment());
        List<String> ids;
        try {
            ids = ComposeContainer.ids(engine, stack.name());
        } catch (IOException e) {
            // Other errors give no warning, since most machines that deploy have no engine.
            if (String.valueOf(e.getMessage()).contains("permission denied")) {
                steps.warn(
                        "permission to use this machine's Docker or Podman was denied, so a Compose project that"
                                + " runs there is not moved into the cluster; to move one, use sudo");
            }
            return Optional.empty();
        }
        try {
            List<ComposeContainer> found =
                    new ArrayList<>(ids.isEmpty() ? List.of() : ComposeContainer.inspect(engine, ids));
            List<ComposeContainer> moved = recorded(steps, found);
            found.removeAll(moved);
            if (found.isEmpty()) {
                return Optional.empty();
            }
            Map<String, Node> nodes = nodes(NodeEngines.of(steps.session().client()), engine, found);
            if (nodes.size() < found.size()) {
                steps.warn("the Compose project " + stack.name()
                        + " of your engine stays as it is, and its data is not moved;"
                        + " to move it into the cluster, you need the role operator, and its machine must be a"
                        + " running node");
                return Optional.empty();
            }
            return Optional.of(new ComposeProject(steps, stack, found, nodes, moved));
        } catch (IOException e) {
            throw Failure.refused("the containers of the Compose project " + stack.name() + " cannot be read: "
                    + e.getMessage() + "; nothing was changed");
        }
    }

    private static Map<String, Node> nodes(NodeEngines engines, UserEngine engine, List<ComposeContainer> containers)
            throws IOException {
        Map<String, Node> nodes = new HashMap<>();
        try {
            // Nodes show the containers that were made at the cluster's socket, and hide all others.
            for (ComposeContainer container : containers) {
                if (!(holder(engines, "/containers/" + container.id() + "/json").orElse(null) instanceof Node node)) {
                    nodeOf(engine, engines)
                            .ifPresent(own -> containers.forEach(any -> nodes.putIfAbsent(any.id(), own)));
                    break;
                }
                nodes.put(container.id(), node);
            }
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.PERMISSION_DENIED) {
                throw e;
            }
        }
        return nodes;
    }

    /** Finds the engine's node by creating a volume and asking who has it. Podman has no lasting id, and clones share that of Docker. */
    private static Optional<Node> nodeOf(UserEngine engine, NodeEngines engines) throws IOException {
        String probe = engine.run("volume", "create").strip();
        try {
            return holder(engines, "/volumes/" + probe);
        } finally {
            engine.run("volume", "rm", probe);
        }
    }

    private static Optional<Node> holder(NodeEngines engines, String path) throws IOException {
        return engines.ask(EngineCall.request("", "GET", path), Duration.ZERO).stream().filter(EngineReply::isOk)
                .map(EngineReply::node).findFirst();
    }

    private static List<ComposeContainer> recorded(StackRun steps, List<ComposeContainer> containers) {
        String moved = record(steps).map(config -> config.getSpec().getData().toStringUtf8()).orElse("");
        return containers.stream().filter(container -> !container.runs() && moved.contains(container.lastRun() + "\n"))
                .toList();
    }

    private static Optional<Config> record(StackRun steps) {
        return steps.session().client().linearizable().configs().named(recordName(steps));
    }

    private static String recordName(StackRun steps) {
        return steps.name().substring(0, Math.min(steps.name().length(), LONGEST_STACK)) + ".moved";
    }

    /**
     * Records the replaced containers in a config, so that later deployments ignore them and their images. It has no label of the
     * stack, so it outlasts {@code stack down}.
     */
    void recordMove(List<ComposeContainer> replaced) {
        record(steps).ifPresent(config -> steps.session().client().configs().remove(config.getId()));
        String runs = Stream.concat(moved.stream(), replaced.stream()).map(container -> container.lastRun() + "\n")
                .collect(Collectors.joining());
        if (!runs.isEmpty()) {
            steps.session().client().configs().create(ConfigSpec.newBuilder()
                    .setAnnotations(Annotations.newBuilder().setName(recordName(steps)))
                    .setData(ByteString.copyFromUtf8(runs)).build());
        }
    }

    Node node(ComposeContainer container) {
        return Objects.requireNonNull(nodes.get(container.id()));
    }

    String service(ComposeContainer container) {
        return Stacks.serviceName(steps.name(), container.key());
    }

    /** The containers of the services with these names in the cluster. */
    List<ComposeContainer> of(Collection<String> services) {
        return containers.stream().filter(container -> services.contains(service(container))).toList();
    }

    /** The image that the files name now, if they named another one when the container was made. */
    Optional<String> otherImage(ComposeContainer container) {
        return stack.image(container.key())
                .filter(image -> !ImageReference.localName(image)
                        .equals(ImageReference.localName(container.imageName())));
    }

    /** The services that have containers of Compose, by their names in the files. */
    Map<String, RunningService> running() {
        Map<String, RunningService> services = new TreeMap<>();
        containers.stream().collect(Collectors.groupingBy(ComposeContainer::key)).forEach((key, replicas) -> {
            Map<Integer, Map<String, String>> volumes = new TreeMap<>();
            replicas.forEach(replica -> volumes.put(replica.number(), replica.anonymousVolumes()));
            ComposeContainer first = replicas.getFirst();
            services.put(key, new RunningService(node(first).getId(),
                    otherImage(first).isEmpty() ? first.imageId() : "", volumes, first.environment()));
        });
        return services;
    }
}
