package io.osmia.scheduler.internal.cluster;

import io.osmia.api.NodeFacts;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scheduling.NodeTasks;
import io.osmia.model.NodeCondition;
import io.osmia.model.Succession;
import io.osmia.model.TaskFacts;
import io.osmia.model.TaskPlacement;
import io.osmia.store.Underlay;
import io.osmia.wire.NetworkLabels;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import io.osmia.wire.swarmkit.NodeStatus;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.Task;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** One node with the resources, ports and task counts accounted to it (rule 4.2.1). Used by one thread at a time. */
public final class NodeState {

    private static final int BYTE = 0xFF;

    private Node node;
    private NodeFacts facts;
    private NodeExecutors executors;
    private boolean known;

    /* Copies of fields of the node that each placement reads; the whole node is rarely in the processor's caches. */
    private String id = "";
    private long version;
    private boolean ready;
    private boolean diskUnusable;
    private boolean cutOff;
    private boolean direct;
    private long cpus;
    private long memory;
    /** The first eight characters of the id as a number, which decides most comparisons of ids. */
    private long idStart;

    private final Tally<TakenPort> ports = new Tally<>();
    private final GenericAccounting generics = new GenericAccounting();
    /** This object, unless it is a {@link #trial}. */
    private final NodeState original;
    private final ServiceHosts hosts;
    private final TaskNamesByNode neighbours;
    private int tasks;
    private int activeTasks;
    private long reservedCpus;
    private long reservedMemory;
    private @Nullable ResourceAmounts available;

    /**
     * @param hosts count the tasks of each service on all nodes
     * @param neighbours know the names of the tasks of all nodes
     */
    NodeState(ServiceHosts hosts, TaskNamesByNode neighbours) {
        this.original = this;
        this.hosts = hosts;
        this.neighbours = neighbours;
        node = Node.getDefaultInstance();
        facts = Facts.of(node);
        executors = NodeExecutors.of(node);
    }

    private NodeState(NodeState original) {
        this.original = original;
        hosts = original.hosts;
        neighbours = original.neighbours;
        node = original.node;
        facts = original.facts;
        executors = original.executors;
        known = original.known;
        id = original.id;
        idStart = original.idStart;
        version = original.version;
        ready = original.ready;
        diskUnusable = original.diskUnusable;
        cutOff = original.cutOff;
        direct = original.direct;
        cpus = original.cpus;
        memory = original.memory;
        tasks = original.tasks;
        activeTasks = original.activeTasks;
        reservedCpus = original.reservedCpus;
        reservedMemory = original.reservedMemory;
        ports.addAll(original.ports);
        generics.copy(original.generics);
    }

    /** A copy outside of the accounting, on which to try out the end of tasks. */
    public NodeState trial() {
        return new NodeState(this);
    }

    /** Frees the resources and ports of a task in a {@link #trial}. */
    public void vacate(Task task) {
        reserve(task, -1);
    }

    /** Takes {@link #vacate} back. */
    public void occupy(Task task) {
        reserve(task, 1);
    }

    /**
     * Applies a new version of the node; reservations stay (rule 4.2.2).
     *
     * @param described the executors in it
     */
    void update(Node newest, NodeExecutors described) {
        node = newest;
        facts = Facts.of(newest);
        executors = described;
        id = newest.getId();
        idStart = start(id);
        version = newest.getMeta().getVersion().getIndex();
        ready = newest.getStatus().getState() == NodeStatus.State.READY
                && newest.getSpec().getAvailability() == NodeSpec.Availability.ACTIVE;
        diskUnusable = NodeCondition.hasUnusableDisk(newest);
        cutOff = NodeCondition.CUT_OFF.holds(newest);
        direct = Underlay.isDirect(newest);
        cpus = newest.getDescription().getResources().getNanoCpus();
        memory = newest.getDescription().getResources().getMemoryBytes();
        generics.describe(newest.getDescription().getResources().getGenericList());
        known = true;
        available = null;
    }

    /** Packs the start of an id into a number. Two different numbers are ordered like their ids. */
    private static long start(String id) {
        long start = 0;
        boolean plain = true;
        for (int i = 0; i < Long.BYTES; i++) {
            int next = plain && i < id.length() ? id.charAt(i) : 0;
            plain &= next < BYTE;
            start = start << Byte.SIZE | Math.min(next, BYTE);
        }
        return start;
    }

    public boolean diskUnusable() {
        return diskUnusable;
    }

    public boolean isCutOff() {
        return cutOff;
    }

