package io.osmia.simulation;

import static io.osmia.store.RecordKind.JOB_RUNS;
import io.osmia.availability.RoleHolders;
import io.osmia.dispatcher.internal.networks.NetworkFacts;
import io.osmia.localvolumes.internal.DataProblems;
import io.osmia.localvolumes.internal.SlotGaps;
import io.osmia.model.DataClaims;
import io.osmia.model.NodeCondition;
import io.osmia.model.StopCause;
import io.osmia.model.TaskRole;
import io.osmia.orchestrator.SpecHistory;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.wire.ProbeDetails;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.osmia.VolumeOperation;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec.Availability;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.UpdateStatus.UpdateState;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs a scenario line by line, and writes the cluster's state under each {@code show}. {@link #play(String)} lists the
 * commands.
 *
 * <p>There are no faults except those in the script, and messages have almost no delay.
 */
public final class Script {

    private static final String INDENT = "    ";

    private SimulatedCluster cluster = new SimulatedCluster(1);
    private Users users = new Users(cluster);

    private DataCommands data = new DataCommands(cluster, users);
    private @Nullable SimulatedProblems problems;
    private @Nullable TrafficPaths paths;

    private Script() {}

    /**
     * The same text with the state under each {@code show}, and the reason under each command that the API refuses.
     *
     * <pre>
     * new cluster                      another scene: nothing of the former one is left
     * cluster history=2                how many ended tasks a slot keeps, else 3
     * cluster volume-policy=stay       the policy of the services that set none
     * nodes a b c                      three machines join
     * networks back ingress            two networks are made; published ports lead through 'ingress'; also: remove-network back
     * project shop /shop/data          the folder is within the project of the services with compose=shop
     * machine a has memory=8g ...      also: cpus=4, gpus=2, platform=linux/arm64, software=docker for a stock engine
     * machine a uses podman            its node restarts with that engine
     * machine a hides|shows files      in between, its volumes are reported as empty, as if they had got their files later
     * machine a loses data             it reboots without that volume or folder of a running writer
     * machine a fails|returns          agent a fails|returns, network a fails|returns, engine a fails|returns
     * node a drain|pause|active        also: node a label colour=red, node a remove, node a disk full|stalled|unnoticed|unwritable|free, node a paths blocked|open
     * image steady-1 deleted|pushed    in between, only the machines that have pulled it can prepare its tasks
     * service web replicas=3 ...       create; 'global' for one on each node
     * service sum completions=9 ...    a job; also: concurrent=2, 'global-job' for one on each node
     * service sum ... every=1m         a periodic job; also: schedule=@hourly, overlap=queue, missed=skip, timeout=5s, suspended=true
     * run sum                          a run of a periodic job by hand; show runs: the runs of all of them
     * service web autoscale=max=9,...  replicas by load; show scaling: the changes of all services
     * load web 560                     the processor load of all its tasks together, in percent of a core
     * node a busy 80                   the CPU load of its machine in percent, for strategy=least-loaded
     * statistics a fails|returns       the node reports no usage
     * rebalance web max-moves=2        without a name, all services
     * update web image=broken ...      change; also: rollback web, promote web, remove web
     * deploy atomic; web image=x; ...  a deployment of the stack 'shop': see {@link Deployments#submit}; also: cancel, show deployments
     * cluster deployments              the loop for deployments runs without one, for the deadlines of updates
     * task web.1 fails|completes       its workload ends by itself; web.1@steady-2: the task with that image
     * task db.1 ready|unready|busy     the result of its probe, if the service is 'probed'; also: task db.1 role|promoted|late primary
     * allow db                         --allow-unavailable for the update of a service, or the drain of a node
     * move db.1 b                      also: restore db.1 b, release db.1 [b], return db.1, discard db.1
     * backup db.1 [unattended] [no-room]  also of a stack; restart|stop|start db.1; these and a move take allow-unavailable
     * write|delete VOLUME NODE         by hand; show data: the files; also: show data problems, show data advice
     * show data operations             the last move or restore of each slot, with its error; also: show slot gaps
     * leader dies                      another one takes over some seconds later
     * clock +2h                        the time of day is set, here forward
     * after 30s                        time passes
     * converge                         waits until all services run; fails if they do not, or a data problem remains
     * repeat 3 after 1m; run sum       commands, several times
     * together run sum; node a drain   commands between which no loop runs
     * alerts                           a receiver of alerts is added; show alerts: the new ones
     * show problems                    after the command alerts: the problems with their failed tasks and effects
     * show workloads                   the healthy workloads on the machines; show updates: the states of the updates
     * show traffic                     the tasks that the leader lets nodes connect to
     * tables                           the machines follow their networks; show tables: where their ports and names lead
     * show addresses                   those of the workloads on the machines; show roles: the tasks to which roles lead
     * show preemptions                 the tasks that have given way since the last such command
     * show stops                       the causes of the stored tasks that were stopped or have ended
     * show history                     the revisions of all services
     * show                             all tasks that are wanted; show all: the ended ones too; show nodes: nodes and their load
     * </pre>
     *
     * <p>{@link Settings} has the words for services, {@link Program} those for images.
     *
     * @throws IllegalArgumentException with the line that is not understood
     */
    public static String play(String text) {
        Script script = new Script();
        List<String> transcript = new ArrayList<>();
        for (String line : text.lines().toList()) {
            if (line.startsWith(INDENT)) {
                continue; // what came of it the last time
            }
            transcript.add(line);
            if (line.startsWith("show")) {
                script.show(line).forEach(shown -> transcript.add(INDENT + shown));
            } else if (!line.isBlank() && !line.startsWith("#")) {
                try {
                    script.users.attempt(() -> script.run(List.of(line.split(" +"))))
                            .ifPresent(refusal -> transcript.add(INDENT + refusal));
                } catch (RuntimeException e) {
                    throw new IllegalArgumentException(line + ": " + e.getMessage(), e);
                }
            }
        }
        return String.join("\n", transcript) + "\n";
    }

