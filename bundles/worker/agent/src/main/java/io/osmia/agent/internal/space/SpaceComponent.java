package io.osmia.agent.internal.space;

import io.grpc.Channel;
import io.grpc.StatusRuntimeException;
import io.osmia.agent.ContainerRuntime;
import io.osmia.agent.SessionCall;
import io.osmia.agent.internal.AgentComponent;
import io.osmia.agent.internal.UsageComponent;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.hosting.TaskLeftovers;
import io.osmia.agent.internal.pressure.MemoryEviction;
import io.osmia.agent.internal.pressure.PressureWatch;
import io.osmia.agent.internal.session.Agent;
import io.osmia.agent.internal.session.MachineMemory;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.TaskHandle;
import io.osmia.model.ImageReference;
import io.osmia.model.NodeCondition;
import io.osmia.roles.Clock;
import io.osmia.roles.loops.Ticker;
import io.osmia.settings.node.NodeSettings;
import io.osmia.transport.StandingCall;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.MachineQuery;
import io.osmia.wire.osmia.MachineReport;
import io.osmia.wire.osmia.MachinesGrpc;
import io.osmia.wire.osmia.NodeSpace;
import io.osmia.wire.osmia.PulledImages;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the space of this node, and answers the leader's queries about it. */
@Component(service = {}, immediate = true, configurationPid = "io.osmia.space")
@Designate(ocd = SpaceComponent.Config.class)
public final class SpaceComponent implements TaskLeftovers {

    private static final Logger LOG = LoggerFactory.getLogger(SpaceComponent.class);

    private static final Duration PERIOD = Duration.ofSeconds(3);
    private static final Pauses PAUSES = Pauses.doubling(Duration.ofSeconds(1), Duration.ofMinutes(1));

    /** Settings, file {@code conf/io.osmia.space.cfg}. */
    @ObjectClassDefinition(name = "Space", description = "The disks and the memory of this node")
    @interface Config {
        @AttributeDefinition(description = "Disk usage of the engine above which unused images are removed; 100 for never", min = "0", max = "100")
        int prune_percent() default 80;

        @AttributeDefinition(description = "Share of a disk that must be free for new tasks", min = "0", max = "100")
        int disk_reserve_percent() default 5;

        @AttributeDefinition(description = "Upper limit of the disk space that must be free", min = "0")
        long disk_reserve_bytes() default 1L << 30;

        @AttributeDefinition(description = "Share of the memory that should be available", min = "0", max = "100")
        int memory_reserve_percent() default 5;

        @AttributeDefinition(description = "Upper limit of the memory that should be available", min = "0")
        long memory_reserve_bytes() default 256L << 20;

        @AttributeDefinition(description = "Available memory below which a task that exceeds its reservation is killed; -1 for only while tasks stall, 0 for never", min = "-1")
        long memory_evict_bytes() default -1;

        @AttributeDefinition(description = "Seconds between measurements of CPU, memory and I/O pressure; 0 for none", min = "0")
        int pressure_seconds() default 15;

        @AttributeDefinition(description = "Minutes for which the logs of a task are kept after scaling down", min = "0")
        int output_minutes() default 24 * 60;
    }

    private interface Chore {
        void run() throws IOException;
    }

    private final Agent agent;
    private final TaskHost host;
    private final Clock clock;
    private final SpaceMeter meter;
    private final DiskProbe probe;
    private final DiskGrowth growth;
    private final PressureWatch pressure;
    private final MemoryEviction eviction;
    private final long evictBytes;
    private final ImageLedger ledger;
    private final SharedWatches pulls;
    private final ImagePruner pruner;
    private final ImageCleaning cleaning;
    private final KeptOutput output;
    private final SessionCall call;
    private final List<Ticker> chores;
    private volatile @Nullable MachineStream leader;

    /** The conditions that were announced last; only the thread "space" uses them. */
    private Map<String, String> reported = Map.of();

