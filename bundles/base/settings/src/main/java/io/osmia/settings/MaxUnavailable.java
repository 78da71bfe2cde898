package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** How many replicas of a service may be unready after a planned stop (rule 3.19). */
public record MaxUnavailable(long number, boolean percent) {

    static final ValueType<MaxUnavailable> TYPE = ValueType
            .matching("N|PERCENT", "(100|[1-9][0-9]?)%|[1-9][0-9]{0,8}",
                    "give a number of replicas, at least 1, or a percentage from 1% to 100%")
            .map(text -> new MaxUnavailable(Long.parseLong(text.replace("%", "")), text.endsWith("%")));

    /** Fewer members have no quorum to keep. */
    private static final int FEWEST_MEMBERS = 3;

    /** The label, or the default for slots with their own volumes. Those may stop as many at a time as their update states. */
    public static Optional<MaxUnavailable> find(ServiceSpec spec) {
        long parallelism = spec.hasUpdate() ? spec.getUpdate().getParallelism() : 1;
        return ServiceSettings.MAX_UNAVAILABLE.find(spec).or(
                () -> parallelism > 0 && hasMembers(spec) ? Optional.of(new MaxUnavailable(parallelism, false))
                        : Optional.empty());
    }

    private static boolean hasMembers(ServiceSpec spec) {
        return spec.getReplicated().getReplicas() >= FEWEST_MEMBERS && NamedVolumes.anyPerSlot(spec.getTask())
                && VolumePolicy.of(spec, List::of).dataMounts(spec).stream()
                        .anyMatch(mount -> NamedVolumes.isPerSlot(mount, true));
    }

    /**
     * The lower of this limit and that of {@code osmia.min-running}. One replica may always stop, or a service with a minimum of 100%
     * would never be saved or updated.
     */
    public static Optional<Long> withMinimum(ServiceSpec spec, long replicas) {
        Optional<Long> byMinimum =
                ServiceSettings.MIN_RUNNING.find(spec).map(least -> Math.max(1, replicas - least.tasks(replicas)));
        return Stream.concat(find(spec).map(most -> most.of(replicas)).stream(), byMinimum.stream()).min(Long::compare);
    }

    /** A percentage is rounded down, but not to 0, with which no task could ever be stopped. */
    public long of(long replicas) {
        return percent ? Math.max(1, replicas * number / 100) : number;
    }
}
