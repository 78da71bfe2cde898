package io.osmia.simulation;

import io.osmia.localvolumes.internal.ReportSync;
import io.osmia.localvolumes.internal.VolumeSlot;
import io.osmia.model.TaskFacts;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A user who moves, saves, restores, releases, discards and loses local data, and deploys their services again, in any state and order. */
final class DataOperator {

    private static final Pattern ADVICE =
            Pattern.compile(
                    "osmia volume (release \\w+\\.\\d+( \\w+)?|return \\w+\\.\\d+|move \\w+\\.\\d+ \\w+|restore --overwrite shop)");
    private static final Pattern ENGINE_ADVICE = Pattern.compile("on node (\\w+), which now uses .* --executor (\\w+)");
    private static final Pattern SCALE_ADVICE =
            Pattern.compile("shares a volume with (\\w+)\\.1 .* scale its service down");
    private static final Pattern START_ADVICE = Pattern.compile("osmia service (start \\w+\\.\\d+)");
    private static final Pattern RESTART_ADVICE = Pattern.compile("osmia service restart (\\w+)");

    private final SimulatedCluster cluster;
    private final Users users;
    private final Chance chance;
    private final DataCommands commands;

    /** The ids of the services of {@link #deploy}, by name. */
    private final SortedMap<String, String> ids = new TreeMap<>();
    private int serial;

    DataOperator(SimulatedCluster cluster, Users users) {
        this.cluster = cluster;
        this.users = users;
        this.chance = cluster.chance();
        this.commands = new DataCommands(cluster, users);
    }

    void deploy(String name, String settings) {
        ids.put(name, name + "-" + ++serial);
        users.create(id(name), (settings + " name=" + name).split(" "));
    }

    String id(String name) {
        return Objects.requireNonNull(ids.get(name));
    }

    /** Creates two writers and a reader of one volume, or of the bind mount of a Compose project, in any order. Returns their settings. */
    String deploySharing() {
        String shared = chance.of(List.of("label=loose local-volume=uploads", "volume-policy=stay local-volume=uploads",
                "volume-policy=stay compose=shop local-volume=/shop/uploads"));
        List<String> names = new ArrayList<>(List.of("app", "cron", "reader"));
        Collections.rotate(names, chance.below(3));
        for (String name : names) {
            deploy(name, "stack=shop order=start-first " + shared
                    + (name.equals("reader") ? ":ro" : name.equals("app") && chance.in(3) ? ",queue" : ""));
            cluster.run(chance.millis(0, 20));
        }
        return shared;
    }

    void step() {
        List<Task> writers = cluster.view().find(Table.TASKS, By.ALL).stream()
                .filter(task -> TaskFacts.isWanted(task) && (task.getSlot() != 0 || task.hasJobIteration())
                        && users.hasService(task.getServiceId())
                        && !Disk.written(task).isEmpty())
                .toList();
        if (writers.isEmpty()) {
            return;
        }
        Task task = chance.of(writers);
        String slot = TaskFacts.name(task, "");
        Machine any = anyMachine();
        Machine own = commands.machine(task.getNodeId()).orElse(any);
        users.attempt(() -> {
            switch (chance.below(16)) {
                case 0, 1, 2 -> commands.run("move " + slot + " " + any.id());
                case 3, 4 -> commands.run("restore " + slot + " " + any.id());
                case 5 -> commands.run("backup " + slot + (cluster.chance().in(2) ? " no-room" : ""));
                case 6 -> commands.run("release " + slot);
                case 7 -> commands.run("release " + slot + " " + any.id());
                case 8 -> commands.run("return " + slot);
                case 9 -> delete(own, task.getSlot(), chance.of(Disk.written(task)));
                case 10, 11 -> replaceMachine(own);
                case 12 -> someServices().forEach(name -> restart(name));
                default -> deployAgain();
            }
        });
        cluster.rules().data.oracle.requireProblems(cluster);
    }

    /** For a job, that is another run. */
    void restart(String name) {
        users.set(id(name), (name.equals("job") ? "image=finishing-" : "image=steady-") + ++serial);
    }

    void attempt(String command) {
        users.attempt(() -> commands.run(command));
    }

    /** Of any slot that 'volume local' shows with stale copies. */
    void discard() {
        View view = cluster.view();
        List<String> slots = new ArrayList<>();
        for (SlotVolumes slot : DataSlots.all(view)) {
            if (VolumeSlot.of(slot).read(view).getFormerNodeIdsCount() > 0) {
                slots.add(DataSlots.name(view, slot.getServiceId(), slot.getSlot()));
            }
        }
        if (!slots.isEmpty()) {
            attempt("discard " + chance.of(slots));
            cluster.rules().data.oracle.requireProblems(cluster);
        }
    }

