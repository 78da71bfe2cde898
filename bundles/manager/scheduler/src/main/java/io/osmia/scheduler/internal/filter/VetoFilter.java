package io.osmia.scheduler.internal.filter;

import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.NodeFilter.Veto;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginFault;
import io.osmia.scheduler.internal.cluster.NodeState;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Calls the {@link NodeFilter} of a plugin; runs after the built-in filters. */
record VetoFilter(
        InstalledPlugin<NodeFilter> filter,
        TaskGroup group,
        Function<NodeState, Candidate> candidates,
        CallTracker tracker,
        Consumer<String> temporaryVetoes)
        implements Filter {

    @Override
    public String name() {
        return filter.name();
    }

    @Override
    public boolean passes(NodeState node) {
        return veto(node).isEmpty();
    }

    private Optional<Veto> veto(NodeState node) {
        Candidate candidate = candidates.apply(node);
        @Nullable Optional<Veto> veto = tracker.askLocked(filter, () -> filter.plugin().veto(group, candidate));
        if (veto == null) {
            throw new PluginFault(filter, "gave no answer", null);
        }
        if (veto.isPresent() && !veto.get().lasting()) {
            temporaryVetoes.accept(filter.name());
        }
        return veto;
    }

    @Override
    public String explain(List<NodeState> failing) {
        String reason = veto(failing.getFirst()).map(Veto::reason).orElse("vetoed by " + filter.name());
        return Filter.on(reason, failing);
    }

    @Override
    public boolean changing() {
        return true;
    }
}
