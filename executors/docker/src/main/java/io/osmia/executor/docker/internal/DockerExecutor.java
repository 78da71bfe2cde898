package io.osmia.executor.docker.internal;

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
import io.osmia.executor.docker.internal.Settings.PullPolicy;
import io.osmia.executor.shared.ContainerFields;
import io.osmia.executor.shared.MountedFiles;
import io.osmia.executor.shared.engine.ContainerEvents;
import io.osmia.executor.shared.engine.ContainerHandles;
import io.osmia.executor.shared.engine.EngineWatch;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Runs tasks as containers of a Docker Engine, which may be away and come back. */
@Component(service = Executor.class, immediate = true, configurationPid = "io.osmia.executor.docker")
@Designate(ocd = DockerExecutor.Config.class)
public final class DockerExecutor
        implements Executor, TaskOutput, TaskStatistics, TaskExec, TaskSignals, TaskFreezer, FileRenewal,
        OtherContainers,
        EngineSocket, EngineLogs {

    static final String KIND = "docker";
    private static final ContainerHandles HANDLES = new ContainerHandles(KIND, ContainerRequest::isName);

    /** How long a call waits for the first connection to the engine, and how long the constructor does. */
    private static final Duration FIRST = Duration.ofSeconds(2);

    private static final Duration BEGIN = Duration.ofMillis(500);

    private static final Duration STATISTICS = Duration.ofSeconds(5);

    /** Settings, file {@code conf/io.osmia.executor.docker.cfg}. */
    @ObjectClassDefinition(name = "Docker executor", description = "Run tasks as Docker containers")
    @interface Config {
        @AttributeDefinition(description = "Whether this node runs containers of a Docker Engine")
        boolean enabled() default true;

        @AttributeDefinition(description = "Where the engine is: unix:///path or tcp://host:port")
        String host() default "unix:///var/run/docker.sock";

        @AttributeDefinition(description = "Folder with ca.pem, cert.pem and key.pem for TLS; empty for none")
        String cert_path() default "";

        @AttributeDefinition(description = "Seconds that the engine may take to answer", min = "1", max = "600")
        int call_timeout() default 10;

        @AttributeDefinition(description = "Seconds that the engine may take to create, start or remove a container", min = "1", max = "3600")
        int work_timeout() default 120;

        @AttributeDefinition(description = "Seconds without progress after which a pull is aborted", min = "1", max = "86400")
        int pull_timeout() default 300;

        @AttributeDefinition(description = "When images are pulled: always, missing or never")
        String pull() default "always";

        @AttributeDefinition(description = "How many containers are created or started at once", min = "1", max = "1000")
        int parallel() default 16;

        @AttributeDefinition(description = "Devices and privileges of this machine that containers may use, separated by commas")
        String allow() default "";
    }

    private final Settings settings;
    private final String version;
    private final Set<String> honoured;
    private final DockerParts host;
    private final ContainerLogs logs;

    @Activate
    public DockerExecutor(BundleContext context, Config config) {
        this(settings(config), context.getBundle().getVersion().toString(), MountedFiles.SHARED, config.allow());
    }

    DockerExecutor(Settings settings, String version) {
        this(settings, version, MountedFiles.SHARED);
    }

    DockerExecutor(Settings settings, String version, MountedFiles files) {
        this(settings, version, files, "");
    }

    /**
     * @param files secrets and configs of the tasks
     * @param allow the access to the machine that tasks may get
     */
    private DockerExecutor(Settings settings, String version, MountedFiles files, String allow) {
        this.honoured = ContainerFields.honoured(allow);
        this.settings = settings;
        this.version = version;
        Engine engine = new Engine(settings);
        ContainerEvents containerEvents = new ContainerEvents();
        ContainerTracker tracker = new ContainerTracker();
        DockerWatch watch = new DockerWatch(engine, containerEvents, tracker, Duration.ofSeconds(1),
                Duration.ofSeconds(5));
        this.host = new DockerParts(engine, new Containers(engine), new Images(engine), watch, containerEvents,
                tracker, files);
        this.logs = new ContainerLogs(host);
        host.watch().awaitFirst(BEGIN); // so that a running engine is available from the beginning
    }

    private static Settings settings(Config config) {
        return new Settings(
                config.enabled(),
                URI.create(config.host()),
                config.cert_path().isEmpty() ? Optional.empty() : Optional.of(Path.of(config.cert_path())),
                Duration.ofSeconds(config.call_timeout()),
                Duration.ofSeconds(config.work_timeout()),
                Duration.ofSeconds(config.pull_timeout()),
                PullPolicy.named(config.pull()),
                config.parallel());
    }

    @Override
    public ExecutorDescription describe() {
        EngineWatch.State state = host.watch().state();
        String off =
                "containers are disabled on this node; see 'enabled' in 'osmia plugin settings --node NODE docker'";
        return new ExecutorDescription(
                KIND,
                version,
                settings.enabled() && state.available(),
                settings.enabled() ? state.why() : off,
                Set.of("*"),
                Set.of(),
                host.watch().facts().cdi() ? ContainerFields.withCdi(honoured) : honoured,
                Set.of(ContainerHandles.VERSION),
                labels(),
                host.watch().facts().version(),
                host.watch().plugins());
    }

    private Map<String, String> labels() {
        Map<String, String> labels = new HashMap<>(host.watch().facts().labels());
        if (host.engine().isLinkToPodman()) {
            // Only Podman's own executor can connect networks there. The node prefers it, unless this one is selected.
            labels.put("osmia.yields-to", "podman");
        }
        return labels;
    }

    @Override
    public TaskHandle handle(ExecutorTask task, String specDigest) throws ExecutorException {
        ContainerRequest request = ContainerRequest.of(task, specDigest);
        return HANDLES.of(task.id(), specDigest, request.name());
    }

    @Override
    public TaskController controller(ExecutorTask task, TaskHandle handle) throws ExecutorException {
        return new DockerController(host, task, HANDLES.container(handle), handle.specDigest());
    }

    @Override
    public Recovery recover(TaskHandle handle) {
        try {
            String name = HANDLES.container(handle);
            host.watch().awaitFirst(FIRST);
            Optional<Container> own = host.inspect(name).filter(found -> found.isOf(handle.taskId()));
            return own.filter(Container::ended).isPresent()
                    ? new Recovery.Exited(host.containers().exit(own.get(), false))
                    : own.map(Container::recovery).orElseGet(Recovery.Gone::new);
        } catch (ExecutorException e) {
            return new Recovery.Unknown(String.valueOf(e.getMessage()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new Recovery.Unknown("interrupted");
        }
    }

    @Override
    public List<TaskHandle> list(String nodeId) throws ExecutorException, InterruptedException {
        host.watch().awaitFirst(FIRST);
        try {
            return host.containers().list(nodeId).stream()
                    .map(found -> HANDLES.of(found.taskId(), found.specDigest(), found.name()))
                    .toList();
        } catch (EngineException e) {
            throw new ExecutorException("docker: cannot list containers: " + e.getMessage(), true, e);
        }
    }

    @Override
    public void read(TaskHandle handle, OutputRequest request, Sink sink)
            throws ExecutorException, InterruptedException {
        logs.read(HANDLES.container(handle), handle.taskId(), request, sink);
    }

    @Override
    public Usage usage(TaskHandle handle) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        try {
            Container container = running(handle, name);
            return Statistics.usage(host.containers().statistics(name, STATISTICS), container.memoryLimit());
        } catch (EngineException e) {
            throw e.ofTask(handle.taskId(), "report the resource usage of container " + name);
        }
    }

    @Override
    public Session exec(TaskHandle handle, ExecRequest request) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        try {
            return DockerExec.start(settings, running(handle, name), request);
        } catch (EngineException e) {
            throw e.ofTask(handle.taskId(), "run a program in container " + name);
        }
    }

    @Override
    public void renewFiles(ExecutorTask task, Notification notification)
            throws ExecutorException, InterruptedException {
        host.files().renew(host.watch().facts().files().withOwners(task), notification);
    }

    @Override
    public void signal(TaskHandle handle, String signal) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        try {
            Container container = running(handle, name);
            host.containers().signal(container.name(), signal);
        } catch (EngineException e) {
            throw e.ofTask(handle.taskId(), "signal container " + name);
        }
    }

    @Override
    public void freeze(TaskHandle handle) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        try {
            if (!running(handle, name).paused()) {
                host.containers().pause(name);
            }
        } catch (EngineException e) {
            throw e.ofTask(handle.taskId(), "pause container " + name);
        }
    }

    @Override
    public void thaw(TaskHandle handle) throws ExecutorException, InterruptedException {
        String name = HANDLES.container(handle);
        try {
            if (host.containers().inspect(name).filter(found -> found.isOf(handle.taskId()) && found.paused())
                    .isPresent()) {
                host.containers().unpause(name);
            }
        } catch (EngineException e) {
            throw e.ofTask(handle.taskId(), "unpause container " + name);
        }
    }

    @Override
    public Map<String, String> logBound(String driver, String image) throws ExecutorException, InterruptedException {
        return host.watch().logBound().options(host.containers(), driver, image);
    }

    @Override
    public Optional<Path> engineSocket() {
        return settings.unix() ? Optional.of(Path.of(settings.host().getPath())) : Optional.empty();
    }

    @Override
    public Optional<Running> running(String name) throws ExecutorException, InterruptedException {
        if (!settings.unix()) {
            throw ExecutorException
                    .permanent("docker: container " + name + ": its process may be on another machine, since"
                            + " the engine is at " + settings.host());
        }
        try {
            return host.containers().running(name);
        } catch (EngineException e) {
            throw new ExecutorException("docker: cannot look for container " + name + ": " + e.getMessage(), true, e);
        }
    }

    private Container running(TaskHandle handle, String name) throws ExecutorException, InterruptedException {
        return host.containers()
                .inspect(name)
                .filter(found -> found.isOf(handle.taskId()) && found.running())
                .orElseThrow(() -> ExecutorException.permanent(
                        "docker: task " + handle.taskId() + ": container " + name + " does not run"));
    }

    @Override
    @Deactivate
    public void detach() {
        host.watch().close();
    }
}
