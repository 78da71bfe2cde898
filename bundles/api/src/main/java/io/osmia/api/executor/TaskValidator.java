package io.osmia.api.executor;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Lets an {@link Executor} refuse the spec of a service when it is submitted (rule 4.4.13). The executor of the leader is asked, also while
 * it is not available. So refuse only what no node could run, whatever its settings and files.
 */
@ConsumerType
public interface TaskValidator {
    /**
     * Checks a spec within 2 s, without side effects. {@link Executor#handle} can still get tasks that this method would refuse, and has to
     * reject them: their service may be older than the plugin.
     *
     * @param task one task of the spec. Its ids are empty, it has no files and no network, and templates such as
     *     <code>{{.Task.Slot}}</code> in its environment, host name and mounts are not expanded
     * @throws IllegalArgumentException to refuse the spec. Users see the message; it has to name the invalid part and the problem
     */
    void validate(ExecutorTask task);
}