    /** A single container mounts a volume that its node has. */
    void runContainer() {
        Machine machine = anyMachine();
        List<String> volumes = machine.disk.present().stream().filter(name -> !NamedVolumes.isFolder(name)).toList();
        if (!volumes.isEmpty() && machine.isReachable() && machine.disk.reported.containsAll(volumes)) {
            String volume = chance.of(volumes);
            cluster.history().add("a container on %s mounts %s", machine.id(), volume);
            cluster.store().update(cluster.term(), tx -> {
                new ReportSync(tx).mountedByContainer(machine.id(), volume);
                return true;
            });
        }
    }

    private Machine anyMachine() {
        return chance.of(List.copyOf(cluster.machines()));
    }

    private List<String> someServices() {
        return ids.keySet().stream().filter(_ -> !chance.in(3)).toList();
    }

    private void deployAgain() {
        List<ServiceSpec> specs = someServices().stream()
                .map(name -> Objects.requireNonNull(cluster.view().get(Table.SERVICES, id(name))).getSpec()).toList();
        specs.forEach(spec -> users.removeService(id(spec.getAnnotations().getName())));
        cluster.run(chance.millis(0, 10_000));
        if (chance.in(4)) {
            replaceMachine(anyMachine());
        }
        for (ServiceSpec spec : specs) {
            String name = spec.getAnnotations().getName();
            ids.put(name, name + "-" + ++serial);
            cluster.history().add("%s is deployed again", id(name));
            users.create(id(name), false, _ -> spec.toBuilder());
        }
    }

    /** Reboots the machine without a volume that one of its workloads writes. */
    void rebootWithout(Machine machine, String volume) {
        Task writer = machine.workloads().stream().filter(task -> Disk.written(task).contains(volume)).findFirst()
                .orElseThrow(() -> new IllegalArgumentException("nothing writes " + volume + " on " + machine.id()));
        delete(machine, writer.getSlot(), volume);
    }

    private void delete(Machine machine, long slot, String volume) {
        List<Task> tasks = cluster.view().find(Table.TASKS, By.node(machine.id())).stream()
                .filter(task -> WriteOracle.isWanted(cluster, task) && Disk.written(task).contains(volume)).toList();
        boolean established =
                tasks.stream().anyMatch(task -> keeps(machine, task, volume))
                        && tasks.stream().allMatch(TaskFacts::isRunning)
                        && machine.disk.reported.contains(volume);
        cluster.history().add("%s starts anew without its volume %s", machine.id(), volume);
        machine.killMachine();
        machine.disk.delete(volume);
        cluster.rules().data.oracle.deleted(machine, slot, volume, established);
        machine.start();
        machine.reportVolumes();
    }

    /** Whether the task and its successor write data that count, in the machine's present engine. */
    private boolean keeps(Machine machine, Task task, String volume) {
        Service service = Objects.requireNonNull(cluster.view().get(Table.SERVICES, task.getServiceId()));
        return WriteOracle.policy(cluster, service.getSpec()) != VolumePolicy.DISPOSABLE
                && WriteOracle.wouldWrite(service, task.getSlot(), volume) && machine.tasks().contains(task.getId())
                && machine.diskOf(task).equals(machine.disk);
    }

    /** The new node is the old machine, or has an empty disk. */
    private void replaceMachine(Machine old) {
        Machine next = cluster.machine("n" + ++serial);
        users.removeNode(old.id());
        if (!old.disk.engine.isEmpty()) {
            next.useEngine(old.disk.engine);
        }
        if (chance.in(2)) {
            next.disk.copyMachine(old.disk);
        }
        cluster.history().add("node %s is removed, and %s joins with %s", old.id(), next.id(),
                next.disk.present());
        next.describe(machine -> machine.setResources(old.resources()));
        users.join(next.id());
        next.reportVolumes();
    }

    /** After the faults, runs the commands that waiting tasks and problems advise. They have to end those conditions. */
    void resolve() {
        if (!cluster.hasLocalVolumes()) {
            return;
        }
        followAllAdvice();
        scaleObstaclesAway();
        commands.awaitGate();
        cluster.rules().data.requireResolved(cluster);
    }

