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
record OwnWalk(NodeOrders orders, Rollout.Change change, Rollout rollout) {

    void over(List<Seen> nodes, int parallelism) {
        Queue<Seen> left = new ConcurrentLinkedQueue<>(nodes);
        List<Thread> hands = new ArrayList<>();
        for (int hand = Math.min(parallelism, nodes.size()); hand > 0; hand--) {
            hands.add(Thread.ofVirtual().name("rollout-" + hand).start(() -> goOver(left)));
        }
        try {
            for (Thread hand : hands) {
                hand.join();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.refused("interrupted; 'osmia plugin ls --all' shows what was done");
        }
    }

    private void goOver(Queue<Seen> left) {
        @Nullable Seen next = next(left);
        while (next != null) {
            one(next);
            next = next(left);
        }
    }

    private @Nullable Seen next(Queue<Seen> left) {
        return rollout.isStopped() ? null : left.poll();
    }

    private void one(Seen node) {
        try {
            rollout.done(node, change.make(orders, node));
        } catch (StatusRuntimeException e) {
            rollout.failed(node, Failure.of(e).getMessage());
        } catch (NotReachableException | Failure e) {
            rollout.failed(node, String.valueOf(e.getMessage()));
        }
    }
}
