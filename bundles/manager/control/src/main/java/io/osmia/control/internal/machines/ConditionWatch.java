package io.osmia.control.internal.machines;

import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.NodeCondition;
import io.osmia.model.TaskFacts;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.transport.NodeCallRegistry;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures all nodes regularly, stores their conditions, and reports them as problems. */
final class ConditionWatch implements AutoCloseable {

    /** Problem: periodic work or a control loop of a node has failed five times in a row. */
    private static final String LOOP_FAILING_CODE = "loop-failing";
    /** Problem: a node is running, but one of its components does not work. */
    private static final String DEGRADED_CODE = "node-degraded";

    /** Problem: a node sends heartbeats, but has missed five measurements in a row. */
    private static final String UNMEASURED_CODE = "node-unmeasured";
    /** Problem: a node's disk is running out of space. */
    private static final String DISK_LOW_CODE = "disk-low";
    /** Problem: a node has no disk space or no inodes for new tasks. */
    private static final String DISK_FULL_CODE = "disk-full";
    /** Problem: a write to a node's state directory has not finished for 10 s. */
    private static final String DISK_STALLED_CODE = "disk-stalled";
    /** Problem: a write to a node's state directory fails, as on a read-only file system. */
    private static final String DISK_UNWRITABLE_CODE = "disk-unwritable";
    /** Problem: a node's memory is nearly used up. */
    private static final String MEMORY_LOW_CODE = "memory-low";
    /** Problem: a node's machine is under sustained CPU, memory or I/O pressure, or keeps OOM-killing processes. */
    private static final String PRESSURE_CODE = "node-pressure";

    /** Problem: a node's clock differs from the leader's. */
    private static final String CLOCK_OFF_CODE = "clock-off";

    private static final Logger LOG = LoggerFactory.getLogger(ConditionWatch.class);

    /** Nodes announce changes of their space, so only a wrong clock waits this long. */
    private static final Duration PERIOD = Duration.ofSeconds(30);

    /** Collects the answers of many nodes for one pass. */
    private static final Duration BATCH = Duration.ofMillis(200);

    private final StoreAccess store;
    private final NodeCallRegistry<MachineCall> calls;
    private final ProblemReports reports;
    private final Semaphore changes = new Semaphore(0);
    private final Ticker ticker;
    private long due = System.nanoTime() + PERIOD.toNanos(); // only for the ticker's thread

    ConditionWatch(StoreAccess store, NodeCallRegistry<MachineCall> calls, ProblemReports reports) {
        this.store = store;
        this.calls = calls;
        this.reports = reports;
        this.ticker = new Ticker("node-conditions", BATCH, this::reportAndWait);
    }

    void wake() {
        changes.release();
    }

    private void reportAndWait() throws InterruptedException {
        changes.drainPermits();
        reports.report("machines", store.view().find(Table.NODES, By.ALL).stream()
                .map(this::updated).flatMap(this::problems).toList());
        if (!changes.tryAcquire(due - System.nanoTime(), TimeUnit.NANOSECONDS)) {
            calls.all().forEach(MachineCall::measure);
            due = System.nanoTime() + PERIOD.toNanos();
        }
    }

    /** Does not wait for the write, which a manager with a full disk refuses; the next pass repeats it. */
    private Node updated(Node stored) {
        Map<String, String> measured = calls.of(stored.getId()).flatMap(MachineCall::conditions)
                .orElse(stored.getDescription().getEngine().getLabelsMap());
        Node node = NodeCondition.measured(stored, measured);
        if (!node.equals(stored)) {
            var _ = store.store().submit(store.term(), tx -> tx.get(Table.NODES, node.getId()) instanceof Node latest
                    ? tx.update(Table.NODES, NodeCondition.measured(latest, measured))
                    : node)
                    .whenComplete((_, failure) -> LOG.debug("node {} has the conditions {}", node.getId(), measured,
                            failure));
        }
        return node;
    }

