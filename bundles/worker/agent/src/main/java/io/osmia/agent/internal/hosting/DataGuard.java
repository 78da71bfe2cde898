package io.osmia.agent.internal.hosting;

import com.google.gson.JsonElement;
import io.osmia.agent.EngineMounts;
import io.osmia.agent.MachineDisk;
import io.osmia.api.executor.EngineSocket;
import io.osmia.api.executor.ExecutorException;
import io.osmia.model.DataClaims;
import io.osmia.model.Ownership;
import io.osmia.settings.DataChecks;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumeWriters;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.DataClaim;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's own checks of a task's local data, since the store can be older than the machine (rule 4.9.7). They ask the engine of
 * the task's own executor, and throw a temporary exception with the reason why the task waits. Thread-safe.
 */
public final class DataGuard {

    private static final Logger LOG = LoggerFactory.getLogger(DataGuard.class);
    private static final String COMPOSE_PROJECT = "com.docker.compose.project";
    private static final String COMPOSE_FOLDER = COMPOSE_PROJECT + ".working_dir";

    private final DataChecks checks = new DataChecks();
    private final AnonymousVolumes anonymous = new AnonymousVolumes();
    private volatile Consumer<LocalData> engineInUse = _ -> {};
    private volatile Runnable afterStart = () -> {};

    /** @param listener gets the recorded copies in the engine that the node uses */
    void onEngineInUse(Consumer<LocalData> listener) {
        engineInUse = listener;
    }

    void afterEachStart(Runnable listener) {
        afterStart = listener;
    }

    /** Called when a workload has started. Its engine may have made volumes for it. */
    public void started() {
        afterStart.run();
    }

    /** Called before the container is created, which would create a missing volume. */
    public void beforePrepare(Task task, InstalledExecutor executor) throws ExecutorException {
        try {
            check(checkable(task, executor), executor);
        } catch (IOException e) {
            throw unchecked(e);
        }
    }

    /**
     * @param container with its templates expanded
     * @param wanted whether this node is to run the task with this id
     */
    public void beforeStart(Task task, InstalledExecutor executor, ContainerSpec container, Predicate<String> wanted)
            throws ExecutorException {
        DataClaim claim = DataClaims.of(task);
        List<String> written = VolumeWriters.written(container, claim.getStay()).stream()
                .filter(name -> !claim.getScratchList().contains(name)).toList();
        try {
            if (claim.getExclusive() && !written.isEmpty()) {
                requireNoOtherWriter(task, executor, written,
                        id -> wanted.test(id) && !claim.getAfterTaskIdsList().contains(id));
            }
            Task checked = checkable(task, executor);
            checks.starting(checked, check(checked, executor));
        } catch (IOException e) {
            throw unchecked(e);
        }
    }

    /** Called before each start, also of a task without mounts. */
    public void adoptAnonymousVolumes(Task task, InstalledExecutor executor) throws ExecutorException {
        try {
            if (engine(executor).orElse(null) instanceof EngineMounts engine) {
                anonymous.passOn(task, engine);
            }
        } catch (IOException e) {
            throw unchecked(e);
        }
    }

    /** Called when the workload has ended, before that is reported. Returns whether its volumes may have files. */
    public boolean ended(Task task, InstalledExecutor executor) {
        try {
            List<LocalData> copies = DataClaims.of(checkable(task, executor)).getCopiesList();
            return checks.used(copies, disk(copies, executor));
        } catch (IOException e) {
            LOG.debug("task {}: the marks of its volumes stay as they are: {}", task.getId(), e.toString());
            return true;
        }
    }

    /** Takes over the leader's records. */
    void told(List<LocalData> records, InstalledExecutor executor) throws IOException {
        List<LocalData> own = records.stream().filter(copy -> isIn(executor, copy)).toList();
        checks.told(own, disk(own, executor));
        own.stream().filter(copy -> !copy.getEngine().isEmpty()).forEach(engineInUse);
    }

    /** Only an executor without an engine knows the place of its named volumes, so its tasks claim just their folders here. */
    private static Task checkable(Task task, InstalledExecutor executor) {
        DataClaim claim = DataClaims.of(task);
        if (claim.getCopiesCount() == 0 || engine(executor).isPresent()) {
            return task;
        }
        List<LocalData> folders =
                claim.getCopiesList().stream().filter(copy -> NamedVolumes.isFolder(copy.getName())).toList();
        return DataClaims.with(task, claim.toBuilder().clearCopies().addAllCopies(folders).build());
    }

