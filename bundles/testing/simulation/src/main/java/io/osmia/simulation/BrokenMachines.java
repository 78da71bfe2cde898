package io.osmia.simulation;

import io.osmia.model.NodeCondition;
import io.osmia.simulation.OutageOracle.Cause;
import io.osmia.store.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The events of the year in which one machine runs and answers, but cannot do its work. */
final class BrokenMachines {
    /** The node probes its disk, and announces the change. */
    private static final Duration DISK_NOTICED = Duration.ofSeconds(8);
    /** Both ends of a path have to repeat their report. */
    private static final Duration PATH_NOTICED = Duration.ofSeconds(40);
    private static final Duration ROUND = Duration.ofSeconds(5);

    private final SimulatedCluster cluster;
    private final Users users;
    private final ShopWorkloads workloads;
    private final OutageOracle outages;
    private final VersionOracle versions;
    private boolean anyBroken;

    BrokenMachines(SimulatedCluster cluster, ShopWorkloads workloads, OutageOracle outages, VersionOracle versions) {
        this.cluster = cluster;
        this.users = new Users(cluster);
        this.workloads = workloads;
        this.outages = outages;
        this.versions = versions;
    }

    boolean any() {
        return anyBroken;
    }

    /** Its servers crash at the failed writes. That leaves the machine the emptiest, before the leader knows of the fault. */
    void turnReadOnly(Machine machine, Duration time) {
        cluster.history().add("the disk of %s is read-only for %s", machine.id(), time);
        machine.setUnwritable(true);
        for (ShopWorkloads.Workload server : List.copyOf(workloads.all())) {
            if (server.machine().equals(machine.id()) && Set.of("web", "worker").contains(server.service())) {
                outages.allow(Cause.MACHINE, server.service(), YearCalendar.FAILOVER);
                versions.mimicsFlaw(YearCalendar.FAILOVER);
                workloads.exit(server, 1);
            }
        }
        // A task that its data pin to the machine cannot restart.
        outages.allow(Cause.MACHINE, ShopStack.withDataOn(machine), time.plus(YearCalendar.FAILOVER));
        if (!machine.disk.present().isEmpty()) {
            versions.mimicsFlaw(time);
        }
        last(machine, NodeCondition.DISK_UNWRITABLE, DISK_NOTICED, time, () -> machine.setUnwritable(false));
    }

    /** Its tasks do not reach the database. Those that run there already stay. */
    void cutOffFromTasks(Machine machine, Duration time) {
        cluster.history().add("%s is cut off from the tasks of the others for %s", machine.id(), time);
        outages.allow(Cause.MACHINE, "web", time.plus(YearCalendar.FAILOVER));
        versions.mimicsFlaw(time);
        workloads.cutOff(machine.id(), cluster.now().plus(PATH_NOTICED).plus(YearCalendar.SWITCHOVER));
        last(machine, NodeCondition.CUT_OFF, PATH_NOTICED, time, () -> workloads.cutOff("", Instant.MAX));
    }

    private void last(Machine machine, NodeCondition condition, Duration noticed, Duration time, Runnable repair) {
        anyBroken = true;
        cluster.after(noticed, () -> store(machine, condition, true, () -> {}));
        cluster.after(time, () -> {
            repair.run();
            outages.disturb();
            store(machine, condition, false, () -> anyBroken = false);
        });
    }

    /** As the leader does, in each round until it has succeeded. */
    private void store(Machine machine, NodeCondition condition, boolean holds, Runnable then) {
        users.attempt(() -> users.condition(machine.id(), condition, holds));
        if (condition.holds(Objects.requireNonNull(cluster.view().get(Table.NODES, machine.id()))) == holds) {
            then.run();
        } else {
            cluster.after(ROUND, () -> store(machine, condition, holds, then));
        }
    }
}
