package io.osmia.executor.podman.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.api.executor.EngineLogs;
import io.osmia.api.executor.EngineSocket;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.FileRenewal;
import io.osmia.api.executor.OtherContainers;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExec;
import io.osmia.api.executor.TaskFreezer;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput;
import io.osmia.api.executor.TaskSignals;
import io.osmia.api.executor.TaskStatistics;
import io.osmia.executor.shared.ContainerFields;
import io.osmia.executor.shared.ContainerLabels;
import io.osmia.executor.shared.MountedFiles;
import io.osmia.executor.shared.SignalNumbers;
import io.osmia.executor.shared.engine.ContainerEvents;
import io.osmia.executor.shared.engine.ContainerHandles;
import io.osmia.executor.shared.engine.EngineWatch;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Runs tasks as containers of the Podman on this machine. */
@Component(service = Executor.class, immediate = true, configurationPid = "io.osmia.executor.podman", configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = PodmanExecutor.Config.class)
public final class PodmanExecutor
        implements Executor, TaskOutput, TaskStatistics, TaskSignals, TaskFreezer, FileRenewal, TaskExec,
        OtherContainers,
        EngineSocket, EngineLogs {

    static final String KIND = "podman";
    private static final ContainerHandles HANDLES = new ContainerHandles(KIND, ContainerRequest::isName);

    private static final String OFF =
            "Podman is disabled on this node; see 'enabled' in 'osmia plugin settings --node NODE podman'";

    private static final Duration FIRST_WORD = Duration.ofMillis(900);
    private static final Duration STARTS_BOUND = Duration.ofMillis(300);
    private static final Duration USAGE_BOUND = Duration.ofMillis(4500);
    private static final Set<String> NETWORKS = Set.of("", "bridge", "host", "none", "pasta", "slirp4netns");

    /** Settings, file {@code conf/io.osmia.executor.podman.cfg}. */
    @ObjectClassDefinition(name = "Podman executor", description = "Run tasks as Podman containers")
    @interface Config {
        @AttributeDefinition(description = "Whether this node runs containers of Podman")
        boolean enabled() default true;

        @AttributeDefinition(description = "Unix socket of Podman's API")
        String socket() default PodmanSocket.OF_ROOT;

        @AttributeDefinition(description = "Network of containers: bridge, host, none, pasta or slirp4netns; empty for Podman's choice")
        String network() default "";

        @AttributeDefinition(description = "Devices and privileges of this machine that containers may use, separated by commas")
        String allow() default "";
    }

    private final boolean enabled;
    private final String version;
    private final Path socket;
    private final Set<String> honoured;
    private final PodmanParts host;

    @Activate
    public PodmanExecutor(BundleContext context, Config config) {
        this(
                config.enabled(),
                PodmanSocket.of(config.socket()),
                config.network(),
                context.getBundle().getVersion().toString(), MountedFiles.SHARED, config.allow());
    }

    PodmanExecutor(Path socket, String network, String version) {
        this(true, socket, network, version);
    }

    PodmanExecutor(boolean enabled, Path socket, String network, String version) {
        this(enabled, socket, network, version, MountedFiles.SHARED);
    }

    PodmanExecutor(boolean enabled, Path socket, String network, String version, MountedFiles files) {
        this(enabled, socket, network, version, files, "");
    }

    /**
     * @param enabled whether it accepts new tasks; existing workloads are managed in any case
     * @param files secrets and configs of the tasks
     * @param allow the access to the machine that tasks may get
     */
    private PodmanExecutor(boolean enabled, Path socket, String network, String version, MountedFiles files,
            String allow) {
        this.honoured = ContainerFields.withCdi(ContainerFields.honoured(allow));
        if (!NETWORKS.contains(network)) {
            throw new IllegalArgumentException(
                    "network '" + network + "' is not one of "
                            + String.join(", ", NETWORKS.stream().filter(one -> !one.isEmpty()).sorted().toList()));
        }
        this.enabled = enabled;
        this.version = version;
        this.socket = socket;
        PodmanApi api = new PodmanApi(socket);
        ContainerEvents containerEvents = new ContainerEvents();
        Containers containers = new Containers(api, containerEvents);
        this.host = new PodmanParts(
                api,
                new PodmanWatch(api, containers, containerEvents),
                containerEvents,
                containers,
                new Images(api),
                new HealthChecks(api),
                network,
                files);
        host.watch().awaitFirst(FIRST_WORD); // so that a running engine is available from the beginning
    }

    @Override
    public ExecutorDescription describe() {
        EngineWatch.State engine = host.watch().state();
        return new ExecutorDescription(
                KIND,
                version,
                enabled && engine.available(),
                enabled ? engine.why() : OFF,
                Set.of("*"),
                Set.of(),
                honoured,
                Set.of(ContainerHandles.VERSION),
                Map.of(),
                host.watch().version(),
                host.watch().plugins());
    }

    @Override
    public TaskHandle handle(ExecutorTask task, String specDigest) throws ExecutorException {
        ContainerRequest.check(task);
        return HANDLES.of(task.id(), specDigest, task.name());
    }

    @Override
    public TaskController controller(ExecutorTask task, TaskHandle handle) throws ExecutorException {
        return new PodmanController(host, task, HANDLES.container(handle), handle.specDigest());
    }

    @Override
    public Recovery recover(TaskHandle handle) {
        try {
            String name = HANDLES.container(handle);
            var found = host.containers().inspect(name).filter(any -> any.taskId().equals(handle.taskId()));
            if (found.isEmpty()) {
                return new Recovery.Gone();
            }
            ContainerState state = found.get();
            return switch (state.phase()) {
                case PREPARED -> new Recovery.Prepared();
                case RUNNING, PAUSED -> state.healthy() || state.unhealthy()
                        ? new Recovery.Running()
                        : new Recovery.Starting();
                case ENDED, LOST -> new Recovery.Exited(host.health().exit(name, state));
            };
        } catch (ExecutorException e) {
            return new Recovery.Unknown(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Recovery.Unknown("podman: interrupted");
        }
    }

    @Override
    public List<TaskHandle> list(String nodeId) throws ExecutorException, InterruptedException {
        List<TaskHandle> handles = new ArrayList<>();
        for (JsonObject container : host.containers().labelled(ContainerLabels.NODE_ID, nodeId)) {
            JsonObject labels = Json.object(container, "Labels");
            List<String> names = Json.texts(container, "Names");
            // Other tools may use Docker's labels, but only this executor sets the digest.
            if (labels.has(Labels.SPEC_DIGEST) && !names.isEmpty()) {
                handles.add(HANDLES.of(
                        Json.text(labels, ContainerLabels.TASK_ID), Json.text(labels, Labels.SPEC_DIGEST),
                        names.getFirst()));
            }
        }
        return handles;
    }

    @Override
    public void read(TaskHandle handle, OutputRequest request, Sink sink)
            throws ExecutorException, InterruptedException {
        new LogReader(host, HANDLES.container(handle), handle.taskId(), request, sink).read();
    }

    @Override
    public Usage usage(TaskHandle handle) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        ContainerState state = running(handle, name);
        long limit = state.memoryLimit();
        Answer answer = host.api().get(
                PodmanApi.at("containers", "stats")
                        .addQueryParameter("containers", name)
                        .addQueryParameter("stream", "false"),
                USAGE_BOUND);
        JsonArray all = Json.array(answer.object(), "Stats");
        if (!answer.ok() || all.isEmpty()) {
            throw ExecutorException.temporary(
                    "podman: container " + name + ": no statistics: " + answer.complaint());
        }
        JsonElement stats = all.get(0);
        JsonObject now = stats.isJsonObject() ? stats.getAsJsonObject() : new JsonObject();
        return new Usage(
                Instant.now(),
                OptionalLong.of(Json.number(now, "CPUNano")),
                OptionalLong.of(CgroupMemory.withoutCache(state).orElse(Json.number(now, "MemUsage"))),
                limit > 0 ? OptionalLong.of(limit) : OptionalLong.empty(),
                OptionalLong.of(Json.number(now, "PIDs")),
                OptionalLong.of(Json.number(now, "BlockInput")),
                OptionalLong.of(Json.number(now, "BlockOutput")));
    }

    private ContainerState running(TaskHandle handle, String name) throws ExecutorException, InterruptedException {
        return host.containers()
                .inspect(name)
                .filter(state -> state.taskId().equals(handle.taskId()) && state.runs())
                .orElseThrow(() -> notRunning(name));
    }

    private static ExecutorException notRunning(String name) {
        return Refusals.never("container " + name + " does not run");
    }

    @Override
    public void renewFiles(ExecutorTask task, Notification notification)
            throws ExecutorException, InterruptedException {
        host.files().renew(task, notification);
    }

    @Override
    public void signal(TaskHandle handle, String signal) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        OptionalInt number = SignalNumbers.of(signal);
        if (number.isEmpty()) {
            throw Refusals.never("there is no signal '" + signal + "'");
        }
        running(handle, name);
        if (!host.containers().signal(name, number.getAsInt())) {
            throw notRunning(name);
        }
    }

    @Override
    public void freeze(TaskHandle handle) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        ContainerState state = running(handle, name);
        if (state.phase() != ContainerState.Phase.PAUSED) {
            host.health().betweenChecks(name, state, () -> host.containers().pause(name));
        }
    }

    @Override
    public void thaw(TaskHandle handle) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        boolean paused = host.containers().inspect(name)
                .filter(state -> state.taskId().equals(handle.taskId()) && state.phase() == ContainerState.Phase.PAUSED)
                .isPresent();
        if (paused && !host.containers().unpause(name)) {
            throw ExecutorException.temporary("podman: container " + name + " is still paused");
        }
    }

    @Override
    public Map<String, String> logBound(String driver, String image) {
        return LogSettings.boundAsOptions();
    }

    @Override
    public Optional<Path> engineSocket() {
        return Optional.of(socket);
    }

    @Override
    public Optional<Running> running(String name) throws ExecutorException, InterruptedException {
        return host.containers().running(name);
    }

    @Override
    public Session exec(TaskHandle handle, ExecRequest request) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        if (request.command().isEmpty()) {
            throw Refusals.never("container " + name + ": no program to run");
        }
        running(handle, name);
        return PodmanExec.start(host.api().socket(), name, request);
    }

    @Override
    @Deactivate
    public void detach() {
        try {
            host.containers().awaitStarts(STARTS_BOUND);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        host.watch().close();
    }
}