    private void run(List<String> words) {
        execute(words);
        if (paths != null) {
            paths.tick();
        }
        cluster.run(Duration.ZERO);
        cluster.rules().data.oracle.requireProblems(cluster);
    }

    private void execute(List<String> words) {
        String name = words.size() > 1 ? words.get(1) : "";
        List<String> more = words.size() > 2 ? words.subList(2, words.size()) : List.of();
        switch (words.getFirst()) {
            case "new" -> {
                cluster = new SimulatedCluster(1);
                users = new Users(cluster);
                data = new DataCommands(cluster, users);
                paths = null;
            }
            case "alerts" -> problems = new SimulatedProblems(cluster, Duration.ofMinutes(30));
            case "tables" -> paths = new TrafficPaths(cluster);
            case "repeat" -> Collections.nCopies(Integer.parseInt(name), String.join(" ", more).split("; ")).stream()
                    .flatMap(Stream::of).forEach(command -> run(List.of(command.split(" "))));
            case "together" -> Stream.of(String.join(" ", words.subList(1, words.size())).split("; "))
                    .forEach(command -> execute(List.of(command.split(" "))));
            case "cluster" -> configureCluster(name);
            case "nodes" -> words.subList(1, words.size()).forEach(users::join);
            case "networks" -> words.subList(1, words.size())
                    .forEach(network -> users.network(network, network.equals("ingress")));
            case "remove-network" -> users.removeNetwork(name);
            case "project" -> users.projectFolder(name, more.getFirst());
            case "node" -> node(name, more);
            case "image" -> image(name, more.getFirst());
            case "machine" -> machine(cluster.machine(name), more);
            case "agent" -> fate(more, () -> cluster.machine(name).kill(), () -> cluster.machine(name).start());
            case "engine" ->
                fate(more, () -> cluster.machine(name).stopEngine(), () -> cluster.machine(name).startEngine());
            case "network" -> fate(
                    more, () -> cluster.machine(name).cutOff(true), () -> cluster.machine(name).cutOff(false));
            case "service" -> users.create(
                    name, more.contains("global"), spec -> Settings.set(Settings.usual(spec), more));
            case "update" -> users.update(name, spec -> Settings.set(spec, more));
            case "load" -> cluster.load().set(name, Long.parseLong(more.getFirst()));
            case "statistics" -> cluster.load().silence(name, more.equals(List.of("fails")));
            case "move", "restore", "release", "return", "discard", "backup", "restart", "stop", "start" ->
                data.run(String.join(" ", words));
            case "write" -> {
                cluster.machine(more.getFirst()).disk.volume(name).add("by hand");
                cluster.machine(more.getFirst()).reportVolumes();
            }
            case "delete" -> cluster.machine(more.getFirst()).disk.delete(name);
            case "run" -> users.run(name);
            case "rebalance" -> users.rebalance(name.isEmpty() ? List.of() : List.of(name),
                    more.isEmpty() ? 0 : Long.parseLong(more.getFirst().replace("max-moves=", "")));
            case "deploy", "deploy;" -> cluster.deployments().submit(String.join(" ", words));
            case "visitors" -> cluster.deployments().visit(name, more);
            case "cancel" -> cluster.deployments().cancel();
            case "rollback" -> users.rollBack(name);
            case "promote" -> users.promote(name);
            case "remove" -> users.removeService(name);
            case "task" -> task(name, more);
            case "allow" -> users.allowStops(name);
            case "leader" -> cluster.leaderFails();
            case "clock" -> cluster.setClock(name.startsWith("-")
                    ? Settings.time(name.substring(1)).negated()
                    : Settings.time(name.substring(1)));
            case "after" -> cluster.run(Settings.time(name));
            case "converge" -> {
                Outcome.await(cluster);
                cluster.rules().data.requireResolved(cluster);
            }
            default -> throw new IllegalArgumentException("nobody knows '" + words.getFirst() + "'");
        }
    }

