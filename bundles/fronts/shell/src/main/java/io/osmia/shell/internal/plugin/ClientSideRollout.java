package io.osmia.shell.internal.plugin;

import io.grpc.StatusRuntimeException;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.internal.command.Failure;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/** Changes the nodes from the client, for an older leader that cannot run a rollout. The rollout then ends with the command. */
record ClientSideRollout(NodeOrders orders, RolloutRun.Change change, RolloutRun rollout) {

    void over(List<NodePluginList> nodes, int parallelism) {
        Queue<NodePluginList> left = new ConcurrentLinkedQueue<>(nodes);
        List<Thread> workers = new ArrayList<>();
        for (int worker = Math.min(parallelism, nodes.size()); worker > 0; worker--) {
            workers.add(Thread.ofVirtual().name("rollout-" + worker).start(() -> goOver(left)));
        }
        try {
            for (Thread worker : workers) {
                worker.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.refused("interrupted; 'osmia plugin ls --all' shows what was done");
        }
    }

    private void goOver(Queue<NodePluginList> left) {
        @Nullable NodePluginList next = next(left);
        while (next != null) {
            one(next);
            next = next(left);
        }
    }

    private @Nullable NodePluginList next(Queue<NodePluginList> left) {
        return rollout.isStopped() ? null : left.poll();
    }

    private void one(NodePluginList node) {
        try {
            rollout.done(node, change.make(orders, node));
        } catch (StatusRuntimeException e) {
            rollout.failed(node, Failure.of(e).getMessage());
        } catch (NotReachableException | Failure e) {
            rollout.failed(node, String.valueOf(e.getMessage()));
        }
    }
}
