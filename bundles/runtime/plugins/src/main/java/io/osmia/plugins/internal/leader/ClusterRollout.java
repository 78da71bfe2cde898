package io.osmia.plugins.internal.leader;

import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.transport.JarSender;
import io.osmia.wire.osmia.DesiredPlugin;
import io.osmia.wire.osmia.GetUploadRequest;
import io.osmia.wire.osmia.GetUploadResponse;
import io.osmia.wire.osmia.InstallPluginRequest;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginRefusal;
import io.osmia.wire.osmia.PluginReport;
import io.osmia.wire.osmia.PluginRollout;
import io.osmia.wire.osmia.RollOutProgress;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One plugin change that is applied to a list of nodes. Each node checks for itself whether the plugin fits. */
final class ClusterRollout {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterRollout.class);

    /** Time limit for one node, long enough for a plugin that does not start. */
    private static final Duration BOUND = Duration.ofMinutes(2);

    /** Time limit for listing a node's plugins, which it answers from memory. */
    private static final Duration LIST_BOUND = Duration.ofSeconds(10);

    private final PluginRollout wanted;
    private final String plugin;
    private final Path jar;
    private final ConnectedNodes nodes;
    private final Consumer<RollOutProgress> watcher;
    private volatile @Nullable CommonRollback rollback;
    // the following are guarded by this
    private final Queue<String> left;
    private final List<String> done = new ArrayList<>();
    private final Set<String> jars = new HashSet<>();
    private String stopped = "";

    /**
     * @param plugin the plugin's bundle name
     * @param jar the jar to install, or an empty path
     * @param watcher receives the result of each node, on several threads
     */
    ClusterRollout(
            PluginRollout wanted,
            String plugin,
            Path jar,
            ConnectedNodes nodes,
            Consumer<RollOutProgress> watcher) {
        this.wanted = wanted;
        this.plugin = plugin;
        this.jar = jar;
        this.nodes = nodes;
        this.watcher = watcher;
        this.left = new ArrayDeque<>(wanted.getNodeIdsList());
    }

    /** Whether both rollouts would change the same plugin on the same node, or its desired state in the cluster. */
    boolean meets(ClusterRollout other) {
        return plugin.equals(other.plugin)
                && !isDryRun()
                && !other.isDryRun()
                && ((wanted.getWholeCluster() && other.wanted.getWholeCluster())
                        || !Collections.disjoint(wanted.getNodeIdsList(), other.wanted.getNodeIdsList()));
    }

    private boolean isDryRun() {
        return wanted.getInstall().getDryRun() || wanted.getRollback().getDryRun() || wanted.getRemove().getDryRun();
    }

    /** Starts no further node; nodes in progress finish. */
    synchronized void stop(String why) {
        if (stopped.isEmpty()) {
            stopped = why;
        }
    }

    /**
     * Digests of the jars that a rollback has made active, with an empty digest for a node that did not report it; none
     * for other changes. Absent when the rollout was stopped or changes nothing.
     */
    synchronized Optional<Set<String>> result() {
        return stopped.isEmpty() && !isDryRun() ? Optional.of(Set.copyOf(jars)) : Optional.empty();
    }

    /** Whether the ended rollout is an update without force that a node has not taken. */
    synchronized boolean isRefusedUpdate() {
        return wanted.getInstall().getUpdate() && !wanted.getInstall().getForce()
                && done.size() < wanted.getNodeIdsCount();
    }

    /** Lets a rollback of the whole cluster end with one version. Call it before {@link #run}. */
    void alignRollback(List<ConnectedNode> connected, DesiredPlugin desired, JarFinder finder)
            throws InterruptedException {
        Map<String, Plugin> before = new TreeMap<>();
        for (String node : wanted.getNodeIdsList()) {
            active(node).ifPresent(found -> before.put(node, found));
        }
        List<Plugin> staying = new ArrayList<>();
        for (ConnectedNode node : connected) {
            if (!before.containsKey(node.nodeId())) {
                active(node.nodeId()).ifPresent(staying::add);
            }
        }
        rollback = new CommonRollback(wanted.getRollback(), before, staying, desired, finder);
    }

    /** Changes the nodes, and returns when no node is in progress any more. */
    void run() throws InterruptedException {
        List<Thread> threads = new ArrayList<>();
        for (int number =
                Math.clamp(wanted.getParallelism(), 1, Math.max(wanted.getNodeIdsCount(), 1)); number > 0; number--) {
            threads.add(Thread.ofVirtual().name("rollout-" + number).start(this::goOver));
        }
        for (Thread thread : threads) {
            thread.join();
        }
        if (!isDryRun()) {
            LOG.info("plugins: {}", ending());
        }
    }

    private void goOver() {
        try {
            for (@Nullable String node = next(); node != null; node = next()) {
                RollOutProgress progress = change(node);
                came(progress);
                watcher.accept(progress);
                if (progress.hasChange() && wanted.hasRollback() && wanted.getWholeCluster()) {
                    returnedTo(active(node).map(Plugin::getDigest).orElse(""));
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            stop("it was interrupted");
        }
    }

    private RollOutProgress change(String node) throws InterruptedException {
        RollOutProgress.Builder progress = RollOutProgress.newBuilder().setNodeId(node);
        try {
            PluginReport report = order(node);
            return report.hasRefusal()
                    ? progress.setRefusal(report.getRefusal()).build()
                    : progress.setChange(report.getChange()).build();
        } catch (StatusException e) {
            return progress.setRefusal(refusal(e.getStatus())).build();
        } catch (IOException e) {
            Status unreadable = Status.UNAVAILABLE.withDescription("the leader cannot read its copy of the jar: " + e);
            return progress.setRefusal(refusal(unreadable)).build();
        }
    }

    private synchronized @Nullable String next() {
        return stopped.isEmpty() ? left.poll() : null;
    }

    private PluginReport order(String id) throws StatusException, IOException, InterruptedException {
        if (rollback instanceof CommonRollback common) {
            return common.order(nodes.find(id), BOUND);
        }
        PluginOrder.Builder order = PluginOrder.newBuilder();
        switch (wanted.getChangeCase()) {
            case INSTALL -> order.setInstall(InstallPluginRequest.newBuilder().setInstall(wanted.getInstall()));
            case ROLLBACK -> order.setRollback(wanted.getRollback());
            case REMOVE -> order.setRemove(wanted.getRemove());
            case CHANGE_NOT_SET -> throw Status.INVALID_ARGUMENT.withDescription("no change").asException();
        }
        if (!wanted.hasInstall() || jar.toString().isEmpty()) {
            return LeaderOrder.give(nodes.find(id), order.build(), jar, BOUND);
        }
        return JarSender.send(jar, upload -> {
            order.getInstallBuilder().setUpload(upload);
            return LeaderOrder.give(nodes.find(id), order.build(), jar, BOUND);
        }, question -> askAfterOutage(id, question));
    }

    private GetUploadResponse askAfterOutage(String id, GetUploadRequest question)
            throws StatusException, InterruptedException {
        if (isStopped()) {
            throw Status.CANCELLED.asException();
        }
        try {
            return LeaderOrder
                    .give(nodes.find(id), PluginOrder.newBuilder().setUpload(question).build(), Path.of(""), LIST_BOUND)
                    .getUpload();
        } catch (StatusException | IOException away) {
            throw Status.UNAVAILABLE.withCause(away).asException();
        }
    }

    private synchronized boolean isStopped() {
        return !stopped.isEmpty();
    }

    /**
     * The plugin that the node has now; empty when the node does not report it. The report of a rollback only
     * has the version, which a vendor may have built twice.
     */
    private Optional<Plugin> active(String node) throws InterruptedException {
        PluginOrder list = PluginOrder.newBuilder().setList(ListPluginsRequest.getDefaultInstance()).build();
        try {
            return LeaderOrder.give(nodes.find(node), list, Path.of(""), LIST_BOUND).getList().getPluginsList().stream()
                    .filter(one -> one.getState().equals("active"))
                    .filter(one -> one.getSymbolicName().equals(plugin) || one.getName().equals(plugin))
                    .findFirst();
        } catch (StatusException | IOException e) {
            LOG.warn("plugins: rollout of {}: cannot ask node {} which version of the plugin it runs: {}", plugin, node,
                    e.toString());
            return Optional.empty();
        }
    }

    private synchronized void returnedTo(String digest) {
        jars.add(digest);
    }

    private static PluginRefusal refusal(Status why) {
        return PluginRefusal.newBuilder()
                .setCode(why.getCode().value())
                .setReason(String.valueOf(why.getDescription()))
                .build();
    }

    private synchronized void came(RollOutProgress progress) {
        if (progress.hasChange()) {
            done.add(progress.getNodeId());
            return;
        }
        if (!isDryRun()) {
            LOG.warn("plugins: rollout of {}, node {}: {}", plugin, progress.getNodeId(),
                    progress.getRefusal().getReason());
        }
        if (!wanted.getCarryOn()) {
            stop("a node refused it");
        }
    }

    /** The progress, for messages. */
    @Override
    public synchronized String toString() {
        return "rollout of " + plugin + ", done on " + done.size() + " of " + wanted.getNodeIdsCount() + " nodes"
                + (stopped.isEmpty() ? "" : " and ending, as " + stopped);
    }

    /** The log message about the result and how to continue, since the client may have gone. */
    private synchronized String ending() {
        String text = "the rollout of " + plugin + " has ended; done: " + named(done);
        return left.isEmpty()
                ? text
                : text + "; not changed, because " + stopped + ": " + named(left)
                        + "; run the command again to continue with these";
    }

    private static String named(Collection<String> nodes) {
        return nodes.isEmpty() ? "none" : String.join(", ", nodes);
    }
}
