package io.osmia.settings;

import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.util.Optional;
import java.util.OptionalLong;

/** The number of tasks of a service that a drain keeps running (rule 3.14). */
public record MinRunning(long number, boolean percent) {

    static final ValueType<MinRunning> TYPE = ValueType
            .matching("N|PERCENT", "(100|[0-9]{1,2})%|[0-9]{1,18}",
                    "give a number of tasks, or a percentage from 0% to 100%")
            .map(text -> new MinRunning(Long.parseLong(text.replace("%", "")), text.endsWith("%")));

    /**
     * The value of {@link ServiceSettings#MIN_RUNNING}, or all replicas if the update order is start-first or blue-green. Empty if a
     * drain stops the tasks at once.
     */
    public static OptionalLong of(ServiceSpec spec) {
        if (!spec.hasReplicated() || hasClusterVolume(spec)) {
            return OptionalLong.empty();
        }
        long replicas = spec.getReplicated().getReplicas();

        boolean startsFirst =
                spec.getUpdate().getOrder() == UpdateConfig.UpdateOrder.START_FIRST || StagingLabels.isBlueGreen(spec);
        return ServiceSettings.MIN_RUNNING.find(spec).map(stated -> OptionalLong.of(stated.tasks(replicas)))
                .orElse(startsFirst ? OptionalLong.of(replicas) : OptionalLong.empty());
    }

    /** A percentage is rounded up. */
    public long tasks(long replicas) {
        return percent ? Math.ceilDiv(replicas * number, 100) : number;
    }

    /** The fewest replicas that the minimum allows. A percentage allows any number. */
    public static long fewestReplicas(ServiceSpec spec) {
        return ServiceSettings.MIN_RUNNING.find(spec).map(stated -> stated.tasks(0)).orElse(0L);
    }

    Optional<String> problem(ServiceSpec spec) {
        long replicas = Autoscale.bounded(spec).getReplicated().getReplicas();
        return tasks(replicas) > replicas
                ? Optional.of("the minimum is above the " + replicas + " replicas; lower it, or give a percentage")
                : Optional.empty();
    }

    /** A replacement may get such a volume only after the old task has released it, so it cannot start first. */
    public static boolean hasClusterVolume(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream()
                .anyMatch(mount -> mount.getType() == Mount.Type.CLUSTER);
    }
}
