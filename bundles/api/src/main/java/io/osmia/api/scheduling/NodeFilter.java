package io.osmia.api.scheduling;

import java.util.Optional;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * An additional condition that a node must meet to run a task. It is checked after the built-in filters, by one thread at a
 * time.
 */
@ConsumerType
public interface NodeFilter {

    /** Name for explanations to users: lower-case letters, digits and dashes. */
    String name();

    /** Why the node must not run tasks of the group; empty when it may. */
    Optional<Veto> veto(TaskGroup group, Candidate candidate);

    /**
     * @param reason reason for users, without the node's name, e.g. {@code outside of maintenance window}
     * @param lasting {@code false} when the node may fit later by itself; the scheduler then asks again every two seconds while a task
     *     waits. With {@code true} it asks again after a change of the cluster, or a {@linkplain RetryAware request}
     */
    record Veto(String reason, boolean lasting) {}
}
