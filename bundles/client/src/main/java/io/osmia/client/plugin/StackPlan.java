package io.osmia.client.plugin;

import java.util.List;
import java.util.Map;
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

    /** {@return file and line of each service in the files, by its full name} */
    Map<String, String> services();

    /** {@return the services that the deployment creates or updates, including those written before it was continued} */
    Set<String> changedServices();

    /** Makes the changes, and does not wait for the tasks: see {@link UpdateOutcome}. A refused plan has no changes. */
    void apply();

    @Override
    void close();
}
