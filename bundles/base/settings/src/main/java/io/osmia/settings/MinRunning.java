package io.osmia.settings;

import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateConfig;
import java.util.OptionalLong;

/** The number of tasks of a service that a drain keeps running (rule 3.14). */
public final class MinRunning {

    private MinRunning() {}

    /**
     * The value of {@link RolloutLabels#MIN_RUNNING}, or all replicas if the update order is start-first or blue-green. Empty if a
     * drain stops the tasks at once.
     */
    public static OptionalLong of(ServiceSpec spec) {
        if (!spec.hasReplicated() || hasClusterVolume(spec)) {
            return OptionalLong.empty();
        }
        long replicas = spec.getReplicated().getReplicas();
        OptionalLong stated = parse(spec.getAnnotations().getLabelsOrDefault(RolloutLabels.MIN_RUNNING, ""), replicas);
        boolean startsFirst =
                spec.getUpdate().getOrder() == UpdateConfig.UpdateOrder.START_FIRST || StagingLabels.isBlueGreen(spec);
        return stated.isEmpty() && startsFirst ? OptionalLong.of(replicas) : stated;
    }

    /** The fewest replicas that the minimum allows. A percentage allows any number. */
    public static long fewestReplicas(ServiceSpec spec) {
        return parse(spec.getAnnotations().getLabelsOrDefault(RolloutLabels.MIN_RUNNING, ""), 0).orElse(0);
    }

    /** Reads a number, or a percentage of the replicas, which is rounded up. Empty if the text is invalid. */
    public static OptionalLong parse(String text, long replicas) {
        if (text.matches("(100|[0-9]{1,2})%")) {
            return OptionalLong.of(Math.ceilDiv(replicas * Long.parseLong(text.replace("%", "")), 100));
        }
        return text.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(text)) : OptionalLong.empty();
    }

    /** A replacement may get such a volume only after the old task has released it, so it cannot start first. */
    public static boolean hasClusterVolume(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream()
                .anyMatch(mount -> mount.getType() == Mount.Type.CLUSTER);
    }
}
