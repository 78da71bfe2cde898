package io.osmia.simulation;

import io.osmia.network.internal.facts.KnownNetwork;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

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

    /** By the key of their service, why requests fail now. */
    SortedMap<String, String> failures() {
        SortedMap<String, String> failures = new TreeMap<>();
        if (!workloads.hasDatabase()) {
            failures.put("db", "db does not answer");
        }
        if (workloads.answering("pg").size() < 2) {
            failures.put("pg", "pg has no majority");
        }
        Rules.require(!tables.byMachine().isEmpty(), "some machine takes requests", "");
        tables.byMachine().values().stream().distinct().forEach(table -> addFailures(table, failures));
        return failures;
    }

    private void addFailures(Map<String, List<String>> table, Map<String, String> failures) {
        for (String service : List.of("web", "worker")) {
            List<String> backends = table.get(ShopStack.service(service));
            if (backends == null || !workloads.answering(service).stream().map(ShopWorkloads.Workload::address).toList()
                    .containsAll(backends)) {
                failures.putIfAbsent(service, service + " has no backend, or one that does not answer");
            }
        }
        if (!workloads.primary()
                .equals(table.get(KnownNetwork.roleKey(ShopStack.service("pg"), ShopWorkloads.PRIMARY)))) {
            failures.putIfAbsent("pg", "pg's role does not lead to its primary alone");
        }
        if (load > table.getOrDefault(ShopStack.service("web"), List.of()).size() * CAPACITY_OF_A_SERVER) {
            failures.putIfAbsent("web", "web is overloaded");
        }
    }

    /** Whether the other slots of the service can take the requests of this one. */
    boolean canSpare(String service, String slot) {
        long others = workloads.answering(service).stream().map(ShopWorkloads.Workload::slot)
                .filter(other -> !other.equals(slot)).distinct().count();
        return others > 0 && (!service.equals("web") || load <= others * CAPACITY_OF_A_SERVER);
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
