package io.osmia.embed;

import io.osmia.client.OsmiaClient;
import java.time.Duration;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a task during each leadership of a node. Called on the thread of the node's listeners only. */
final class LeaderLoop implements Consumer<NodeState> {

    private static final Logger LOG = LoggerFactory.getLogger(LeaderLoop.class);

    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final LeaderTask task;
    private final OsmiaClient client;
    private @Nullable Run last;

    LeaderLoop(LeaderTask task, OsmiaClient client) {
        this.task = task;
        this.client = client;
    }

    @Override
    public void accept(NodeState state) {
        boolean leads = state.isLeader() && state.phase() == NodeState.Phase.READY;
        Run run = last;
        if (leads && (run == null || run.over)) {
            last = new Run(run);
            last.thread.start();
        } else if (!leads && run != null) {
            run.end();
            if (state.phase() == NodeState.Phase.ENDED) {
                run.await();
            }
        }
    }

    /** The task during one leadership. */
    private final class Run {

        private final Thread thread = Thread.ofPlatform().daemon().name("osmia-leader-task").unstarted(this::run);
        private @Nullable Run former;
        /** A flag besides the interrupt, which the task may clear. */
        private volatile boolean over;

        Run(@Nullable Run former) {
            this.former = former;
        }

        private void run() {
            if (former != null) {
                former.await();
                former = null;
            }
            try {
                while (!over && !completes()) {
                    Thread.sleep(PAUSE);
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        private boolean completes() {
            try {
                task.run(client);
                return true;
            } catch (Exception e) {
                // The outermost handler of the thread. After the leadership, the exception is a result of the interrupt.
                if (!over) {
                    LOG.error("the leader's task has failed, and starts again in {} s", PAUSE.toSeconds(), e);
                }
                return over;
            }
        }

        void end() {
            if (!over) {
                over = true;
                thread.interrupt();
            }
        }

        /** Waits also when the caller is interrupted, because two runs must never overlap. */
        void await() {
            boolean interrupted = false;
            while (thread.isAlive()) {
                try {
                    thread.join();
                } catch (InterruptedException e) {
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
