package io.osmia.embed;

import io.osmia.client.OsmiaClient;
import io.osmia.embed.NodeState.Phase;
import io.osmia.embed.internal.CarrierWatchdog;
import io.osmia.embed.internal.FelixRuntime;
import io.osmia.embed.internal.NodeSetup;
import io.osmia.raft.StateException;
import io.osmia.raft.node.StateDirectory;
import io.osmia.roles.loops.NodeFaults;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.osgi.framework.BundleException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node that runs in this JVM, and keeps it alive until the node has ended. Thread-safe. */
public final class EmbeddedNode implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(EmbeddedNode.class);

    private static final Duration CLOSE_BOUND = Duration.ofMinutes(1);
    private static final Duration FOREVER = ChronoUnit.FOREVER.getDuration();

    private final StateFeed feed = new StateFeed();
    private final NodeServices services = new NodeServices(feed);
    private final OsmiaClient client = OsmiaClient.over(services).retryingFor(OsmiaClient.RETRY_TIME);
    private final Path stateDir;
    private final Thread thread;

    EmbeddedNode(NodeSetup setup, List<Consumer<NodeState>> listeners) {
        StateDirectory directory = lock(setup.stateDir());
        stateDir = directory.path();
        listeners.forEach(feed::listen);
        thread = Thread.ofPlatform().name("osmia-node").daemon(false)
                .unstarted(() -> run(setup, directory));
        // The node's threads inherit this. JLine and other libraries look up providers through the context class loader, and
        // must not find those of the program.
        thread.setContextClassLoader(null);
        thread.start();
    }

    private static StateDirectory lock(Path stateDir) {
        try {
            return StateDirectory.open(stateDir);
        } catch (StateException e) {
            throw new NodeException(String.valueOf(e.getMessage()), e);
        }
    }

    private void run(NodeSetup setup, StateDirectory directory) {
        CarrierWatchdog.acquire();
        try (directory;
                var _ = NodeFaults.beginNode();
                FelixRuntime runtime = new FelixRuntime(setup, feed::isAborted)) {
            try {
                directory.raiseFormat();
                services.attach(runtime.init(this::stop));
                if (state().phase() == Phase.STARTING) {
                    runtime.start();
                }
                feed.await(state -> state.phase() == Phase.STOPPING, FOREVER);
            } catch (StateException e) {
                services.failed(String.valueOf(e.getMessage()));
            } catch (IOException e) {
                services.failed("cannot start from " + setup.origin() + ": " + e);
            } catch (BundleException e) {
                services.failed("cannot start: " + e.getMessage());
            } catch (RuntimeException | LinkageError e) {
                // The outermost handler of the thread. A library of the program in another version ends up here.
                LOG.error("node: cannot start", e);
                services.failed("cannot start: " + e);
            } catch (InterruptedException e) {
                stop();
            }
        } finally {
            CarrierWatchdog.release();
            feed.enter(Phase.ENDED, "");
        }
    }

    public NodeState state() {
        return feed.state();
    }

    /** The state directory, as an absolute path. */
    public Path stateDir() {
        return stateDir;
    }

    /**
     * The address at which other nodes join, as {@code host:port}.
     *
     * @throws NodeException if the node is no manager at the moment
     */
    public String address() {
        return services.address().orElseThrow(() -> new NodeException(services.whyNoApi()));
    }

    /**
     * A client with all rights, whose calls stay in this process; a follower forwards changes to the leader. It stays valid when
     * the node's role changes, and need not be closed. It repeats calls while the cluster has no leader. On a worker, and after
     * the node's end, calls fail with {@code FAILED_PRECONDITION}.
     */
    public OsmiaClient client() {
        return client;
    }

    /**
     * Runs the task on a separate thread each time this node becomes the leader, and interrupts it when the leadership ends. A
     * task that throws starts again after a second; a task that returns is done for this leadership. Runs on one node never
     * overlap. A leader that is cut off learns this late, so the task may run on two nodes for a few seconds: let it write with
     * the version that it has read.
     */
    public void whileLeading(LeaderTask task) {
        feed.listen(new LeaderLoop(task, client));
    }

    /**
     * Waits until the state is the wanted one, and returns it.
     *
     * @param wanted has to answer at once, from its argument alone
     * @throws NodeException if the node ends first, the time is over, or the thread is interrupted
     */
    public NodeState await(Predicate<NodeState> wanted, Duration timeout) {
        try {
            NodeState state = feed.await(wanted, timeout);
            if (wanted.test(state)) {
                return state;
            }
            if (!state.failure().isEmpty()) {
                throw new NodeException(state.failure());
            }
            throw new NodeException("the node in " + stateDir + switch (state.phase()) {
                case STARTING -> " is not ready after " + timeout.toSeconds()
                        + " s: it needs a leader, and a leader needs a majority of the managers; the log has details";
                case READY -> " still has the role " + state.role() + " after " + timeout.toSeconds() + " s";
                case STOPPING, ENDED -> " was stopped";
            });
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new NodeException("interrupted while waiting for the node in " + stateDir, e);
        }
    }

    /** Waits without a time limit until the node has ended; {@link NodeState#failure()} then says why. */
    public NodeState awaitEnd() throws InterruptedException {
        return feed.await(state -> false, FOREVER);
    }

    /** Asks the node to stop, and returns at once. A leader hands its leadership to another manager first. */
    public void stop() {
        feed.enter(Phase.STOPPING, "");
    }

    /**
     * Stops the node, and waits until it has ended and its listeners and leader tasks have returned, at most a minute for each. Its
     * workloads run on unless {@link NodeBuilder#stopTasksOnClose()} was chosen. The node stays a member of its cluster.
     */
    @Override
    public void close() {
        stop();
        // A pending interrupt must not leave the ports and the state directory in use.
        boolean interrupted = Thread.interrupted();
        try {
            if (!thread.join(CLOSE_BOUND) || !feed.awaitListeners(CLOSE_BOUND)) {
                LOG.warn("node: {}, a listener or a leader task has not ended after {} s, and is abandoned", stateDir,
                        CLOSE_BOUND.toSeconds());
            }
        } catch (InterruptedException e) {
            interrupted = true;
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
