package io.osmia.importer;

import com.google.protobuf.Message;
import io.grpc.Channel;
import io.osmia.client.OsmiaClient;
import io.osmia.client.trial.ControlRequests;
import io.osmia.client.trial.Trial;
import io.osmia.wire.swarmkit.StoreSnapshot;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The changes that import a swarm into a cluster. The leader has accepted all of them in a trial. Calls that fail throw
 * {@link io.grpc.StatusRuntimeException}. Not thread-safe.
 */
public final class ImportPlan {

    private final OsmiaClient cluster;
    private final List<Finding> findings = new ArrayList<>();
    private final List<ImportStep> changes = new ArrayList<>();
    private final Map<String, String> ids;
    private int applied;

    private ImportPlan(OsmiaClient cluster, NodeLabels nodes, ImportDiff objects, List<Finding> warnings) {
        this.cluster = cluster;
        this.ids = new HashMap<>(objects.existingIds());
        findings.addAll(nodes.findings());
        findings.addAll(objects.findings());
        findings.addAll(warnings);
        // Labels come first, because they decide where the tasks of the new services are placed.
        changes.addAll(nodes.changes());
        changes.addAll(objects.changes());
    }

    /**
     * Compares the swarm with the cluster, and changes nothing.
     *
     * @param stacks the stacks to import; empty for the whole swarm
     * @param channel to a manager; its reads should be linearizable
     * @param stopped whether services are created without tasks
     */
    public static ImportPlan of(Swarm swarm, Set<String> stacks, Channel channel, boolean stopped) {
        OsmiaClient cluster = OsmiaClient.over(channel);
        StoreSnapshot existing = objects(cluster);
        StoreSnapshot moved = stacks.isEmpty() ? swarm.objects() : StackSelection.of(swarm.objects(), stacks);
        try (Trial trial = new Trial(channel)) {
            return new ImportPlan(cluster,
                    new NodeLabels(swarm.objects().getNodesList(), existing.getNodesList()),
                    new ImportDiff(moved, existing,
                            new DataMachines(swarm, NodeLabels.byHostName(existing.getNodesList())), trial, stopped),
                    new Coexistence(swarm.objects(), moved, existing).findings());
        }
    }

    /** The objects that an import compares with. Secrets come without their data. */
    private static StoreSnapshot objects(OsmiaClient cluster) {
        return StoreSnapshot.newBuilder()
                .addAllClusters(cluster.clusters().list())
                .addAllNodes(cluster.nodes().list())
                .addAllNetworks(cluster.networks().list())
                .addAllSecrets(cluster.secrets().list())
                .addAllConfigs(cluster.configs().list())
                .addAllVolumes(cluster.volumes().list())
                .addAllServices(cluster.services().list())
                .build();
    }

    /** One finding for each object, in the order of the changes, and then the warnings. */
    public List<Finding> findings() {
        return List.copyOf(findings);
    }

    /** The number of changes in the plan. */
    public int size() {
        return changes.size();
    }

    /** The number of changes that {@link #apply} has made. */
    public int applied() {
        return applied;
    }

    /** Makes the changes one by one. After a failure, a new plan has the remaining ones. */
    public void apply() {
        while (applied < changes.size()) {
            ImportStep change = changes.get(applied);
            Message request = change.request().apply(ids);
            ids.put(change.swarmId(), ControlRequests.write(cluster, request));
            applied++;
        }
    }
}
