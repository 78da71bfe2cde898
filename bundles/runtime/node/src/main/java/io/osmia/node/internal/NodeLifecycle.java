package io.osmia.node.internal;

import static io.osmia.settings.node.NodeSetting.STOP_TASKS_ON_EXIT;
import io.osmia.agent.Workloads;
import io.osmia.ca.node.NodeCertificates;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.Remotes;
import io.osmia.roles.StopReason;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops the node. One thread opens the state directory and registers the roles as services; components
 * follow them. The service of an old leadership is removed before a new one is registered.
 */
@Component(immediate = true, service = NodeLifecycle.class)
public final class NodeLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLifecycle.class);

    /** Time for stopping tasks; it leaves the store some time to close within the launcher's limit. */
    private static final Duration TASKS_BOUND = Duration.ofSeconds(6);

    private static final Duration RESTART_BOUND = Duration.ofSeconds(3);

    /** Long, because in a process that goes on, an abandoned node keeps its ports and files. The launcher ends earlier. */
    private static final Duration STOP_BOUND = Duration.ofMinutes(1);

    private final BundleContext context;
    private final Settings settings;
    private final Clock clock;
    private final NodeStart start;
    private final Leaving leaving;
    private final Thread thread;
    private final BlockingQueue<NodeEvent> events = new LinkedBlockingQueue<>();

    /** True until the loop runs and handles events. Before that the node may be joining, which can take long. */
    private volatile boolean opening = true;

    private volatile boolean stopping;

    @Activate
    public NodeLifecycle(
            BundleContext context,
            @Reference Settings settings,
            @Reference Clock clock,
            @Reference Ids ids,
            @Reference OptionalTimings timings) {
        this.context = context;
        this.settings = settings;
        this.clock = clock;
        this.start = new NodeStart(settings, clock, ids, timings);
        this.leaving = new Leaving(settings.stateDir());
        this.thread = Thread.ofPlatform().name("node").start(this::run);
    }

    @Deactivate
    void stop() throws InterruptedException {
        if (workloads().orElse(null) instanceof Workloads workloads) {
            announce(workloads, StopReason.ofThisProcess());
            leaveOrStop(workloads);
        }
        stopping = true;
        events.add(new NodeEvent.Stop());
        if (opening) {
            thread.interrupt();
        }
        if (!thread.join(STOP_BOUND)) {
            LOG.warn("node: has not stopped within {} s; the shutdown continues without waiting for it",
                    STOP_BOUND.toSeconds());
        }
    }

    private Optional<Workloads> workloads() {
        return Optional.ofNullable(context.getServiceReference(Workloads.class)).map(context::getService);
    }

    private void announce(Workloads workloads, StopReason reason) throws InterruptedException {
        if (reason == StopReason.SHUTDOWN) {
            LOG.info("node: the machine shuts down; taking its tasks out of the traffic");
            workloads.withdrawAll(StopReason.WITHDRAWAL);
        } else if (reason == StopReason.RESTART && !settings.isOn(STOP_TASKS_ON_EXIT)
                && !workloads.announceRestart(RESTART_BOUND)) {
            LOG.warn(
                    "node: could not announce this restart to the leader; if the node is slow to start, its tasks may"
                            + " be rescheduled");
        }
    }

    private void leaveOrStop(Workloads workloads) {
        int running = workloads.running();
        if (leaving.wanted()) {
            leaveForGood(workloads);
        } else if (!settings.isOn(STOP_TASKS_ON_EXIT)) {
            LOG.info("node: stops and leaves {} tasks running; the next start takes them over", running);
        } else if (workloads.stopAll(TASKS_BOUND)) {
            LOG.info("node: stops, its {} tasks have ended", running);
        } else {
            LOG.warn("node: stops, but {} of its tasks did not stop in time and keep running", workloads.running());
        }
    }

    private static void leaveForGood(Workloads workloads) {
        if (workloads.leave(TASKS_BOUND)) {
            LOG.info("node: leaves the cluster, its tasks are gone");
        } else {
            LOG.warn("node: leaves the cluster, but {} of its tasks did not stop in time; stop them on this machine"
                    + " yourself", workloads.running());
        }
    }

    private void run() {
        try {
            settings.requireSound();
            Remotes remotes = start.remotes();
            NodeCertificates certificates = start.certificates(remotes);
            opening = false;
            Thread joinCheck = Thread.ofVirtual().name("node-join-check")
                    .start(() -> start.joinRefusal(certificates, remotes).map(NodeEvent.Failed::new)
                            .ifPresent(events::add));
            try (NodeLoop loop = new NodeLoop(context, settings, start, clock, events, certificates, remotes)) {
                loop.run();
            } finally {
                joinCheck.interrupt();
            }
            leaving.finish();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            // The outermost handler of the thread: a node that cannot open its state must stop rather than look like a
            // running one.
            if (!stopping) {
                new OwnerReports(context).failed(e);
            }
        }
    }
}