    private Stream<Problem> problems(Node node) {
        return Stream.of(NodeCondition.values())
                .filter(condition -> condition.holds(node) && node.getStatus().getState() != NodeStatus.State.DOWN)
                .filter(condition -> !hasOtherProblem(node, condition))
                .map(condition -> problem(node, condition));
    }

    private static boolean hasOtherProblem(Node node, NodeCondition condition) {
        return switch (condition) {
            case CUT_OFF -> true;
            case DISK_UNWRITABLE -> NodeCondition.DISK_FULL.holds(node);
            case DISK_LOW -> disk(node, condition).equals(disk(node, NodeCondition.DISK_FULL));
            default -> false;
        };
    }

    /** The cause of a shortage names its disk before the first colon. Empty if the condition does not hold. */
    private static String disk(Node node, NodeCondition shortage) {
        return node.getDescription().getEngine().getLabelsOrDefault(shortage.label(), "").replaceFirst(": .*", "");
    }

    private Problem problem(Node node, NodeCondition condition) {
        String id = node.getId();
        String name = node.getDescription().getHostname();
        String cause = node.getDescription().getEngine().getLabelsOrThrow(condition.label());
        return switch (condition) {
            case DISK_LOW -> Problem.warning(DISK_LOW_CODE, "node", id, name, cause)
                    .next("Check why its images are not pruned, or free disk space on the node.",
                            "osmia node prune --plan " + id);
            case DISK_FULL ->
                Problem.critical(DISK_FULL_CODE, "node", id, name,
                        withTaskNames(cause, name) + ". The node gets no new tasks")
                        .next("Free disk space on the node, or check why its images are not pruned.",
                                "osmia node prune --plan " + id);
            case DISK_STALLED ->
                Problem.critical(DISK_STALLED_CODE, "node", id, name, cause + ", so the node gets no new tasks")
                        .next("Look for a frozen file system or lost storage on that machine. Its tasks may hang too.",
                                "osmia node inspect " + id);
            case DISK_UNWRITABLE ->
                Problem.critical(DISK_UNWRITABLE_CODE, "node", id, name, cause + ", so the node gets no new tasks")
                        .next("Free space if the disk is full. Otherwise look for disk errors, and repair the file system.",
                                "journalctl -k -p err");
            case CUT_OFF -> throw new IllegalArgumentException("the dispatcher reports network-path-blocked");
            case LOOP_FAILING -> Problem.warning(LOOP_FAILING_CODE, "node", id, name, cause)
                    .next("That node's log shows the exception. Save a report there, and restart the node.",
                            "osmia node report report.txt");
            case DEGRADED -> Problem.warning(DEGRADED_CODE, "node", id, name, cause)
                    .next("The log of that node has the cause.", "journalctl -u osmia -p warning");
            case UNMEASURED -> Problem.warning(UNMEASURED_CODE, "node", id, name, cause)
                    .next("Look for a file system that hangs on that machine.", "osmia node report report.txt");
            case MEMORY_LOW -> Problem.warning(MEMORY_LOW_CODE, "node", id, name, cause)
                    .next("See which tasks use the memory.", "osmia node top " + id);
            case PRESSURE -> Problem.warning(PRESSURE_CODE, "node", id, name, withTaskNames(cause, name))
                    .next("Roll back, limit or move the services or other programs that overload the machine.",
                            "osmia node top " + id);
            case CLOCK_OFF -> Problem.warning(CLOCK_OFF_CODE, "node", id, name, cause)
                    .next("Synchronize the clocks, on this machine and on the leader's.", "timedatectl set-ntp true");
        };
    }

    private String withTaskNames(String text, String hostname) {
        return Stream.of(text.split("\\b", -1))
                .map(word -> store.view().get(Table.TASKS, word) instanceof Task task ? TaskFacts.name(task, hostname)
                        : word)
                .collect(Collectors.joining());
    }

    @Override
    public void close() {
        ticker.close();
    }
}