    /** Compares the ids of two nodes. */
    int compareIds(NodeState other) {
        int order = Long.compareUnsigned(idStart, other.idStart);
        return order != 0 ? order : id().compareTo(other.id());
    }

    /** Marks the node as removed; its tasks may outlive it for a moment. */
    void forget() {
        known = false;
    }

    /** Accounts for a task. */
    void add(Task task) {
        account(task, 1);
    }

    /** Releases the resources of a task that was added. */
    void remove(Task task) {
        account(task, -1);
    }

    private void account(Task task, int sign) {
        tasks += sign;
        reserve(task, sign);
        if (TaskFacts.isWanted(task)) {
            activeTasks += sign;
            hosts.change(task.getServiceId(), this, sign);
        }
    }

    private void reserve(Task task, int sign) {
        Resources reserved = reservation(task);
        reservedCpus += sign * reserved.getNanoCpus();
        reservedMemory += sign * reserved.getMemoryBytes();
        if (sign > 0) {
            generics.take(task.getAssignedGenericResourcesList());
        } else {
            generics.giveBack(task.getAssignedGenericResourcesList());
        }
        for (TakenPort port : TakenPort.of(task)) {
            ports.add(port, sign);
        }
        available = null;
    }

    /** Whether two versions of a task use the same resources on the same node. */
    static boolean takesTheSame(Task one, Task other) {
        return one.getNodeId().equals(other.getNodeId())
                && one.getServiceId().equals(other.getServiceId())
                && TaskPlacement.affinityNames(one).equals(TaskPlacement.affinityNames(other))
                && TaskFacts.isWanted(one) == TaskFacts.isWanted(other)
                && Succession.awaitedId(one).equals(Succession.awaitedId(other))
                && reservation(one).equals(reservation(other))
                && one.getAssignedGenericResourcesList().equals(other.getAssignedGenericResourcesList())
                && one.getEndpoint().equals(other.getEndpoint());
    }

    /** The resources that a task reserves. */
    public static Resources reservation(Task task) {
        return task.getSpec().getResources().getReservations();
    }

    public String id() {
        return id;
    }

    /** Version of the node as it is known here. */
    public long version() {
        return version;
    }

    /** Whether the node is up and takes new tasks. */
    public boolean ready() {
        return ready;
    }

    public Node node() {
        return node;
    }

    public NodeFacts facts() {
        return facts;
    }

    public NodeExecutors executors() {
        return executors;
    }

    /** Whether it can encrypt the packets of networks. */
    public boolean encrypts() {
        return node.getDescription().getEngine().containsLabels(NetworkLabels.KEY);
    }

    /** See {@link Underlay#isDirect}. */
    public boolean isDirect() {
        return direct;
    }

    /** Whether the node exists. */
    boolean known() {
        return known;
    }

    boolean empty() {
        return tasks == 0;
    }

    public int activeTasks() {
        return activeTasks;
    }

    public int activeTasks(String serviceId) {
        return hosts.count(serviceId, original);
    }

    /** Its active tasks, for constraints that look at them. */
    public NodeTasks tasks() {
        return neighbours.of(id());
    }

    public boolean uses(TakenPort port) {
        return ports.has(port);
    }

    /** Whether the reservation fits into what is free. An overcommitted resource matters only to tasks that reserve it. */
    public boolean fits(Resources reserved) {
        return reserved.getNanoCpus() <= Math.max(0, freeCpus())
                && reserved.getMemoryBytes() <= Math.max(0, freeMemory())
                && generics.fits(reserved.getGenericList());
    }

    /** In billionths of a processor; negative when more is reserved than the node has. */
    long freeCpus() {
        return cpus - reservedCpus;
    }

    /** In bytes; negative when more is reserved than the node has. */
    long freeMemory() {
        return memory - reservedMemory;
    }

    /** The generic resources that a task with this reservation gets. */
    public List<GenericResource> choose(Resources reserved) {
        return generics.choose(reserved.getGenericList());
    }

    /** The resources that no task has reserved. */
    public ResourceAmounts available() {
        if (available == null) {
            available = Facts.amounts(freeCpus(), freeMemory(), generics.free());
        }
        return available;
    }

    /** The derived values, for tests that compare with a recount. */
    Account account() {
        return new Account(tasks, activeTasks, hosts.on(this), ports.counts(), available(), known);
    }

    record Account(
            int tasks,
            int activeTasks,
            Map<String, Integer> activeByService,
            Map<TakenPort, Long> ports,
            ResourceAmounts available,
            boolean known) {}
}
