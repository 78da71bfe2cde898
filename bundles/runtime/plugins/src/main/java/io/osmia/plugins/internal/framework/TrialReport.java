package io.osmia.plugins.internal.framework;

import io.osmia.model.PluginImpacts;
import io.osmia.wire.osmia.PluginImpact;
import io.osmia.wire.osmia.PluginImpact.Policy;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/** Collects the impacts of one change of a plugin, and says what they mean for it. Thread-safe. */
public final class TrialReport {
    private final Policy policy;
    private final Queue<PluginImpact> impacts = new ConcurrentLinkedQueue<>();

    public TrialReport(Policy policy) {
        this.policy = policy;
    }

    /** For a change that has been decided, or that takes a refused one back. */
    public static TrialReport untried() {
        return new TrialReport(Policy.IGNORE);
    }

    /** @param refusable whether an impact refuses the change */
    public static TrialReport of(boolean dryRun, boolean refusable) {
        if (dryRun) {
            return new TrialReport(Policy.DRY_RUN);
        }
        return new TrialReport(refusable ? Policy.REFUSE : Policy.WARN);
    }

    /** For settings and new plugins, which may withdraw a permission on purpose: they are only refused if they would stop a task. */
    public static TrialReport refusingStops(boolean dryRun, boolean refusable) {
        return refusable && !dryRun ? new TrialReport(Policy.REFUSE_STOP) : of(dryRun, false);
    }

    public Policy policy() {
        return policy;
    }

    public boolean isDryRun() {
        return policy == Policy.DRY_RUN;
    }

    public void add(List<PluginImpact> found) {
        impacts.addAll(found);
    }

    public List<PluginImpact> impacts() {
        return PluginImpacts.merged(impacts);
    }

    Optional<String> refusal() {
        boolean refused = policy == Policy.REFUSE_STOP ? PluginImpacts.stopsTasks(impacts())
                : policy == Policy.REFUSE && !PluginImpacts.lasting(impacts).isEmpty();
        return refused
                ? Optional.of(PluginImpacts.summary(impacts())
                        + "; adapt the services or nodes first, or use the command with --force")
                : Optional.empty();
    }
}
