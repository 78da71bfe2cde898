package io.osmia.simulation;

import io.osmia.network.internal.facts.KnownNetwork;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Sends requests through each machine to each of its backends, and stores rows in both databases. */
final class ShopClients {
    /** In percent of a core. */
    private static final int CAPACITY_OF_A_SERVER = 120;

    private final SimulatedCluster cluster;
    private final ShopWorkloads workloads;

    private final NodeTables tables;
    private int load;
    private int rows;

    ShopClients(SimulatedCluster cluster, ShopWorkloads workloads, NodeTables tables) {
        this.tables = tables;
        this.cluster = cluster;
        this.workloads = workloads;
        cluster.load().limitTasks(CAPACITY_OF_A_SERVER);
    }

    void setLoad(int percent) {
        load = percent;
        cluster.load().set(ShopStack.service("web"), percent);
    }

    /** Why a request fails now. */
    Optional<String> failure() {

        if (!workloads.hasDatabase()) {
            return Optional.of("db does not answer");
        }
        if (workloads.answering("pg").size() < 2) {
            return Optional.of("pg has no majority");
        }
        Rules.require(!tables.byMachine().isEmpty(), "some machine takes requests", "");
        return tables.byMachine().values().stream().distinct().flatMap(table -> failure(table).stream()).findFirst();
    }

    private Optional<String> failure(Map<String, List<String>> table) {
        for (String service : List.of("web", "worker")) {
            List<String> backends = table.get(ShopStack.service(service));
            if (backends == null || !workloads.answering(service).stream().map(ShopWorkloads.Workload::address).toList()
                    .containsAll(backends)) {
                return Optional.of(service + " has no backend, or one that does not answer");
            }
        }
        if (!workloads.primary()
                .equals(table.get(KnownNetwork.roleKey(ShopStack.service("pg"), ShopWorkloads.PRIMARY)))) {
            return Optional.of("pg's role does not lead to its primary alone");
        }
        boolean isOverloaded =
                load > table.getOrDefault(ShopStack.service("web"), List.of()).size() * CAPACITY_OF_A_SERVER;
        return isOverloaded ? Optional.of("web is overloaded") : Optional.empty();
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