    private void configureCluster(String setting) {
        String[] parts = setting.split("=", 2);
        switch (parts[0]) {
            case "deployments" -> cluster.deployments().enable();
            case "history" -> users.keepHistory(Long.parseLong(parts[1]));
            case "volume-policy" -> users.labelCluster(ServiceSettings.VOLUMES.key(), parts[1]);
            default -> throw new IllegalArgumentException("a cluster has no setting '" + parts[0] + "'");
        }
    }

    private void image(String name, String event) {
        switch (event) {
            case "deleted" -> cluster.images().delete(name);
            case "pushed" -> cluster.images().push(name);
            default -> throw new IllegalArgumentException("an image is deleted or pushed, not '" + event + "'");
        }
    }

    private static void fate(List<String> more, Runnable fails, Runnable otherwise) {
        (more.equals(List.of("fails")) ? fails : otherwise).run();
    }

    private void machine(Machine machine, List<String> more) {
        if (more.getFirst().equals("has")) {
            machine.describe(description -> Settings.set(description, more.subList(1, more.size())));
        } else if (more.getFirst().equals("uses")) {
            machine.useEngine(more.get(1));
        } else if (more.getFirst().equals("loses")) {
            new DataOperator(cluster, users).rebootWithout(machine, more.get(1));
        } else if (more.getLast().equals("files")) {
            machine.disk.reportEmpty(more.getFirst().equals("hides"));
            machine.reportVolumes();
        } else {
            fate(more, machine::killMachine, machine::start);
        }
    }

    private void node(String name, List<String> more) {
        switch (more.getFirst()) {
            case "label" -> {
                String[] label = more.get(1).split("=", 2);
                users.change(name, spec -> spec.getAnnotationsBuilder().putLabels(label[0], label[1]));
            }
            case "busy" -> cluster.load().setMachine(name, Integer.parseInt(more.get(1)));
            case "remove" -> users.removeNode(name);
            case "disk" -> users.disk(name, more);
            case "paths" -> users.condition(name, NodeCondition.CUT_OFF, more.contains("blocked"));
            default -> users.change(
                    name,
                    spec -> spec.setAvailability(Availability.valueOf(more.getFirst().toUpperCase(Locale.ROOT))));
        }
    }

