package io.osmia.migrations;

import io.osmia.model.PortList;
import io.osmia.model.TaskFacts;
import io.osmia.store.By;
import io.osmia.store.Exemptions;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Service;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;

/** Stores what earlier releases left open as settings of the cluster, so that the upgrade cuts off no client and no task (rule 5.19). */
final class NetworkDefaults {

    private NetworkDefaults() {}

    static List<Edit> edits(View view) {
        PortList ports = Exemptions.bypassedPorts(view);
        SortedSet<String> unconfined = Exemptions.unconfined(view);
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            ports.addAll(Exemptions.portsOf(service));
            if (Exemptions.isOfTeam(view, service.getSpec().getAnnotations())) {
                unconfined.add(service.getSpec().getAnnotations().getName());
            }
        }
        view.find(Table.TASKS, By.ALL).stream().filter(TaskFacts::isRunning)
                .forEach(task -> task.getStatus().getPortStatus().getPortsList().forEach(ports::add));
        List<Edit> edits = new ArrayList<>();
        if (view.count(Table.NODES) == 1) {
            Rewrites.of(view, Table.CLUSTERS, NetworkDefaults::withWireGuard).forEach(edits::add);
        }
        if (!ports.ranges().equals(Exemptions.bypassedPorts(view).ranges())
                || !unconfined.equals(Exemptions.unconfined(view))) {
            edits.add(Edit.of("cluster", "exemptions", tx -> Exemptions.store(tx, ports, unconfined)));
        }
        return edits;
    }

    /** It takes effect when a second node joins. */
    private static Cluster withWireGuard(Cluster cluster) {
        Cluster.Builder changed = cluster.toBuilder();
        changed.getSpecBuilder().getAnnotationsBuilder().putLabels(NetworkLabels.WIREGUARD,
                cluster.getSpec().getAnnotations().getLabelsOrDefault(NetworkLabels.WIREGUARD, "true"));
        return changed.build();
    }
}
