package io.osmia.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.client.OsmiaClient;
import io.osmia.stack.internal.deploy.DataChanges;
import io.osmia.stack.internal.deploy.Submission;
import io.osmia.stack.internal.deploy.Writer;
import io.osmia.stack.model.StackChange;
import io.osmia.stack.model.StackException;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The changes that bring a cluster to a wanted state, in their order.
 *
 * @param mounts in Compose mode, the lines about mounted paths, copied images and pinned services
 * @param imageSupply see {@link #supplyImages}
 */
public record StackChanges(List<StackChange> changes, List<String> mounts, Runnable imageSupply) {

    public StackChanges {
        changes = List.copyOf(changes);
        mounts = List.copyOf(mounts);
    }

    public StackChanges(List<StackChange> changes) {
        this(changes, List.of(), () -> {});
    }

    /** Copies the images that only one node has to the others. {@link #apply} does that unless it was done before. */
    public void supplyImages() {
        imageSupply.run();
    }

    /**
     * Throws a {@link StackException} if a service would start on other data than it has now, or on a missing external volume.
     *
     * @param consent how the user allows that
     */
    public StackChanges keepingData(OsmiaClient client, String consent) {
        List<String> otherData = new DataChanges(changes).inCluster(client);
        if (!otherData.isEmpty()) {
            throw new StackException(
                    otherData.stream().map(line -> line + "; if that is intended, " + consent).toList());
        }
        return this;
    }

    /** Some of the changes. The others then need {@link StackChange#withStoredIds}. */
    public StackChanges only(Predicate<StackChange> wanted) {
        return new StackChanges(changes.stream().filter(wanted).toList(), mounts, imageSupply);
    }

    /**
     * Makes the changes as a deployment, which the leader finishes and judges. Does not wait for tasks. An atomic deployment whose
     * write is refused is returned with its failure; otherwise the refusal is thrown.
     *
     * @param settings a request without writes and mounts
     * @param done told of each change that was made, on this thread
     * @return empty if there is no service to write or to watch, or if this client has made all writes itself (rule 3.18.9)
     */
    public Optional<Deployment> deploy(OsmiaClient client, SubmitDeploymentRequest settings,
            Consumer<StackChange> done) {
        Submission submission = submission(client, settings, done);
        return settings.getAtomic() ? submission.runOnLeader(changes) : submission.run(changes);
    }

    /** As {@link #deploy}, but this client also makes the writes of an atomic deployment that the leader cannot take. */
    public Optional<Deployment> deployAnyway(OsmiaClient client, SubmitDeploymentRequest settings,
            Consumer<StackChange> done) {
        return submission(client, settings, done).run(changes);
    }

    private Submission submission(OsmiaClient client, SubmitDeploymentRequest settings, Consumer<StackChange> done) {
        supplyImages();
        return new Submission(client, settings.toBuilder().addAllMounts(mounts).build(), done);
    }

    /**
     * Makes changes that are no deployment, such as a removal. It outlasts a change of the leader. Another failure ends it; a new deployment then has the changes that are left.
     *
     * @param done told after each change, on this thread; after a failure, a few later objects may have been created too
     */
    public void apply(OsmiaClient client, Consumer<StackChange> done) {
        supplyImages();
        // Without an id, the removal of the last service also removes the history.
        boolean onlyRemoves = changes.stream().filter(change -> change.kind().equals("service"))
                .allMatch(change -> change.action().equals("remove"));
        Writer writer = new Writer(client, onlyRemoves ? "" : UUID.randomUUID().toString());
        writer.write(changes, done);
    }

    /**
     * Runs {@link #apply} or a deployment, and keeps track of the changes that are left.
     *
     * @param writes gets the callback for each change that was made
     * @param stopped gets a text that names the first change left, and the refusal; returns the exception to throw
     */
    public <T> T tracking(Function<Consumer<StackChange>, T> writes,
            BiFunction<String, StatusRuntimeException, RuntimeException> stopped) {
        supplyImages();
        Deque<StackChange> left = new ArrayDeque<>(changes);
        try {
            return writes.apply(left::remove);
        } catch (StatusRuntimeException e) {
            throw stopped.apply(
                    "stopped at '" + left.peek() + "' with " + left.size() + " of " + changes.size() + " changes left",
                    e);
        }
    }
}
