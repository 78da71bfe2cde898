package io.osmia.client.engine;

import io.grpc.Status;
import io.osmia.model.NodeSoftware;
import io.osmia.wire.ExpectedStatus;
import io.osmia.client.OsmiaClient;
import io.osmia.model.Ownership;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Finds the external volumes of a stack that no node has. An engine would create them empty. */
public final class MissingVolumes {

    private final OsmiaClient client;
    private @Nullable List<EngineReply> volumeLists;

    /** Asks the engines at most once. For one thread. */
    public MissingVolumes(OsmiaClient client) {
        this.client = client;
    }

    /**
     * A sentence for each such volume that the change adds. None if the caller may not ask the engines, or a node has none to ask.
     *
     * @param former the default instance for a new service
     */
    public List<String> of(ServiceSpec former, ServiceSpec spec) {
        List<String> added =
                external(spec).stream().filter(name -> former.getTask().getContainer().getMountsList().stream()
                        .noneMatch(mount -> mount.getSource().equals(name))).toList();
        if (added.isEmpty()) {
            return List.of();
        }
        if (volumeLists == null) {
            volumeLists = client.nodes().list().stream().anyMatch(NodeSoftware::isStock) ? List.of() : ask(client);
        }
        List<EngineReply> replies = volumeLists;
        List<String> present = replies.stream().filter(EngineReply::isOk)
                .flatMap(reply -> GoJson.list(reply.json(), "Volumes").stream())
                .map(volume -> GoJson.text(volume, "Name")).toList();
        List<String> silent = replies.stream().filter(reply -> !reply.isOk()).map(EngineReply::nodeName).toList();
        return added.stream()
                .filter(name -> !replies.isEmpty() && !present.contains(name)
                        && !present.contains(EngineLabels.UNPLACED_VOLUME + name))
                .map(name -> "no node has the external volume " + name
                        + (silent.isEmpty() ? "" : ", but " + String.join(", ", silent) + " did not answer")
                        + ", so service " + spec.getAnnotations().getName()
                        + " would start on an empty one; join the machine that has it, or run"
                        + " 'docker volume create " + name + "' on a node")
                .toList();
    }

    /** A stack gives its own volumes its label. */
    private static List<String> external(ServiceSpec spec) {
        return Ownership.stack(spec.getAnnotations()).isEmpty() ? List.of()
                : spec.getTask().getContainer().getMountsList().stream()
                        .filter(mount -> mount.getType() == Mount.Type.VOLUME
                                && !mount.getVolumeOptions().hasDriverConfig()
                                && !mount.getVolumeOptions().containsLabels(Ownership.STACK_LABEL))
                        .map(Mount::getSource).filter(name -> !name.isEmpty() && !name.contains("{{")).distinct()
                        .toList();
    }

    private static List<EngineReply> ask(OsmiaClient client) {
        try {
            return ExpectedStatus.emptyOn(() -> NodeEngines.of(client).ask(EngineCall.request("", "GET", "/volumes")),
                    Status.Code.PERMISSION_DENIED).orElse(List.of());
        } catch (IOException e) {
            throw Status.UNAVAILABLE.withDescription("cannot query the nodes for their volumes: " + e.getMessage())
                    .asRuntimeException();
        }
    }
}
