package io.osmia.proxy.internal.volumes;

import com.google.gson.JsonElement;
import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.agent.ContainerRuntime;
import io.osmia.agent.DataGuard;
import io.osmia.api.executor.ExecutorException;
import io.osmia.model.DataClaims;
import io.osmia.proxy.internal.NodeEngine;
import io.osmia.roles.WorkerRole;
import io.osmia.settings.DataChecks;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumeWriters;
import io.osmia.settings.node.NodeSettings;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Guards the local data of this node's tasks, and keeps their marks. */
@Component(service = {DataGuard.class, NodeData.class})
public final class NodeData implements DataGuard {

    private static final Logger LOG = LoggerFactory.getLogger(NodeData.class);
    private static final String COMPOSE_PROJECT = "com.docker.compose.project";

    private final ContainerRuntime runtime;
    private final NodeEngine engine;
    private final DataChecks checks = new DataChecks();

    /** The leader's records for this node. */
    private volatile List<LocalData> records = List.of();

    @Activate
    public NodeData(@Reference WorkerRole role, @Reference NodeSettings settings, @Reference ContainerRuntime runtime) {
        this.runtime = runtime;
        engine = new NodeEngine(role.nodeId(), settings.hostname(), runtime);
    }

    @Override
    public void beforePrepare(Task task) throws ExecutorException {
        check(checkable(task));
    }

    @Override
    public void beforeStart(Task task, ContainerSpec container, Predicate<String> wanted) throws ExecutorException {
        DataClaim claim = DataClaims.of(task);
        List<String> written = VolumeWriters.written(container, claim.getStay());
        if (claim.getExclusive() && !written.isEmpty()) {
            requireNoOtherWriter(task, written, id -> wanted.test(id) && !claim.getAfterTaskIdsList().contains(id));
        }
        Task checked = checkable(task);
        check(checked).ifPresent(disk -> checks.starting(checked, disk));
    }

    /** Only an executor without an engine knows the place of its named volumes, so its tasks claim just their folders here. */
    private Task checkable(Task task) {
        DataClaim claim = DataClaims.of(task);
        return runtime.runsWithoutEngine(task) ? DataClaims.with(task, claim.toBuilder().clearCopies()
                .addAllCopies(
                        claim.getCopiesList().stream().filter(copy -> NamedVolumes.isFolder(copy.getName())).toList())
                .build()) : task;
    }

    private Optional<MachineDisk> check(Task task) throws ExecutorException {
        try {
            List<LocalData> copies = DataClaims.of(task).getCopiesList();
            Optional<MachineDisk> disk = disk(copies);
            if (disk.isPresent() && copies.stream().anyMatch(copy -> disk.get().read(copy).isMissing(copy))) {
                // A running container may have emptied it, as the consumer of a queue does.
                List<String> inUse =
                        containers(task).stream().flatMap(other -> EngineVolumes.mounted(other, true)).toList();
                checks.used(copies.stream().filter(copy -> inUse.contains(copy.getName())).toList(), disk.get());
            }
            if (disk.flatMap(found -> checks.obstacle(task, found)).orElse(null) instanceof String obstacle) {
                throw ExecutorException.temporary(obstacle);
            }
            return disk;
        } catch (IOException e) {
            throw unchecked(e);
        }
    }

    private void requireNoOtherWriter(Task task, List<String> names, Predicate<String> wanted)
            throws ExecutorException {
        try {
            for (JsonElement other : containers(task)) {
                List<String> shared = EngineVolumes.mounted(other, true).filter(names::contains).toList();
                if (!shared.isEmpty() && !isAskedFor(GoJson.member(other, "Labels"), wanted)) {
                    throw ExecutorException.temporary("it waits until container " + EngineVolumes.name(other)
                            + " has stopped, which writes " + NamedVolumes.text(shared) + "; " + VolumeWriters.REMEDY);
                }
            }
        } catch (IOException e) {
            throw unchecked(e);
        }
    }

    /** The running ones. The node of a plain process or of a vendor's executor need not have an engine. */
    private List<JsonElement> containers(Task task) throws IOException {
        Optional<EngineVolumes> volumes = runtime.runsWithoutEngine(task) ? Optional.empty() : volumes();
        return volumes.isPresent() ? volumes.get().running() : List.of();
    }

    /** A Compose project at the cluster's socket is usually the predecessor of the stack. */
    private static boolean isAskedFor(JsonElement labels, Predicate<String> wanted) {
        return wanted.test(GoJson.text(labels, EngineLabels.TASK_ID))
                || (!GoJson.text(labels, EngineLabels.CONTAINER).isEmpty()
                        && GoJson.text(labels, COMPOSE_PROJECT).isEmpty());
    }

    private static ExecutorException unchecked(IOException cause) {
        return new ExecutorException("its volumes cannot be checked with the engine: " + cause.getMessage(), true,
                cause);
    }

    @Override
    public void ended(Task task) {
        try {
            List<LocalData> copies = DataClaims.of(checkable(task)).getCopiesList();
            disk(copies).ifPresent(disk -> checks.used(copies, disk));
        } catch (IOException e) {
            LOG.debug("task {}: the marks of its volumes stay as they are: {}", task.getId(), e.toString());
        }
    }

    void told(List<LocalData> given) throws IOException {
        records = given;
        disk(given).ifPresent(disk -> checks.told(given, disk));
    }

    /** The folders that have a record and exist. */
    Stream<String> folders() {
        return records.stream().map(LocalData::getName)
                .filter(name -> NamedVolumes.isFolder(name) && Files.exists(Path.of(name)));
    }

    private Optional<MachineDisk> disk(List<LocalData> copies) throws IOException {
        if (copies.stream().map(LocalData::getName).allMatch(NamedVolumes::isFolder)) {
            return Optional.of(new MachineDisk(Map.of()));
        }
        Optional<EngineVolumes> volumes = volumes();
        return volumes.isEmpty() ? Optional.empty() : Optional.of(new MachineDisk(volumes.get().all()));
    }

    /** Empty if the executor has no engine that could be asked. */
    private Optional<EngineVolumes> volumes() throws IOException {
        try {
            return Optional.of(new EngineVolumes(engine.current().engine()));
        } catch (StatusException e) {
            if (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED) {
                return Optional.empty();
            }
            throw new IOException(e.getStatus().getDescription(), e);
        }
    }
}
