package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.NodeLoad;
import io.osmia.roles.Clock;
import io.osmia.roles.ClusterLoad;
import io.osmia.wire.osmia.MachineLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.LoggerFactory;

/** The last measurement of the nodes, which the scheduler, shadows and plans of a manager share (rule 4.4.12). Thread-safe. */
@Component(service = LoadCache.class)
public final class LoadCache {

    private static final Duration VALID = Duration.ofSeconds(10);

    private final ClusterLoad cluster;
    private final Clock clock;
    private final Executor threads;

    // the following are guarded by this
    private CompletableFuture<Map<String, NodeLoad>> latest = CompletableFuture.completedFuture(Map.of());
    private Instant validUntil = Instant.MIN;

    @Activate
    public LoadCache(BundleContext context, @Reference Clock clock) {
        this(() -> ask(context), clock.running(), work -> Thread.ofVirtual().name("node-loads").start(work));
    }

    /** @param threads runs the measurements, which block */
    public LoadCache(ClusterLoad cluster, Clock clock, Executor threads) {
        this.cluster = cluster;
        this.clock = clock;
        this.threads = threads;
    }

    /** The service needs the listener, whose services need this component, so a reference would form a cycle. */
    private static List<MachineLoad> ask(BundleContext context) {
        ServiceReference<ClusterLoad> reference = context.getServiceReference(ClusterLoad.class);
        ClusterLoad service = reference == null ? null : context.getService(reference);
        if (service == null) {
            return List.of();
        }
        try {
            return service.measure();
        } finally {
            context.ungetService(reference);
        }
    }

    /** For a caller that may block. */
    public Map<String, NodeLoad> await() {
        return recent().join();
    }

    /** For one control loop, which gets a notice when a measurement that it has waited for is done. */
    public NodeLoads notifying(Runnable measured) {
        AtomicBoolean waiting = new AtomicBoolean();
        return () -> {
            CompletableFuture<Map<String, NodeLoad>> loads = recent();
            if (loads.isDone()) {
                return Optional.of(loads.join());
            }
            if (!waiting.getAndSet(true)) {
                var _ = loads.thenRun(() -> {
                    waiting.set(false);
                    measured.run();
                });
            }
            return Optional.empty();
        };
    }

    private synchronized CompletableFuture<Map<String, NodeLoad>> recent() {
        if (latest.isDone() && !clock.now().isBefore(validUntil)) {
            latest = CompletableFuture.supplyAsync(cluster::measure, threads).exceptionally(LoadCache::failed)
                    .thenApply(this::keep);
        }
        return latest;
    }

    private static List<MachineLoad> failed(Throwable cause) {
        LoggerFactory.getLogger(LoadCache.class).info("the load of the nodes could not be measured, so placement"
                + " strategies work without it", cause);
        return List.of();
    }

    private synchronized Map<String, NodeLoad> keep(List<MachineLoad> loads) {
        validUntil = clock.now().plus(VALID);
        return loads.stream().collect(Collectors.toUnmodifiableMap(MachineLoad::getNodeId,
                load -> new NodeLoad(load.getCpu(), load.getMemory(), load.getMeasuredTasks())));
    }
}