    @Activate
    public SpaceComponent(Config config, @Reference AgentComponent agent, @Reference TaskHost host,
            @Reference ContainerRuntime runtime, @Reference NodeSettings settings, @Reference Clock clock,
            @Reference UsageComponent usage) {
        this.agent = agent.agent();
        this.host = host;
        this.clock = clock;
        meter = new SpaceMeter(settings.stateDir(),
                new SpaceMeter.Reserve(config.disk_reserve_percent(), config.disk_reserve_bytes()),
                new SpaceMeter.Reserve(config.memory_reserve_percent(), config.memory_reserve_bytes()));
        probe = new DiskProbe(settings.stateDir(), agent.journal()::catchUp);
        pressure = new PressureWatch(usage::samples);
        evictBytes = config.memory_evict_bytes();
        eviction = new MemoryEviction(evictBytes, Path.of("/"),
                this.agent.worker()::evictable, this.agent.worker()::evict);
        ledger = new ImageLedger(settings.stateDir().resolve("worker/images"), clock);
        pulls = new SharedWatches(ledger::watchPull);
        pruner = new ImagePruner(ledger, this.agent.worker()::tasks, clock);
        cleaning = new ImageCleaning(ledger, pruner, meter, runtime, config.prune_percent());
        growth = new DiskGrowth(meter, cleaning::engine);
        output = new KeptOutput(settings.stateDir().resolve("worker/output"),
                Duration.ofMinutes(config.output_minutes()), host.executors());
        call = new SessionCall(manager -> StandingCall.begin("machine-calls", PAUSES, () -> connect(manager)));
        host.use(this);
        this.agent.addLinkListener(call);
        // Separate threads, so that an engine that hangs does not hide a full disk.
        chores = new ArrayList<>(List.of(repeat("space", PERIOD, this::announceChanges),
                repeat("images", PERIOD, () -> cleaning.look(leader)),
                repeat("disk-growth", PERIOD, growth::look),
                repeat("kept-output", Duration.ofMinutes(1), () -> output.expire(clock.now()))));
        if (config.pressure_seconds() > 0) {
            chores.add(new Ticker("pressure", Duration.ofSeconds(config.pressure_seconds()), pressure::look));
        }
        if (evictBytes != 0 && MachineMemory.total() > 0) {
            chores.add(new Ticker("eviction", MemoryEviction.PERIOD, eviction::look));
        }
    }

    /** An I/O error is due to the engine or the disk, which have problems of their own. */
    private static Ticker repeat(String name, Duration period, Chore chore) {
        return new Ticker(name, period, () -> {
            try {
                chore.run();
            } catch (IOException | StatusRuntimeException e) {
                LOG.debug("{}: failed, and is repeated", name, e);
            }
        });
    }

    private MachineStream connect(Channel manager) {
        MachineStream stream = new MachineStream(manager, this::answer);
        MachinesGrpc.newStub(manager).report(stream);
        leader = stream;
        return stream;
    }

    private NodeSpace.Builder measure() {
        NodeSpace.Builder space = meter.measure();
        probe.stall().ifPresent(text -> space.putConditions(NodeCondition.DISK_STALLED.label(), text));
        probe.failure().ifPresent(text -> space.putConditions(NodeCondition.DISK_UNWRITABLE.label(), text));
        if (space.getConditionsMap().get(NodeCondition.DISK_FULL.label()) instanceof String text) {
            space.putConditions(NodeCondition.DISK_FULL.label(), text + growth.text());
        }
        eviction.condition().or(pressure::condition)
                .ifPresent(text -> space.putConditions(NodeCondition.PRESSURE.label(), text));
        return space;
    }

    private void announceChanges() {
        Map<String, String> conditions = measure().getConditionsMap();
        if (leader instanceof MachineStream stream && !conditions.equals(reported)) {
            reported = conditions;
            stream.announceChange();
        }
    }

    private MachineReport.Builder answer(MachineStream from, MachineQuery query) {
        MachineReport.Builder report = MachineReport.newBuilder();
        try {
            return switch (query.getRequestCase()) {
                case PRUNE -> report.setImages(
                        PulledImages.newBuilder().addAllImages(cleaning.pruneAll(from, query.getPrune().getPlan())));
                case OUTPUT -> report.setOutput(output.next(query.getOutput()));
                case REBOOT -> report.setBoot(MachineReboot.end(query.getReboot().getBootId()));
                case REQUEST_NOT_SET ->
                    report.setSpace(measure().setMemoryEvictBytes(evictBytes).setTime(Times.of(clock.now())));
            };
        } catch (IOException | StatusRuntimeException e) {
            return report.setError(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public Runnable preparing(Task task, Executor executor) throws InterruptedException {
        String name = ImagePruner.imageOf(task);
        Optional<EngineImages> engine = EngineImages.of(executor);
        try {
            if (engine.isPresent() && ImageReference.parse(name).filter(ImageReference::hasRegistry).isPresent()) {
                if (ledger.use(name)) {
                    pruner.awaitRemoval();
                }
                Runnable record = pulls.watchPull(engine.get(), name);
                return () -> Thread.ofVirtual().name("image-ledger").start(record);
            }
        } catch (IOException e) {
            LOG.debug("image {} is not recorded", name, e);
        }
        return () -> {};
    }

    @Override
    public void removing(Task task, TaskHandle handle) throws InterruptedException {
        ledger.use(ImagePruner.imageOf(task));
        output.keep(task, handle);
    }

    @Deactivate
    void stop() {
        chores.forEach(Ticker::close);
        agent.removeLinkListener(call);
        call.close();
        probe.close();
        host.use(TaskLeftovers.NONE);
        ledger.save();
    }
}
