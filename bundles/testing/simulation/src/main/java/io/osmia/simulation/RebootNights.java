package io.osmia.simulation;

import io.osmia.addon.reboots.RebootPasses;
import io.osmia.addon.reboots.Window;
import io.osmia.client.reboots.Reboots;
import io.osmia.control.Refusal;
import io.osmia.store.Table;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.MachineBoot;
import io.osmia.wire.osmia.RebootRound;
import io.osmia.wire.swarmkit.ManagerStatus;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec.Availability;
import io.osmia.wire.swarmkit.RaftMemberStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** The nights of the year in which all machines ask for a reboot, also after they have had it. The real add-on drives the rounds. */
final class RebootNights implements AutoCloseable {

    static final LocalTime OPENS = LocalTime.of(1, 0);

    private static final Duration PASS = Duration.ofSeconds(4);
    private static final int PASSES_PER_POLL = 8;

    enum Case {
        QUIET(40), ONE_IS_OFF(5), ONE_DOES_NOT_RETURN(22), DEPLOYMENT(30), GATE_STAYS_SHUT(12),
        MANAGERS_NEED_A_PERSON(25), SET_ASIDE_BY_A_PERSON(10);

        private final Duration window;

        Case(int minutes) {
            window = Duration.ofMinutes(minutes);
        }
    }

    private final SimulatedCluster cluster;
    private final Users users;
    private final ShopWorkloads workloads;
    private final ShopReleases releases;
    private final OutageOracle outages;
    private final SimulatedApi api;
    private final SimulatedController controller;

    /** The machines that have rebooted in this night. */
    private final List<String> rebooted = new ArrayList<>();
    private List<String> managers = List.of();
    private Case tonight = Case.QUIET;
    private boolean isUnderWay;
    private Instant nextPass = Instant.EPOCH;

    RebootNights(SimulatedCluster cluster, ShopWorkloads workloads, ShopReleases releases, OutageOracle outages,
            SimulatedProblems problems) {
        this.cluster = cluster;
        this.users = new Users(cluster);
        this.workloads = workloads;
        this.releases = releases;
        this.outages = outages;
        api = new SimulatedApi(cluster, () -> RebootServices.of(cluster, problems, this));
        controller = new SimulatedController("reboots", api, problems);

    }

    /** Call it when the window opens. */
    void play(Case chosen, Runnable skipToNextNight) {
        tonight = chosen;
        cluster.history().add("reboots: %s", tonight);
        managers = ShopStack.MACHINES.subList(0, 3);
        switch (tonight) {
            case QUIET -> quiet();
            case ONE_IS_OFF -> oneIsOff();
            case ONE_DOES_NOT_RETURN -> oneDoesNotReturn();
            case DEPLOYMENT -> deployment();
            case GATE_STAYS_SHUT -> gateStaysShut(skipToNextNight);
            case MANAGERS_NEED_A_PERSON -> managersNeedAPerson();
            case SET_ASIDE_BY_A_PERSON -> setAside();
        }
    }

    /** The night's backups stop tasks too, which may cause alerts. */
    private void awaitBackups() {
        cluster.run(Duration.ofMinutes(8));
    }

    private void quiet() {
        awaitBackups();
        Instant begun = cluster.now();
        cluster.after(cluster.chance().millis(0, 900_000), cluster::leaderFails);
        night();
        requireRebooted(ShopStack.MACHINES);
        Rules.require(outages.toldSince(begun).isEmpty(), "a planned absence causes no alert",
                outages.toldSince(begun));
        for (String earlier : List.of("reboot-failed reboots", "reboot-postponed reboots")) {
            Rules.require(!outages.wasTold(earlier, cluster.now()), "a complete round ends the alerts of earlier ones",
                    earlier);
        }
    }

    private void oneIsOff() {
        Machine off = cluster.machine(cluster.chance().of(ShopStack.MACHINES));
        outages.allow(OutageOracle.Cause.MACHINE, ShopStack.touchedBy(off), tonight.window.plusMinutes(5));
        off.killMachine();
        night();
        requireRebooted(List.of());
        requireAlert("node-down " + off.id());
        off.start();
    }

    private void oneDoesNotReturn() {
        night();
        requireRebooted(List.of(ShopStack.MACHINES.getFirst()));
        requireAlert("node-down " + rebooted.getFirst());
        requireAlert("reboot-failed reboots");
        cluster.machine(rebooted.getFirst()).start();
    }

    /** The night's job and backups are due as well. */
    private void deployment() {
        releases.pushCommit();
        night();
        Rules.require(!rebooted.isEmpty(), "a round goes on after a deployment", rebooted);
    }

    private void gateStaysShut(Runnable skipToNextNight) {
        awaitBackups();
        ShopWorkloads.Workload member =
                workloads.answering("pg").stream().filter(one -> !workloads.primary().contains(one.address()))
                        .findFirst().orElseThrow();
        workloads.putOutOfOrder(one -> one.service().equals("pg") && one.machine().equals(member.machine()));
        cluster.run(Duration.ofSeconds(15));
        List<ShopWorkloads.Workload> others = workloads.answering("pg");
        night();
        skipToNextNight.run();
        night();
        Rules.require(workloads.answering("pg").containsAll(others), "a shut gate stops no member", rebooted);
        requireAlert("reboot-postponed reboots");
        workloads.putOutOfOrder(_ -> false);
        outages.disturb();
    }

