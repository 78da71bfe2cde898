package io.osmia.api.scheduling;

import org.osgi.annotation.versioning.ConsumerType;

/** Lets a {@link SchedulingStrategy} refuse the spec of a service that uses it, when the spec is submitted (rule 4.4.13). */
@ConsumerType
public interface SpecValidator {

    /**
     * Checks a spec within 2 s. The strategy can still get groups that it would refuse: their service may be older than the plugin.
     *
     * @param group one task of the spec; its service id is empty
     * @throws IllegalArgumentException to refuse the spec. Users see the message; it has to name the invalid part and the problem
     */
    void validate(TaskGroup group);
}
