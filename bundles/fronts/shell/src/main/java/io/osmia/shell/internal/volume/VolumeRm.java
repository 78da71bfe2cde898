package io.osmia.shell.internal.volume;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.client.engine.NodeEngines;
import io.osmia.settings.NamedVolumes;
import io.osmia.shell.internal.command.ChangeOutput;
import io.osmia.shell.internal.command.EachOf;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.NodeNames;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Slots;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.VolumeKeys;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.ListSlotVolumesResponse;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.OwnedVolume;
import io.osmia.wire.swarmkit.GetVolumeRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.RemoveVolumeRequest;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.Volume;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "rm", description = "Delete volumes that no task uses, with all their data. Adopted storage is kept.")
final class VolumeRm extends SessionCommand {

    /** The time that a driver usually takes to delete a volume. */
    private static final Duration USUAL_TIME = Duration.ofSeconds(2);
    private static final Duration POLL = Duration.ofMillis(100);

    @Parameters(paramLabel = "VOLUME", arity = "1..*", description = "Names, IDs or ID prefixes.")
    private List<String> volumes = new ArrayList<>();

    @Option(names = {"-f",
        "--force"}, description = "Remove the volumes from the cluster at once, even if in use. The driver is not called, and keeps the data.")
    private boolean force;

    @Mixin
    private final ChangeOutput output = new ChangeOutput();

    VolumeRm(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        EachOf.these(volumes, given -> {
            Volume found = session.client().volumes().find(given).orElseGet(() -> missing(given));
            try {
                session.control()
                        .removeVolume(RemoveVolumeRequest.newBuilder()
                                .setVolumeId(found.getId())
                                .setForce(force)
                                .build());
            } catch (StatusRuntimeException e) {
                if (e.getStatus().getCode() != Status.Code.FAILED_PRECONDITION) {
                    throw e;
                }
                throw inUse(found, Failure.of(e).getMessage());
            }
            boolean gone = force || !output.isForPeople(session) || isSoonGone(found.getId());
            boolean adopted = found.getSpec().getAnnotations().containsLabels(VolumeKeys.ADOPT);
            output.print(session, found.getId(), given, "volume " + VolumeTexts.name(found) + (gone
                    ? " removed" + (adopted ? "; the adopted storage keeps its data" : "")
                    : " is being removed; its driver has not confirmed it yet; --force removes it from the cluster, and keeps its data"));
        });
    }

    /** Fails, and names the command for a local volume. */
    private Volume missing(String name) {
        ListSlotVolumesResponse local = ExpectedStatus.emptyOn(
                () -> session.localVolumes().listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()),
                Status.Code.UNIMPLEMENTED).orElse(ListSlotVolumesResponse.getDefaultInstance());
        Stream<String> recorded = local.getDataList().stream()
                .filter(copy -> copy.getName().equals(name) && copy.getState() == LocalData.State.CURRENT)
                .map(LocalData::getNodeId);
        Stream<String> kept = local.getVolumesList().stream().filter(volume -> volume.getName().equals(name))
                .map(OwnedVolume::getNodeId);
        if (!NamedVolumes.isFolder(name)
                && Stream.concat(recorded, kept).findFirst().orElse(null) instanceof String nodeId) {
            Node node = session.client().nodes().get(nodeId);
            throw Failure.refused(
                    name + " is a local volume; when no service mounts it, delete it on node " + NodeName.of(node)
                            + " with '" + (NodeEngines.kind(node).isEmpty() ? "docker" : NodeEngines.kind(node))
                            + " volume rm " + name + "'");
        }
        return session.client().volumes().get(name);
    }

    /** Waits briefly for the volume to disappear, which happens once its driver has deleted it. */
    private boolean isSoonGone(String id) {
        GetVolumeRequest request = GetVolumeRequest.newBuilder().setVolumeId(id).build();
        Instant end = session.now().plus(USUAL_TIME);
        try {
            while (session.now().isBefore(end)) {
                session.control().getVolume(request);
                session.surroundings().pause().accept(POLL);
            }
            return false;
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() == Status.Code.NOT_FOUND) {
                return true;
            }
            throw e;
        }
    }

    /** Adds the tasks or nodes that use the volume to the manager's refusal. */
    private Failure inUse(Volume volume, String refusal) {
        NodeNames nodes = NodeNames.ask(session);
        Slots slots = new Slots(session);
        Set<String> users = new TreeSet<>();
        for (Task task : session.control().listTasks(ListTasksRequest.getDefaultInstance()).getTasksList()) {
            if (task.getStatus().getStateValue() <= TaskState.RUNNING_VALUE
                    && task.getVolumesList().stream().anyMatch(used -> used.getId().equals(volume.getId()))) {
                users.add("task " + slots.name(task, nodes.get(task.getNodeId())));
            }
        }
        if (users.isEmpty()) {
            volume.getPublishStatusList().forEach(there -> users.add("node " + nodes.get(there.getNodeId())));
        }
        return Failure.refused(volume.getSpec().getAnnotations().getName() + ": " + refusal
                + (users.isEmpty() ? "" : " by " + String.join(", ", users)) + "; remove the service, then try again");
    }
}