    private MachineDisk check(Task task, InstalledExecutor executor) throws ExecutorException, IOException {
        List<LocalData> copies = DataClaims.of(task).getCopiesList();
        for (LocalData copy : copies) {
            if (!isIn(executor, copy)) {
                // The task is bound to this executor. The scheduler lets its successor wait, and says what to do.
                throw ExecutorException.permanent("its volume " + copy.getName() + " is in " + copy.getEngine()
                        + ", and the node has changed to another engine");
            }
        }
        MachineDisk disk = disk(copies, executor);
        if (copies.stream().anyMatch(copy -> disk.read(copy).isMissing(copy))) {
            // A running container may have emptied it, as the consumer of a queue does.
            List<String> inUse =
                    containers(executor).stream().flatMap(other -> EngineMounts.mounted(other, true)).toList();
            checks.used(copies.stream().filter(copy -> inUse.contains(copy.getName())).toList(), disk);
        }
        if (checks.obstacle(task, disk).orElse(null) instanceof String obstacle) {
            throw ExecutorException.temporary(obstacle);
        }
        return disk;
    }

    private static boolean isIn(InstalledExecutor executor, LocalData copy) {
        return copy.getEngine().isEmpty()
                || executor.describe().filter(own -> !own.kind().equals(copy.getEngine())).isEmpty();
    }

    private static void requireNoOtherWriter(Task task, InstalledExecutor executor, List<String> names,
            Predicate<String> wanted) throws ExecutorException, IOException {
        for (JsonElement other : containers(executor)) {
            JsonElement labels = GoJson.member(other, "Labels");
            List<String> allowed = isOfAnotherProject(labels, task) ? DataClaims.of(task).getSharedList() : List.of();
            List<String> contested = EngineMounts.mounted(other, true)
                    .filter(name -> names.contains(name) && !allowed.contains(name)).toList();
            if (!contested.isEmpty() && !isAskedFor(labels, wanted)) {
                throw new OtherWriterException("the task waits until container " + EngineMounts.name(other)
                        + " has stopped, which writes " + NamedVolumes.text(contested) + "; " + VolumeWriters.REMEDY);
            }
        }
    }

    /** An image that Compose has built passes the name of its project on to any container, but not the folder. */
    private static boolean isOfAnotherProject(JsonElement labels, Task task) {
        String folder = GoJson.text(labels, COMPOSE_FOLDER);
        return GoJson.text(labels, EngineLabels.TASK_ID).isEmpty()
                && !folder.isEmpty() && !folder.equals(DataClaims.of(task).getProjectFolder())
                && !GoJson.text(labels, COMPOSE_PROJECT)
                        .equalsIgnoreCase(Ownership.stack(task.getServiceAnnotations()));
    }

    /** A Compose project at the cluster's socket is usually the predecessor of the stack. */
    private static boolean isAskedFor(JsonElement labels, Predicate<String> wanted) {
        return wanted.test(GoJson.text(labels, EngineLabels.TASK_ID))
                || (!GoJson.text(labels, EngineLabels.CONTAINER).isEmpty()
                        && GoJson.text(labels, COMPOSE_PROJECT).isEmpty());
    }

    private static List<JsonElement> containers(InstalledExecutor executor) throws IOException {
        return engine(executor).orElse(null) instanceof EngineMounts engine ? engine.running() : List.of();
    }

    private static MachineDisk disk(List<LocalData> copies, InstalledExecutor executor) throws IOException {
        boolean volumes = !copies.stream().map(LocalData::getName).allMatch(NamedVolumes::isFolder);
        return volumes && engine(executor).orElse(null) instanceof EngineMounts engine ? engine.disk()
                : new MachineDisk(Map.of());
    }

    private static Optional<EngineMounts> engine(InstalledExecutor executor) {
        return executor.executor() instanceof EngineSocket engine ? engine.engineSocket().map(EngineMounts::new)
                : Optional.empty();
    }

    private static ExecutorException unchecked(IOException cause) {
        return new ExecutorException("its volumes cannot be checked with the engine: " + cause.getMessage(), true,
                cause);
    }
}