    private void task(String slot, List<String> more) {
        List<SimulatedTask> found =
                cluster.machines().stream().flatMap(machine -> machine.runningTasks(slot).stream()).toList();
        if (found.isEmpty()) {
            throw new IllegalArgumentException("nothing runs as " + slot);
        }
        SimulatedTask task = found.getFirst();
        List<String> roles = more.subList(1, more.size());
        switch (more.getFirst()) {
            case "ready", "unready" -> task.setReady(more.contains("ready"));
            case "busy" -> task.setBusy();
            case "role" -> task.setRoles(roles);
            case "promoted" -> task.setRoles(roles, new ProbeDetails(false, List.of(), roles));
            case "late" -> task.setRoles(List.of(), new ProbeDetails(false, roles, List.of()));
            default -> fate(more, () -> task.end(1), () -> task.end(0));
        }
    }

    private List<String> show(String line) {
        List<String> lines = switch (line) {
            case "show data" -> cluster.machines().stream().flatMap(machine -> machine.disk.present().stream()
                    .map(volume -> volume + " on " + machine.id() + ", files: " + machine.disk.files(volume).size()
                            + (new DataRecord(cluster.view(), volume).staleNodes().contains(machine.id())
                                    ? ", stale"
                                    : "")))
                    .toList();
            case "show data problems" -> new DataProblems(cluster.view()).all().stream()
                    .map(problem -> problem.code() + ": " + problem.cause()).toList();
            case "show data advice" -> new DataProblems(cluster.view()).all().stream()
                    .map(problem -> problem.name() + ": " + problem.nextStep() + " (" + problem.command() + ")")
                    .toList();
            case "show slot gaps" -> new SlotGaps(cluster.view()).all().stream()
                    .map(problem -> problem.code() + ": " + problem.cause() + " (" + problem.command() + ")").toList();
            case "show data operations" -> operations();
            case "show traffic" -> cluster.view().find(Table.TASKS, By.ALL).stream()
                    .filter(task -> NetworkFacts.serves(cluster.view(), task)).map(this::line).sorted().toList();
            case "show workloads" -> cluster.machines().stream().flatMap(machine -> machine.workloads().stream())
                    .map(task -> slot(task) + " on " + task.getNodeId() + ", "
                            + task.getSpec().getContainer().getImage())
                    .sorted().toList();
            case "show updates" -> updates();
            case "show tables" -> Objects.requireNonNull(paths, "no command 'tables'").lines();
            case "show addresses" -> cluster.machines().stream().flatMap(machine -> machine.workloads().stream())
                    .map(task -> Rules.slot(task) + " on " + task.getNodeId() + ", "
                            + task.getSpec().getContainer().getImage() + ": " + task.getNetworks(0).getAddresses(0))
                    .sorted().toList();
            case "show roles" -> cluster.view().find(Table.TASKS, By.ALL).stream()
                    .flatMap(task -> RoleHolders.rolesOf(cluster.view(), task).stream()
                            .map(role -> role + ": " + Rules.slot(task) + " on " + task.getNodeId()))
                    .sorted().toList();
            case "show preemptions" -> cluster.rules().priorities.takePreemptions();
            case "show stops" -> cluster.view().find(Table.TASKS, By.ALL).stream()
                    .flatMap(task -> StopCause.of(task).map(cause -> Rules.slot(task) + ": " + cause.text()).stream())
                    .toList();
            case "show nodes" -> nodes();
            case "show scaling" -> scaling();
            case "show alerts" -> Objects.requireNonNull(problems, "no command 'alerts'").takeAlerts();
            case "show problems" -> Objects.requireNonNull(problems, "no command 'alerts'").lines();
            case "show deployments" -> cluster.deployments().lines();
            case "show runs" -> runs();
            case "show history" -> history();
            default -> tasks(line.equals("show all"));
        };
        return lines.isEmpty() ? List.of("nothing") : lines;
    }

    private List<String> operations() {
        List<String> lines = new ArrayList<>();
        for (SlotVolumes slot : DataSlots.all(cluster.view())) {
            if (slot.hasOperation()) {
                VolumeOperation last = slot.getOperation();
                lines.add(DataSlots.name(cluster.view(), slot.getServiceId(), slot.getSlot()) + " " + last.getKind()
                        + " " + last.getStep() + (last.getError().isEmpty() ? "" : ": " + last.getError()));
            }
        }
        return lines;
    }

