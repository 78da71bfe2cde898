package io.osmia.stack.internal.project;

import com.google.common.base.Suppliers;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ImageReference;
import io.osmia.stack.internal.deploy.Images;
import io.osmia.stack.internal.deploy.StoredStack;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.model.StackException;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The facts about nodes, engines and registries that complete a project. The functions are thread-safe.
 *
 * @param nodes those with an engine
 * @param tasks those of the stack that are meant to run, and have a node
 * @param engines the reply of each engine to a GET of a path; none for a caller who may not ask
 */
public record NodeFacts(List<Node> nodes, List<Task> tasks, Function<String, List<EngineReply>> engines,
        Function<ResolveImageRequest, ResolveImageResponse> registry) {

    public static NodeFacts of(OsmiaClient client, NodeEngines engines, Namespace namespace) {
        List<Task> tasks = new StoredStack(client, namespace).tasks().stream()
                .filter(task -> !task.getNodeId().isEmpty() && task.getDesiredStateValue() <= TaskState.COMPLETE_VALUE)
                .toList();
        return new NodeFacts(engines.nodes(), tasks, once(path -> ask(engines, path)),
                once(request -> Images.resolve(client, request)));
    }

    private static <K, V> Function<K, V> once(Function<K, V> question) {
        Map<K, Supplier<V>> answers = new ConcurrentHashMap<>();
        return key -> answers.computeIfAbsent(key, _ -> Suppliers.memoize(() -> question.apply(key))).get();
    }

    private static List<EngineReply> ask(NodeEngines engines, String path) {
        try {
            return ExpectedStatus
                    .emptyOn(() -> engines.ask(EngineCall.request("", "GET", path)), Status.Code.PERMISSION_DENIED)
                    .orElse(List.of());
        } catch (IOException e) {
            throw new StackException("cannot query the nodes for " + path + ": " + e.getMessage() + "; try again");
        }
    }

    List<EngineReply> found(String path) {
        return engines.apply(path).stream().filter(EngineReply::isOk).toList();
    }

    /** The inspections by the nodes that have the image. */
    List<EngineReply> image(String name) {
        return found("/images/" + (name.contains("@") ? ImageReference.localName(name) : name) + "/json");
    }

    List<String> nodesWithVolume(Predicate<String> name) {
        return found("/volumes").stream()
                .filter(reply -> GoJson.list(reply.json(), "Volumes").stream()
                        .anyMatch(volume -> name.test(GoJson.text(volume, "Name"))))
                .map(reply -> reply.node().getId()).toList();
    }

    List<Task> tasksOf(String service) {
        return tasks.stream().filter(task -> task.getServiceAnnotations().getName().equals(service)).toList();
    }
}
