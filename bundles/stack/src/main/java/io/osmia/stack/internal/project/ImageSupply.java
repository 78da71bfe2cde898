package io.osmia.stack.internal.project;

import com.google.gson.JsonElement;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.NodeEngines;
import io.osmia.stack.internal.deploy.StoredStack;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.model.BuiltImage;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Copies the images that no registry has from node to node, and removes the builds and copies that the stack has left behind. */
public final class ImageSupply implements Runnable {

    private final OsmiaClient client;
    private final Project project;
    private final Map<String, ChosenImage> images;
    private boolean done;

    /** @param images by the key of the service */
    ImageSupply(OsmiaClient client, Project project, Map<String, ChosenImage> images) {
        this.client = client;
        this.project = project;
        this.images = images;
    }

    @Override
    public void run() {
        if (done) {
            return;
        }
        try {
            for (ChosenImage image : images.values()) {
                if (image.original() instanceof EngineReply original) {
                    copy(original, image.reference());
                }
            }
            removeUnused();
        } catch (IOException e) {
            throw Status.FAILED_PRECONDITION.withDescription(e.getMessage() + "; correct that, and deploy again")
                    .asRuntimeException();
        }
        done = true;
    }

    private NodeEngines engines() {
        return new NodeEngines(client.channel(), project.nodes().nodes());
    }

    private void copy(EngineReply original, String name) throws IOException {
        String[] parts = name.split(":", 2);
        EngineReply tagged = engines().only(original.node()::equals)
                .ask(EngineCall.request("", "POST", "/images/" + GoJson.text(original.json(), "Id") + "/tag")
                        .addQuery(EngineCall.pair("repo", parts[0])).addQuery(EngineCall.pair("tag", parts[1])))
                .getFirst();
        if (!tagged.isOk()) {
            throw new IOException(
                    "image " + name + " cannot be tagged on " + tagged.nodeName() + ": " + tagged.message());
        }
        for (ImageCopy.Outcome outcome : ImageCopy.copy(engines(), name, original.json(),
                ImageCopy.onNode(engines(), original.node(), name))) {
            String lack = "image " + name + " is not on " + outcome.node() + ": " + outcome.reason();
            switch (outcome.result()) {
                case FAILED -> throw new IOException(lack);
                case SKIPPED -> project.findings().warn(lack);
                case COPIED, PRESENT -> {}
            }
        }
    }

    /** Removes the builds and copies that nothing needs. If a container still uses one, a later deployment tries again. */
    private void removeUnused() throws IOException {
        List<String> repositories = images.keySet().stream().filter(this::getsNewContent)
                .map(project.namespace()::repository).toList();
        if (repositories.isEmpty() || !project.hasFolder()) {
            return;
        }
        List<EngineReply> lists = project.nodes().found("/images/json");
        Set<String> needed = needed(repositories);
        for (EngineReply list : lists) {
            for (String name : unused(list.json(), repositories, needed)) {
                engines().only(list.node()::equals).ask(EngineCall.request("", "DELETE", "/images/" + name));
            }
        }
    }

    private boolean getsNewContent(String key) {
        String reference = Objects.requireNonNull(images.get(key)).reference();
        return BuiltImage.isContentTag(project.namespace().repository(key), reference) && project.cluster().services()
                .values()
                .stream().noneMatch(service -> service.getSpec().getTask().getContainer().getImage().equals(reference));
    }

    private static List<String> unused(JsonElement list, List<String> repositories, Set<String> needed) {
        return list.getAsJsonArray().asList().stream().flatMap(image -> GoJson.texts(image, "RepoTags").stream())
                .filter(name -> !needed.contains(name)
                        && repositories.stream().anyMatch(repository -> BuiltImage.isContentTag(repository, name)))
                .toList();
    }

    /** The images of this deployment, of all services, and of the rollbacks that are possible. */
    private Set<String> needed(List<String> repositories) {
        List<ServiceSpec> specs = new ArrayList<>();
        Set<Namespace> stacks = new HashSet<>(Set.of(project.namespace()));
        for (Service service : client.services().list()) {
            specs.add(service.getSpec());
            specs.add(service.getPreviousSpec());
            stacks.add(new Namespace(service.getSpec().getAnnotations().getLabelsOrDefault(Namespace.LABEL, "")));
        }
        // The service b-c of the stack a has the same repository as the service c of the stack a-b.
        stacks.removeIf(stack -> repositories.stream().noneMatch(name -> name.startsWith(stack.repository(""))));
        for (Namespace stack : stacks) {
            new StoredStack(client, stack).revisions().stream().flatMap(revision -> revision.getChangesList().stream())
                    .forEach(change -> specs.add(change.getFormer()));
        }
        Set<String> needed = new HashSet<>();
        specs.forEach(spec -> needed.add(spec.getTask().getContainer().getImage()));
        images.values().forEach(image -> needed.add(image.reference()));
        return needed;
    }
}
