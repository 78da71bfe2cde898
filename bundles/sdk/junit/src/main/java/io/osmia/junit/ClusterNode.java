package io.osmia.junit;

import io.osmia.embed.EmbeddedNode;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.NodeState;
import io.osmia.embed.Osmia;
import io.osmia.tck.FakeExecutor;
import io.osmia.tck.FakeMachine;
import java.nio.file.Path;
import java.util.function.Consumer;

/** One node of an {@link OsmiaCluster}. It keeps its state directory, ports and machine over restarts. */
public final class ClusterNode {

    private final String name;
    private final Path stateDir;
    private final Consumer<NodeBuilder> choices;
    private final String api = FreePorts.address();
    private final String raft = FreePorts.address();
    private final FakeMachine machine = new FakeMachine();
    private volatile EmbeddedNode embedded;

    /** Launches the node. */
    ClusterNode(String name, Path stateDir, Consumer<NodeBuilder> choices) {
        this.name = name;
        this.stateDir = stateDir;
        this.choices = choices;
        this.embedded = builder().launch();
    }

    private NodeBuilder builder() {
        NodeBuilder builder = Osmia.node().stateDir(stateDir).hostname(name).listen(api)
                .flag("--listen-raft-api", raft).executor(new FakeExecutor(machine, "1.0.0"));
        choices.accept(builder);
        return builder;
    }

    /** The host name in the cluster, such as {@code manager-1} or {@code worker-2}. */
    public String name() {
        return name;
    }

    /** The id that tasks name as their node. */
    public String id() {
        return embedded.state().id();
    }

    /** Runs the tasks with the image {@link FakeExecutor#IMAGE}; script it to let them fail, hang or exit. */
    public FakeMachine machine() {
        return machine;
    }

    /** The latest start of this node. */
    public EmbeddedNode embedded() {
        return embedded;
    }

    public boolean isRunning() {
        return embedded.state().phase() == NodeState.Phase.READY;
    }

    /**
     * Stops the node, and waits for its end. Its tasks run on; the leader replaces them once three heartbeats are missing, see
     * {@link OsmiaCluster#heartbeat}.
     */
    public void stop() {
        embedded.close();
    }

    /** Starts the stopped node again, and waits until it is ready. That needs most of the managers. */
    public void start() {
        launch();
        awaitReady();
    }

    void launch() {
        embedded = builder().launch();
    }

    void awaitReady() {
        embedded.await(state -> state.phase() == NodeState.Phase.READY, OsmiaCluster.BOUND);
    }

    @Override
    public String toString() {
        return name;
    }
}
