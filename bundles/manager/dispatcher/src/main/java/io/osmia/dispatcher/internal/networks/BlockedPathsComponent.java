package io.osmia.dispatcher.internal.networks;

import io.osmia.api.notification.ProblemReports;
import io.osmia.model.NodeCondition;
import io.osmia.roles.Leadership;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.wire.swarmkit.Node;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Reports {@link BlockedPaths} as problems, and stores them as conditions of nodes. It is a component of its own, so that networks do not wait for the list of problems. */
@Component(service = {}, immediate = true)
public final class BlockedPathsComponent {

    private final Ticker ticker;

    @Activate
    public BlockedPathsComponent(@Reference NodeNetworksComponent networks, @Reference Store store,
            @Reference Leadership leadership, @Reference ProblemReports reports) {
        ticker = new Ticker("network-paths", BlockedPaths.ROUND,
                () -> networks.paths().nextRound(store.view())
                        .ifPresent(verdict -> {
                            reports.report("network-paths", verdict.problems());
                            mark(store, leadership.term(), verdict.cutOff());
                        }));
    }

    /** Does not wait for the writes; the next round repeats those that have failed. */
    private static void mark(Store store, long term, Set<String> cutOff) {
        for (Node node : store.view().find(Table.NODES, By.ALL)) {
            boolean holds = cutOff.contains(node.getId());
            if (NodeCondition.CUT_OFF.holds(node) != holds) {
                var _ = store.submit(term, tx -> tx.get(Table.NODES, node.getId()) instanceof Node latest
                        ? tx.update(Table.NODES, NodeCondition.CUT_OFF.in(latest, holds))
                        : node);
            }
        }
    }

    @Deactivate
    void stop() {
        ticker.close();
    }
}
