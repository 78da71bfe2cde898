package io.osmia.scheduler.internal.filter;

import io.osmia.api.ResourceAmounts;
import io.osmia.scheduler.internal.cluster.NodeState;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The resources that the task reserves must be free (rule 4.3, 2). */
record ResourceFilter(Resources reservation) implements Filter {

    private static final int NANO_DIGITS = 9;
    private static final long MEBIBYTE = 1024 * 1024;

    static Optional<Filter> of(Task task) {
        Resources reserved = NodeState.reservation(task);
        boolean any = reserved.getNanoCpus() != 0 || reserved.getMemoryBytes() != 0 || reserved.getGenericCount() != 0;
        return any ? Optional.of(new ResourceFilter(reserved)) : Optional.empty();
    }

    @Override
    public String name() {
        return "resources";
    }

    @Override
    public boolean passes(NodeState node) {
        return node.fits(reservation);
    }

    @Override
    public String explain(List<NodeState> failing) {
        return Filter.on("insufficient resources", failing);
    }

    @Override
    public List<String> reasons(NodeState failing, List<Task> tasks) {
        ResourceAmounts free = failing.available();
        ResourceAmounts all = failing.facts().described();
        List<String> reasons = new ArrayList<>();
        if (reservation.getNanoCpus() > Math.max(0, free.nanoCpus())) {
            reasons.add(shortage(cores(reservation.getNanoCpus()) + " CPUs", cores(free.nanoCpus()),
                    cores(all.nanoCpus())));
        }
        if (reservation.getMemoryBytes() > Math.max(0, free.memoryBytes())) {
            reasons.add(shortage(mebibytes(reservation.getMemoryBytes()) + " of memory", mebibytes(free.memoryBytes()),
                    mebibytes(all.memoryBytes())));
        }
        for (GenericResource resource : reservation.getGenericList()) {
            String kind = resource.getDiscreteResourceSpec().getKind();
            long wanted = resource.getDiscreteResourceSpec().getValue();
            if (wanted > count(free, kind)) {
                reasons.add(shortage(wanted + " " + kind, count(free, kind), count(all, kind)));
            }
        }
        return reasons.isEmpty() ? Filter.super.reasons(failing, tasks) : reasons;
    }

    private static String shortage(String wanted, Object free, Object all) {
        return "the task reserves " + wanted + ", and " + free + " of " + all + " are unreserved";
    }

    private static long count(ResourceAmounts amounts, String kind) {
        return amounts.discrete().getOrDefault(kind, 0L) + amounts.named().getOrDefault(kind, List.of()).size();
    }

    private static String cores(long nanoCpus) {
        return BigDecimal.valueOf(Math.max(0, nanoCpus), NANO_DIGITS).stripTrailingZeros().toPlainString();
    }

    private static String mebibytes(long bytes) {
        return Math.max(0, bytes) / MEBIBYTE + " MiB";
    }

    @Override
    public boolean changing() {
        return true;
    }

    @Override
    public Scope scope() {
        return Scope.NODE;
    }
}
