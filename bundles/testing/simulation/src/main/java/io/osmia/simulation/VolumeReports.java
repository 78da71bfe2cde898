package io.osmia.simulation;

import io.osmia.localvolumes.internal.ReportSync;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.osmia.LocalData;
import java.time.Duration;
import java.util.List;

/** The exchange of one node with the leader: it gets the records of its copies, and sends the list of its volumes. */
final class VolumeReports {

    private final SimulatedCluster cluster;
    private final Machine machine;
    private boolean due;

    VolumeReports(SimulatedCluster cluster, Machine machine) {
        this.cluster = cluster;
        this.machine = machine;
    }

    /** The exchange takes place within the next seconds, or in the next session. */
    void request() {
        if (due || !cluster.hasLocalVolumes()) {
            return;
        }
        due = true;
        cluster.after(cluster.chance().millis(0, 5_000), () -> {
            due = false;
            if (machine.isReachable() && cluster.leader() != null) {
                exchange(machine.id(), machine.disk);
            } else if (machine.running()) {
                request();
            }
        });
    }

    /** A node watches its empty volumes, and reports their first file at once. */
    void firstFile() {
        cluster.after(Duration.ofMillis(200), () -> {
            if (machine.isReachable() && cluster.leader() != null) {
                exchange(machine.id(), machine.disk);
            }
        });
    }

    private void exchange(String nodeId, Disk disk) {
        List<LocalData> told = ReportSync.toTell(cluster.view(), nodeId).stream().filter(disk::holds).toList();
        disk.checks.told(told, disk);
        cluster.store().update(cluster.term(), tx -> {
            new ReportSync(tx).report(nodeId, disk.list(told));
            return true;
        });
        if (ReportedVolumes.engine(cluster.view(), nodeId).equals(disk.engine)) {
            cluster.rules().data.oracle.reported(cluster, machine);
        } else {
            disk.reported.clear(); // it has overtaken the session that names the engine, which brings another report
        }
    }
}