    /** No operation stops a disposable task. If the advised one has failed for that in each round, the user does what its error says. */
    private void scaleObstaclesAway() {
        SortedSet<String> away = new TreeSet<>();
        while (!DataSlots.busy(cluster.view()).isEmpty()) {
            Matcher advice = SCALE_ADVICE.matcher(commands.lastError());
            if (!advice.find()) {
                break;
            }
            String service = id(advice.group(1));
            if (DataUse.policy(cluster.view(), service) != VolumePolicy.DISPOSABLE || !away.add(service)) {
                break;
            }
            users.set(service, "replicas=0");
            followAllAdvice();
        }
        away.forEach(service -> users.set(service, "replicas=1"));
    }

    private void followAllAdvice() {
        for (int quiet = 0, rounds = 0; quiet < 2 && rounds < 40; rounds++) {
            ids.values().stream().filter(this::isPaused)
                    .forEach(service -> users.set(service, "image=steady-last", "on-failure=continue"));
            cluster.run(Duration.ofSeconds(30));
            cluster.rules().data.oracle.requireProblems(cluster);
            List<String> messages = Stream.concat(cluster.view().find(Table.TASKS, By.ALL).stream()
                    .filter(task -> TaskFacts.isAlive(task) && !TaskFacts.isRunning(task))
                    .map(task -> task.getServiceAnnotations().getName() + " "
                            + task.getStatus().getErr().replace("SLOT", DataUse.of(cluster.view(), task).slotName())),
                    problems().stream()).toList();
            followAdvice(messages, rounds >= 10);
            quiet = messages.isEmpty() ? quiet + 1 : 0;
        }
    }

    private List<String> problems() {
        return cluster.rules().data.oracle.problems(cluster).stream().map(problem -> problem.name() + " " + problem)
                .toList();
    }

    /** Whether 'volume local' lists a slot with the uploads on a node on which this service waits. */
    private boolean hasWriter(String reader) {
        View view = cluster.view();
        List<String> nodes = view.find(Table.TASKS, By.service(id(reader))).stream()
                .filter(task -> TaskFacts.isAlive(task) && !TaskFacts.isRunning(task)).map(Task::getNodeId).toList();
        return DataSlots.all(view).stream().map(slot -> VolumeSlot.of(slot).read(view))
                .anyMatch(slot -> nodes.contains(slot.getNodeId())
                        && slot.getVolumesList().stream().anyMatch(name -> name.endsWith("uploads")));
    }

    /** A workload that dies during an update pauses it until the user acts. */
    private boolean isPaused(String service) {
        return cluster.view().get(Table.SERVICES, service) instanceof Service found
                && List.of(UpdateState.PAUSED, UpdateState.ROLLBACK_PAUSED)
                        .contains(found.getUpdateStatus().getState());
    }

    /** Runs one command for each set of data, since it changes the advice for their other users. A reader gives its data up late. */
    private void followAdvice(List<String> messages, boolean late) {
        SortedMap<String, List<String>> advised = new TreeMap<>();
        for (String message : messages) {
            String service = message.split(" ", 2)[0];
            // A reader's node does not know the writers. They usually wait too, and their own advice comes first.
            String named = late && message.contains("WRITER") && hasWriter(service)
                    ? message.replace("WRITER", chance.of(List.of("app.1", "cron.1", "job.0")))
                    : message;
            List<String> lines =
                    ADVICE.matcher(named).results().map(match -> match.group(1).replace(" --overwrite", "")).toList();
            for (String command : lines) {
                advised.computeIfAbsent(command.split(" ", 3)[1].replaceFirst("cron.1|job.0|shop", "app.1"),
                        _ -> new ArrayList<>())
                        .add(command);
            }
            START_ADVICE.matcher(message).results().forEach(match -> attempt(match.group(1)));
            RESTART_ADVICE.matcher(message).results().forEach(match -> restart(match.group(1)));
            ENGINE_ADVICE.matcher(message).results().filter(_ -> chance.in(4))
                    .forEach(match -> cluster.machine(match.group(1)).useEngine(match.group(2)));
            if (late && lines.isEmpty() && message.contains("osmia.volumes=disposable")) {
                users.set(id(service), "volume-policy=disposable");
            }
        }
        for (List<String> lines : advised.values()) {
            String refusal = runAdvised(chance.of(lines)).orElse("");
            if (late) {
                ADVICE.matcher(refusal).results().map(match -> match.group(1))
                        .filter(command -> command.startsWith("release")).forEach(this::runAdvised);
            }
        }
    }

    /** Returns the refusal. */
    private Optional<String> runAdvised(String command) {
        return users.attempt(() -> commands.run(command.replace("NODE", anyMachine().id())));
    }
}