    private List<String> scaling() {
        return RecordKind.SCALE_HISTORY.keys(cluster.view()).stream()
                .flatMap(id -> RecordKind.SCALE_HISTORY.get(cluster.view(), id).getChangesList().stream()
                        .map(change -> id + " "
                                + LocalTime.ofInstant(Times.of(change.getTime()), ZoneOffset.UTC).withNano(0) + " "
                                + change.getFrom() + " to " + change.getTo() + ": " + change.getReason()))
                .toList();
    }

    private List<String> history() {
        return cluster.view().find(Table.SERVICES, By.ALL).stream()
                .flatMap(service -> SpecHistory.of(cluster.view(), service).stream()
                        .map(revision -> service.getId() + " " + revision.getNumber() + " by " + revision.getAuthor()
                                + ": " + revision.getSpec().getTask().getContainer().getImage()))
                .toList();
    }

    private List<String> runs() {
        return JOB_RUNS.keys(cluster.view()).stream()
                .flatMap(id -> JOB_RUNS.get(cluster.view(), id).getRunsList().stream()
                        .map(run -> id + " " + LocalTime.ofInstant(Times.of(run.getDue()), ZoneOffset.UTC) + " "
                                + run.getResult()))
                .toList();
    }

    private List<String> updates() {
        List<String> lines = new ArrayList<>();
        for (Service service : cluster.view().find(Table.SERVICES, By.ALL)) {
            if (service.hasUpdateStatus() && service.getUpdateStatus().getState() != UpdateState.UNKNOWN) {
                lines.add(service.getId() + ": " + service.getUpdateStatus().getState()
                        + (service.getUpdateStatus().getMessage().matches("(waiting|rebalance).*")
                                ? ", " + service.getUpdateStatus().getMessage()
                                : ""));
            }
        }
        return lines;
    }

    private List<String> tasks(boolean all) {
        List<String> lines = updates();
        cluster.view().find(Table.TASKS, By.ALL).stream()
                .filter(task -> all || Rules.wanted(task))
                .sorted(Comparator.comparing(this::slot).thenComparing(Task::getId))
                .map(this::line)
                .forEach(lines::add);
        return lines;
    }

    private boolean hasSlot(Task task) {
        Service service = cluster.view().get(Table.SERVICES, task.getServiceId());
        return task.getSlot() != 0 || (service != null && service.getSpec().hasReplicatedJob());
    }

    private String slot(Task task) {
        return hasSlot(task) ? task.getServiceId() + "." + task.getSlot() : Rules.slot(task);
    }

    private String line(Task task) {
        String where = task.getNodeId().isEmpty() || !hasSlot(task) ? "" : " on " + task.getNodeId();
        TaskRole role = Rules.wanted(task) ? StagingRules.role(cluster.view(), task) : TaskRole.LIVE;
        String why = task.getStatus().getErr().isEmpty() ? "" : ": " + task.getStatus().getErr();
        return slot(task) + " " + task.getStatus().getState() + where + ", "
                + task.getSpec().getContainer().getImage()
                + (role == TaskRole.LIVE ? "" : " (" + role.name().toLowerCase(Locale.ROOT) + ")")
                + (DataClaims.of(task).getRejoins() ? ", rejoins" : "") + why;
    }

    private List<String> nodes() {
        return cluster.view().find(Table.NODES, By.ALL).stream().map(this::line).toList();
    }

    private String line(Node node) {
        String load = cluster.view().find(Table.TASKS, By.node(node.getId())).stream()
                .filter(task -> Rules.wanted(task) && !Rules.ended(task))
                .collect(Collectors.groupingBy(Task::getServiceId, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(service -> service.getKey() + " " + service.getValue())
                .collect(Collectors.joining(", "));
        Availability availability = node.getSpec().getAvailability();
        return node.getId() + " " + node.getStatus().getState()
                + (availability == Availability.ACTIVE ? "" : ", " + availability) + ": "
                + (load.isEmpty() ? "nothing" : load);
    }
}