    private void managersNeedAPerson() {
        managers = ShopStack.MACHINES.subList(0, 1 + cluster.chance().below(3));
        autolock(managers.size() == 3);
        night();
        requireRebooted(ShopStack.MACHINES.stream().filter(name -> !managers.contains(name)).toList());
        autolock(false);
    }

    private void autolock(boolean isOn) {
        users.changeCluster(spec -> spec.getEncryptionConfigBuilder().setAutoLockManagers(isOn));
    }

    /** {@link #night} checks that the availability stays. */
    private void setAside() {
        String name = cluster.chance().of(ShopStack.MACHINES);
        Availability aside = cluster.chance().of(List.of(Availability.DRAIN, Availability.PAUSE));
        Set<String> touched = ShopStack.touchedBy(cluster.machine(name));
        outages.allow(OutageOracle.Cause.COMMAND, touched, tonight.window.plusMinutes(5));
        users.change(name, spec -> spec.setAvailability(aside));
        night();
        outages.allow(OutageOracle.Cause.COMMAND, touched, YearCalendar.FAILOVER);
        users.change(name, spec -> spec.setAvailability(Availability.ACTIVE));
    }

    /** Plays the window, the end of a turn that outlasts it, and the waiting time of alerts. */
    private void night() {
        RebootPasses passes =
                new RebootPasses(controller, new Window("0 1 * * *", "UTC", tonight.window), cluster.clock()::now);
        rebooted.clear();
        List<Availability> before = availabilities();
        Duration open = Duration.between(OPENS, LocalTime.ofInstant(cluster.clock().now(), ZoneOffset.UTC));
        Instant end = cluster.now().plus(tonight.window.minus(open));
        for (int pass = 0; cluster.now().isBefore(end) || isUnderWay; pass++) {
            if (pass % PASSES_PER_POLL == 0) {
                releases.poll();
            }
            Rules.require(cluster.now().isBefore(end.plus(Duration.ofMinutes(30))), "a round ends", rebooted);
            if (!cluster.now().isBefore(nextPass)) {
                controller.run(() -> {
                    nextPass = cluster.now().plus(passes.next());
                    isUnderWay = new Reboots(api.client()).round().getStep() != RebootRound.Step.ENDED;
                });
            }
            cluster.machines().stream()
                    .filter(machine -> !machine.running() || availability(machine.id()) == Availability.DRAIN)
                    .forEach(this::allowAbsence);
            cluster.run(PASS);
        }
        cluster.machines().stream().filter(machine -> !machine.running())
                .forEach(off -> outages.allow(OutageOracle.Cause.MACHINE, ShopStack.withDataOn(off),
                        Duration.ofMinutes(3)));
        cluster.run(Duration.ofSeconds(90));
        Rules.require(availabilities().equals(before), "a round restores each availability", availabilities());
    }

    private void allowAbsence(Machine machine) {
        outages.disturb();
        if (machine.disk.has("data")) {
            outages.allow(OutageOracle.Cause.REBOOT, "db", YearCalendar.FAILOVER);
        }
        if (machine.workloads().stream()
                .anyMatch(task -> workloads.isPrimary(task.getServiceId() + "." + task.getSlot()))) {
            outages.allow(OutageOracle.Cause.SWITCHOVER, "pg", YearCalendar.SWITCHOVER);
        }
    }

    /** The answer of a machine's node. */
    MachineBoot reboot(String name, String bootId) {
        Machine machine = cluster.machine(name);
        if (!machine.isReachable()) {
            throw Refusal.precondition("it is disconnected").exception();
        }
        String id = "boot-" + Collections.frequency(rebooted, name);
        if (id.equals(bootId)) {
            cluster.after(Duration.ZERO, () -> reboot(machine));
        }
        return MachineBoot.newBuilder().setId(id).setRebootRequired(true).build();
    }

    private void reboot(Machine machine) {
        cluster.history().add("machine %s reboots", machine.id());
        Rules.require(!rebooted.contains(machine.id()), "a machine reboots once in a window", machine);
        Rules.require(cluster.machines().stream().allMatch(Machine::running), "one machine is away at a time", machine);
        Rules.require(machine.workloads().isEmpty(), "a reboot ends no workload", machine);
        Rules.require(cluster.deployments().all().stream().allMatch(Deployment::hasEnded),
                "a reboot waits for deployments", machine);
        rebooted.add(machine.id());
        machine.killMachine();
        if (tonight != Case.ONE_DOES_NOT_RETURN) {
            cluster.after(cluster.chance().millis(10_000, 150_000), machine::start);
        }
    }

    Node withManagerStatus(Node node) {
        ManagerStatus.Builder status = ManagerStatus.newBuilder().setReachability(
                cluster.machine(node.getId()).running() ? RaftMemberStatus.Reachability.REACHABLE
                        : RaftMemberStatus.Reachability.UNREACHABLE);
        return managers.contains(node.getId()) ? node.toBuilder().setManagerStatus(status).build() : node;
    }

    private List<Availability> availabilities() {
        return ShopStack.MACHINES.stream().map(this::availability).toList();
    }

    private Availability availability(String name) {
        return Objects.requireNonNull(cluster.view().get(Table.NODES, name)).getSpec().getAvailability();
    }

    private void requireRebooted(List<String> names) {
        Rules.require(rebooted.equals(names), "these machines reboot: " + names, rebooted);
    }

    private void requireAlert(String codeAndName) {
        Rules.require(outages.wasTold(codeAndName, cluster.now()), "an alert is open", codeAndName);
    }

    @Override
    public void close() {
        api.close();
    }
}
