package io.osmia.client.plugin;

import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ProviderType;

/** The changes that a {@link StackRequest} needs, checked by the leader. Close it after use. For one thread. */
@ProviderType
public interface StackPlan extends AutoCloseable {

    /** {@return why the stack cannot be deployed, with file and line where they are known; empty if it can} */
    List<String> refusals();

    /** {@return the warnings that {@code stack deploy} would print} */
    List<String> warnings();

    /** {@return a line for each write; none if no spec differs, and then no job runs again} */
    List<String> changes();

    /** {@return in Compose mode, the lines that tell where the mounted paths are} */
    default List<String> mounts() {
        return List.of();
    }

    /**
     * Tells which services would start on other data than they have now, in the cluster or under Compose. May ask the nodes.
     *
     * @return a line for each such mount; deploy these changes only if a person has agreed
     */
    default List<String> dataChanges() {
        return List.of();
    }

    /** {@return file and line of each service in the files, by its full name} */
    Map<String, String> services();

    /** {@return the services that the deployment creates or updates, including those written before it was continued} */
    Set<String> changedServices();

    /** {@return whether the deployment is atomic by default: no changed service states the failure action pause or continue} */
    default boolean isAtomic() {
        return true;
    }

    /** Makes the changes, and does not wait for the tasks: see {@link UpdateOutcome}. A refused plan has no changes. */
    void apply();

    /**
     * Makes the changes as a deployment that the leader judges, and does not wait for the tasks. A continued request returns the
     * deployment that it has submitted before.
     *
     * @param settings such as source, warnings and {@code atomic}; the plan sets stack, id, writes, mounts and {@code unattended}
     * @return empty if the plan is refused, if no service is written or watched, or if the writes were made without a deployment
     *     because the leader could not store one; an atomic deployment fails then, and changes no service
     */
    default Optional<Deployment> deploy(SubmitDeploymentRequest settings) {
        throw new UnsupportedOperationException("only the plan of a node can be deployed");
    }

    @Override
    void close();
}
