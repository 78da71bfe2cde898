package io.osmia.simulation;

import io.osmia.dispatcher.internal.networks.NetworkFacts;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Sends requests to each backend that the nodes are told of, and stores rows in both databases. */
final class ShopClients {
    /** In percent of a core. */
    private static final int CAPACITY_OF_A_SERVER = 120;

    private final SimulatedCluster cluster;
    private final ShopWorkloads workloads;

    /** By service, the ids of the tasks in the tables of the nodes. */
    private final Map<String, List<String>> backends = new TreeMap<>();
    private long tableVersion;
    private int load;
    private int rows;

    ShopClients(SimulatedCluster cluster, ShopWorkloads workloads) {
        this.cluster = cluster;
        this.workloads = workloads;
    }

    void setLoad(int percent) {
        load = percent;
        cluster.load().set("web", percent);
    }

    /** Why a request fails now. */
    Optional<String> failure() {
        updateTables();
        if (!workloads.hasDatabase()) {
            return Optional.of("db does not answer");
        }
        if (workloads.answering("pg").size() < 2) {
            return Optional.of("pg has no majority");
        }
        for (Map.Entry<String, List<String>> service : backends.entrySet()) {
            if (service.getValue().isEmpty() || !service.getValue().stream().allMatch(workloads::answers)) {
                return Optional.of(service.getKey() + " has no backend, or one that does not answer");
            }
        }
        boolean isOverloaded = load > backends.getOrDefault("web", List.of()).size() * CAPACITY_OF_A_SERVER;
        return isOverloaded ? Optional.of("web is overloaded") : Optional.empty();
    }

    /** Stands for the leader's feed to the nodes. No machine of the year is cut off, so all have the same table. */
    private void updateTables() {
        View view = cluster.view();
        if (tableVersion == view.version()) {
            return;
        }
        tableVersion = view.version();
        for (String service : List.of("web", "worker")) {
            backends.put(service, view.find(Table.TASKS, By.service(service)).stream()
                    .filter(task -> NetworkFacts.serves(view, task)).map(Task::getId).toList());
        }
    }

    /** Reads the last confirmed row, and writes the next. Call it only while requests succeed. */
    void writeRow() {
        for (String database : List.of("db", "pg")) {
            List<Set<String>> copies = workloads.answering(database).stream().map(ShopWorkloads.Workload::process)
                    .map(member -> member.disk().volume(Disk.written(member.task()).getFirst())).toList();
            Rules.require(rows == 0 || copies.stream().anyMatch(files -> files.contains("row " + rows)),
                    "no confirmed row is lost", database);
            for (Set<String> files : copies) {
                files.remove("row " + rows);
                files.add("row " + (rows + 1));
            }
        }
        rows++;
    }
}
