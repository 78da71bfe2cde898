package io.osmia.executor.process.internal;

import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.FileRenewal;
import io.osmia.api.executor.Health;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskExec;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskOutput;
import io.osmia.api.executor.TaskSignals;
import io.osmia.api.executor.TaskStatistics;
import io.osmia.api.executor.TaskValidator;
import io.osmia.executor.process.internal.TaskFiles.Run;
import io.osmia.executor.shared.MountedFiles;
import io.osmia.executor.shared.Pause;
import io.osmia.executor.shared.SignalNumbers;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.ConfigurationPolicy;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.osgi.service.metatype.annotations.Option;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs tasks of image {@code osmia/host} and generic tasks of kind {@code process} as plain processes of this machine. */
@Component(service = Executor.class, immediate = true, configurationPid = "io.osmia.executor.process", configurationPolicy = ConfigurationPolicy.REQUIRE)
@Designate(ocd = ProcessExecutor.Config.class)
public final class ProcessExecutor
        implements Executor, TaskOutput, TaskStatistics, TaskExec, TaskSignals, FileRenewal, TaskValidator {

    private static final Logger LOG = LoggerFactory.getLogger(ProcessExecutor.class);

    static final String KIND = "process";
    static final String IMAGE = "docker.io/osmia/host";
    private static final int HANDLE_VERSION = 1;

    /** Supported fields of the spec and limits; a task with another field set is rejected. */
    private static final Set<String> HONOURS = Set.of(
            "image",
            "labels",
            "command",
            "args",
            "env",
            "dir",
            "user",
            "stop_signal",
            "stop_grace_period",
            "healthcheck",
            "ulimits",
            "pidsLimit",
            "resources.nano_cpus",
            "resources.memory_bytes",
            "networks.host");

    /** Fields that are only supported for isolated processes. */
    private static final Set<String> HONOURS_ISOLATED = Stream.concat(
            HONOURS.stream(),
            Stream.of(
                    "hostname",
                    "groups",
                    "init",
                    "read_only",
                    "mounts",
                    "privileges",
                    "sysctls",
                    "capability_add",
                    "capability_drop",
                    "oom_score_adj",
                    "secrets",
                    "configs",
                    "networks"))
            .collect(Collectors.toUnmodifiableSet());

    /** Settings, file {@code conf/io.osmia.executor.process.cfg}. */
    @ObjectClassDefinition(name = "Process executor", description = "Run tasks as plain processes of this machine")
    @interface Config {
        @AttributeDefinition(description = "Whether services may run programs of this machine")
        boolean enabled() default false;

        @AttributeDefinition(description = "Users that a service may run as; * for all")
        String[] users() default {};

        @AttributeDefinition(description = "How processes run: plain, isolated, or auto for isolated where that is possible", options = {
            @Option(value = "plain"), @Option(value = "isolated"), @Option(value = "auto")})
        String mode() default "plain";

        @AttributeDefinition(description = "Maximum size of each log file of a task, in bytes; 0 for no limit", min = "0")
        long log_max_bytes() default 64 << 20;

        @AttributeDefinition(description = "Set by the node: what it did not understand in the file")
        String settings_fault() default "";
    }

    private final Settings settings;
    private final String version;
    private final ProcessParts host;
    private final OutputLimit limit;
    private final OutputTimes times;
    private final Execs execs;
    private final HealthChecks health;
    private volatile boolean detached;

    @Activate
    public ProcessExecutor(BundleContext context, Config config) throws IOException {
        this(
                new Settings(config.enabled(), Set.of(config.users()), Settings.mode(config.mode()),
                        config.log_max_bytes(), config.settings_fault()),
                context.getBundle().getVersion().toString(),
                Path.of(required(context, "osmia.state.dir"), "worker", KIND),
                List.of(required(context, "osmia.state.dir")));
        if (config.enabled()) {
            // The unit is checked in the background, because systemctl may be slow.
            ServiceUnit.own().ifPresent(unit -> Thread.ofVirtual()
                    .name("service-unit")
                    .start(() -> unit.objection("systemctl").ifPresent(LOG::warn)));
        }
    }

    ProcessExecutor(Settings settings, String version, Path root, List<String> hidden) throws IOException {
        this(settings, version, root, hidden, MountedFiles.SHARED);
    }

    /**
     * @param root folder of this executor
     * @param hidden folders that isolated processes cannot see
     * @param mounted secrets and configs of the tasks
     */
    ProcessExecutor(Settings settings, String version, Path root, List<String> hidden, MountedFiles mounted)
            throws IOException {
        this.settings = settings;
        this.version = version;
        TaskFiles files = new TaskFiles(root);
        files.create();
        DefaultSignals signals = new DefaultSignals();
        Supervisor supervisor = new Supervisor(files, signals);
        supervisor.install();
        @Nullable TransientUnits units = TransientUnits.ofThisProcess(root).orElse(null);
        Cgroups cgroups = Cgroups.detect(Path.of("/sys/fs/cgroup"), ServiceUnit.own(), units);
        Exits exits = new Exits(files, cgroups);
        String own = System.getProperty("user.name");
        this.limit = new OutputLimit(files, settings.logMaxBytes());
        this.times = new OutputTimes(files);
        boolean asRoot = own.equals("root");
        this.host = new ProcessParts(
                files,
                exits,
                supervisor,
                new ExitWatch(files, supervisor, exits),
                new ProcessTree(cgroups),
                cgroups,
                new HostUsers(own, asRoot, settings.users()),
                Isolation.of(files, mounted, cgroups, signals, hidden),
                new IsolationSupport(settings.mode(), asRoot, cgroups),
                new ShutdownStop(files, units),
                new OutputWatch(files, times));
        this.execs = new Execs(host);
        this.health = new HealthChecks(files, execs);
    }

    private static String required(BundleContext context, String property) {
        @Nullable String value = context.getProperty(property);
        if (value == null) {
            throw new IllegalStateException("framework property " + property + " is not set");
        }
        return value;
    }

    @Override
    public ExecutorDescription describe() {
        String trouble = trouble();
        boolean isolates = host.isolates();
        return new ExecutorDescription(
                KIND,
                version,
                trouble.isEmpty(),
                trouble,
                Set.of(IMAGE),
                Set.of(KIND),
                isolates ? HONOURS_ISOLATED : HONOURS,
                Set.of(HANDLE_VERSION),
                Map.of("osmia.process.mode", isolates ? "isolated" : "plain"),
                "",
                List.of());
    }

    private String trouble() {
        if (!settings.fault().isEmpty()) {
            return "host processes are disabled on this node until its settings are corrected: " + settings.fault();
        }
        if (!settings.enabled()) {
            return "host processes are disabled on this node; start it with --allow-host-processes";
        }
        String objection = host.support().objection();
        return settings.mode() == Settings.Mode.ISOLATED && !objection.isEmpty()
                ? "mode = isolated in conf/io.osmia.executor.process.cfg is not possible: " + objection
                : "";
    }

    @Override
    public TaskHandle handle(ExecutorTask task, String specDigest) throws ExecutorException {
        ProcessSpec spec = ProcessSpec.of(task);
        host.users().check(spec.user());
        if (host.isolates()) {
            RuncConfig.check(task, spec);
        }
        host.cgroups().check(task.resources().limits(), task.workload().pidsLimit());
        return handle(task.id(), specDigest);
    }

    /** Accepts a spec without a command: programs create such services, and add the command later. */
    @Override
    public void validate(ExecutorTask task) {
        try {
            ProcessSpec.checkOptions(task.workload());
        } catch (ExecutorException e) {
            throw new IllegalArgumentException(e.getMessage(), e);
        }
    }

    private static TaskHandle handle(String taskId, String specDigest) {
        return new TaskHandle(taskId, specDigest, KIND, HANDLE_VERSION, new byte[0]);
    }

    @Override
    public TaskController controller(ExecutorTask task, TaskHandle handle) throws ExecutorException {
        if (!good(handle)) {
            throw ProcessSpec.refused("task " + handle.taskId() + ": its handle does not belong to this executor");
        }
        return new ProcessController(host, health, task);
    }

    private static boolean good(TaskHandle handle) {
        return handle.executorKind().equals(KIND) && handle.version() == HANDLE_VERSION && handle.data().length == 0;
    }

    @Override
    public Recovery recover(TaskHandle handle) {
        String id = handle.taskId();
        if (!good(handle)) {
            return new Recovery.Unknown("its handle does not belong to this executor");
        }
        try {
            if (!host.files().present()) {
                return new Recovery.Unknown(host.files().root() + " does not exist; mount or restore it");
            }
            var exit = host.exits().of(id);
            if (exit.isPresent()) {
                return new Recovery.Exited(exit.get());
            }
            Optional<Run> run = host.files().run(id);
            if (run.isPresent()) {
                boolean sameBoot = run.get().boot().equals(ProcFs.bootId());
                if (sameBoot && host.isolation().waits(id) && !host.supervisor().isAlive(id)) {
                    return new Recovery.Starting(); // the container exists, only its command was not started yet
                }
                if (!ExitWatch.isLost(run.get()) || (sameBoot && run.get().process().alive())) {
                    // Also reported when the supervisor is gone, but the process still runs: waiting for it then
                    // returns at once and ends the process.
                    return host.files().health(id) == Health.STARTING ? new Recovery.Starting()
                            : new Recovery.Running();
                }
                return new Recovery.Exited(host.exits().of(id).orElseGet(ExitWatch::unknown));
            }
            // After a removal the supervisor may exist for another moment, but does not start anything any more.
            if (host.files().prepared(id) && host.supervisor().isAlive(id)) {
                return new Recovery.Unknown("its supervisor is just starting it");
            }
            if (host.files().run(id).isPresent()) {
                return recover(handle); // the file was written between the two checks
            }
            if (host.files().begun(id)) {
                return new Recovery.Exited(ExitWatch.unknown()); // the supervisor was killed while it wrote the file
            }
            return host.files().prepared(id) ? new Recovery.Prepared() : new Recovery.Gone();
        } catch (IOException e) {
            return new Recovery.Unknown("cannot read its files: " + e.getMessage());
        }
    }

    @Override
    public List<TaskHandle> list(String nodeId) throws ExecutorException, InterruptedException {
        try {
            List<TaskHandle> handles = new ArrayList<>();
            for (String id : host.files().taskIds()) {
                handles.add(handle(id, ""));
            }
            return handles;
        } catch (IOException e) {
            throw Failures.of("cannot list " + host.files().root(), e);
        }
    }

    @Override
    public void read(TaskHandle handle, OutputRequest request, Sink sink)
            throws ExecutorException, InterruptedException {
        String id = handle.taskId();
        try {
            if (!host.files().prepared(id)) {
                throw ExecutorException.permanent("osmia/host: task " + id + " has no output on this node");
            }
            read(id, request, sink);
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot read its output", e);
        }
    }

    private void read(String id, OutputRequest request, Sink sink)
            throws IOException, ExecutorException, InterruptedException {
        Optional<OutputPosition> from = OutputPosition.parse(id, request.after());
        OutputPosition position = from.orElseGet(OutputPosition::new);
        try (TaskLog log = host.isolation().covers(id) ? new ContainerLog(host.files().log(id), request, position)
                : new PlainLog(host.files(), times, id, request, position)) {
            boolean ended = hasEnded(id);
            if (from.isEmpty() && request.tail() >= 0) {
                log.seekTail(request.tail(), ended || !request.follow());
            }
            boolean isWhole = from.isEmpty() && request.tail() < 0 && request.since().equals(Instant.EPOCH);
            drain(id, request, log, isWhole ? TaskLog.reportingDeleted(host.files(), id, sink) : sink, ended);
        }
    }

    private void drain(String id, OutputRequest request, TaskLog log, Sink sink, boolean endedBefore)
            throws IOException, ExecutorException, InterruptedException {
        for (boolean last = endedBefore;; last = hasEnded(id)) {
            if (detached) {
                throw ExecutorException.temporary("osmia/host: task " + id + ": the executor is being replaced");
            }
            if (!log.drain(sink)) {
                return;
            }
            if (last) {
                log.flush(sink);
                return;
            }
            if (!request.follow()) {
                log.flush(line -> sink.line(new OutputLine(line.stderr(), line.data(), line.at(), "")));
                return;
            }
            Pause.sleep(Duration.ofMillis(100));
        }
    }

    private boolean hasEnded(String id) throws IOException {
        return !host.files().prepared(id) || host.files().exit(id).isPresent() || host.files().ended(id);
    }

    @Override
    public Usage usage(TaskHandle handle) throws ExecutorException, InterruptedException {
        String id = handle.taskId();
        try {
            List<ProcFs.Identity> members = host.tree().members(id, running(id).process());
            return ProcessUsage.of(members, host.cgroups().memory(id), host.cgroups().memoryLimit(id));
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot read its resource usage", e);
        }
    }

    @Override
    public void renewFiles(ExecutorTask task, Notification notification)
            throws ExecutorException, InterruptedException {
        host.isolation().mounted().renew(task, notification);
    }

    @Override
    public void signal(TaskHandle handle, String signal) throws ExecutorException, InterruptedException {
        String id = handle.taskId();
        OptionalInt number = SignalNumbers.of(signal);
        if (number.isEmpty()) {
            throw ProcessSpec
                    .refused("signal '" + signal + "' is unknown; use a name such as SIGHUP or a number up to 64");
        }
        try {
            Signals.send(running(id).process(), number.getAsInt());
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot be sent a signal", e);
        }
    }

    @Override
    public Session exec(TaskHandle handle, ExecRequest request) throws ExecutorException, InterruptedException {
        String id = handle.taskId();
        try {
            return execs.exec(id, running(id), request);
        } catch (IOException e) {
            throw Failures.of("task " + id + ": cannot run a program in it", e);
        }
    }

    private Run running(String id) throws IOException, ExecutorException {
        Optional<Run> run = host.files().run(id);
        if (run.isEmpty() || host.files().exit(id).isPresent()
                || !run.get().boot().equals(ProcFs.bootId())
                || !run.get().process().alive()) {
            throw ProcessSpec.refused("task " + id + " does not run");
        }
        return run.get();
    }

    @Override
    @Deactivate
    public void detach() {
        detached = true;
        host.watch().close();
        host.outputWatch().close();
        limit.close();
        execs.close();
        host.cgroups().close();
    }
}
