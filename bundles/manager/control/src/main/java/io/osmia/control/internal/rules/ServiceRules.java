package io.osmia.control.internal.rules;

import io.osmia.control.Refusal;
import io.osmia.settings.Autoscale;
import io.osmia.settings.ServiceSettings;
import io.osmia.wire.swarmkit.ReplicatedJob;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.util.List;
import java.util.Optional;

/** Checks of a service spec that need no other objects, in the order of rule 1.4. */
public final class ServiceRules {

    private ServiceRules() {}

    public static Optional<Refusal> check(ServiceSpec spec) {
        return check(spec, List.of());
    }

    /** @param stored the specs of the service, whose labels may stay as they are */
    public static Optional<Refusal> check(ServiceSpec spec, List<ServiceSpec> stored) {
        return Refusal.first(
                () -> AnnotationRules.check(spec.getAnnotations()),
                () -> TaskRules.check(spec.getAnnotations(), spec.getTask()),
                () -> mode(spec),
                () -> updates(spec),
                () -> ServiceSettings.TABLE.newProblem(spec, stored).map(Refusal::invalid),
                () -> EndpointRules.check(spec));
    }

    /**
     * Rule 3.11.2: refuses replicas that the client has chosen outside the bounds of autoscaling.
     *
     * @param unchosen the replicas that a client sends when its user names none
     */
    public static Optional<Refusal> replicas(ServiceSpec spec, long unchosen) {
        long replicas = spec.getReplicated().getReplicas();
        return Autoscale.of(spec)
                .filter(scale -> replicas != unchosen && replicas != scale.clamp(replicas))
                .map(scale -> Refusal
                        .invalid("service " + spec.getAnnotations().getName() + " scales between " + scale.min()
                                + " and " + scale.max() + " replicas, so it cannot have " + replicas
                                + "; leave out the number of replicas, or change min and max in "
                                + ServiceSettings.AUTOSCALE.key()));
    }

    /** Rule 1.4.9; counts are unsigned on the wire and a peer may have put a negative number there. */
    private static Optional<Refusal> mode(ServiceSpec spec) {
        return switch (spec.getModeCase()) {
            case REPLICATED ->
                Refusal.when(spec.getReplicated().getReplicas() < 0, "Number of replicas must be non-negative");
            case GLOBAL, GLOBAL_JOB -> Optional.empty();
            case REPLICATED_JOB -> job(spec.getReplicatedJob());
            case MODE_NOT_SET -> Optional.of(Refusal.invalid("Unrecognized service mode"));
        };
    }

    private static Optional<Refusal> job(ReplicatedJob job) {
        return Refusal.first(
                () -> Refusal.when(job.getMaxConcurrent() < 0, "Maximum concurrent jobs must not be negative"),
                () -> Refusal.when(job.getTotalCompletions() < 0, "Total completed jobs must not be negative"));
    }

    /** Checks the update config; the rollback config is not checked (rule 1.4.10). */
    private static Optional<Refusal> updates(ServiceSpec spec) {
        if (!spec.hasUpdate()) {
            return Optional.empty();
        }
        if (spec.hasReplicatedJob() || spec.hasGlobalJob()) {
            return Optional.of(Refusal.invalid("Jobs may not have an update config"));
        }
        UpdateConfig update = spec.getUpdate();
        float ratio = update.getMaxFailureRatio();
        return Refusal.first(
                () -> DurationRules.notNegative(update.getDelay(), "TaskSpec: update-delay cannot be negative"),
                () -> DurationRules.notNegative(update.getMonitor(), "TaskSpec: update-monitor cannot be negative"),
                () -> Refusal.when(
                        !(ratio >= 0 && ratio <= 1),
                        "TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1"));
    }
}
