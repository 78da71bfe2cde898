package io.osmia.roles.loops;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * What {@link Defects} and {@link LoopFailures} have reported in one node. Several nodes can share a JVM and these classes. A thread
 * belongs to the node of the thread that has created it, so a loop needs no service to report itself.
 *
 * <p>Some threads belong to no node: those of the JDK's pools, and all in Karaf. Each node shows their reports, and they see those of
 * all nodes, so no report is lost. Thread-safe.
 */
public final class NodeFaults implements AutoCloseable {

    private static final ThreadLocal<NodeFaults> OF_THREAD = new InheritableThreadLocal<>();
    private static final Set<NodeFaults> RUNNING = ConcurrentHashMap.newKeySet();
    private static final NodeFaults OF_NO_NODE = new NodeFaults();

    final Map<Defects.Key, String> open = new ConcurrentHashMap<>();
    final Recurrences recurring = new Recurrences(RunningTime::nanos);
    final Map<LoopFailures, String> failing = new ConcurrentHashMap<>();

    private NodeFaults() {}

    /** Makes this thread the first one of a new node, until the result is closed. */
    public static NodeFaults beginNode() {
        NodeFaults node = new NodeFaults();
        RUNNING.add(node);
        OF_THREAD.set(node);
        return node;
    }

    /** The faults of this thread's node. */
    public static NodeFaults current() {
        return OF_THREAD.get() instanceof NodeFaults node && RUNNING.contains(node) ? node : OF_NO_NODE;
    }

    /** Names the parts that do not work. */
    public Optional<String> defects() {
        return visible().flatMap(node -> Stream.concat(node.open.values().stream(), node.recurring.lasting().stream()))
                .distinct().sorted().reduce((some, next) -> some + "; " + next);
    }

    /** Names the loops that keep failing. Viewers read this text, so it has the classes of the exceptions without their messages. */
    public Optional<String> failingLoops() {
        return visible().flatMap(node -> node.failing.values().stream()).distinct().sorted()
                .reduce((some, next) -> some + ", " + next)
                .map(loops -> "an internal job of the node keeps failing: " + loops);
    }

    private Stream<NodeFaults> visible() {
        return Stream.concat(Stream.of(OF_NO_NODE), this == OF_NO_NODE ? RUNNING.stream() : Stream.of(this));
    }

    @Override
    public void close() {
        RUNNING.remove(this);
    }
}
