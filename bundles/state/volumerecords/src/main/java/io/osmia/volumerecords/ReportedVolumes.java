package io.osmia.volumerecords;

import io.osmia.model.ContainerTasks;
import io.osmia.settings.ImageVolume;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The last list of volumes from each node. It is an observation: only a {@link DataRecord} makes a volume the data of a slot. */
public final class ReportedVolumes {

    /** The keys are ids of nodes. */
    public static final RecordKind<NodeVolumeList> REPORTS =
            new RecordKind<>("osmia.node-volumes", "local volumes of nodes", NodeVolumeList.getDefaultInstance());

    private ReportedVolumes() {}

    /** The volume in the node's last report. Empty also if the report is of an engine that the node no longer uses. */
    public static Optional<NodeVolume> find(View view, String nodeId, String name) {
        NodeVolumeList report = REPORTS.get(view, nodeId);
        if (view.get(Table.NODES, nodeId) == null
                || !List.of("", engine(view, nodeId)).contains(report.getEngine())) {
            return Optional.empty();
        }
        return report.getVolumesList().stream().filter(volume -> volume.getName().equals(name)).findFirst();
    }

    public static List<String> nodesWith(View view, String name) {
        return REPORTS.withTerm(view, name).keySet().stream().filter(node -> find(view, node, name).isPresent())
                .toList();
    }

    public static void put(Tx tx, String nodeId, NodeVolumeList list) {
        if (isBlank(list) || tx.get(Table.NODES, nodeId) == null) {
            REPORTS.remove(tx, nodeId);
        } else {
            List<String> names = list.getVolumesList().stream().map(NodeVolume::getName).toList();
            Stream<String> services = names.stream().flatMap(name -> ImageVolume.parse(name).stream())
                    .map(ImageVolume::service).distinct();
            REPORTS.put(tx, nodeId, list,
                    Stream.concat(names.stream(), services.map(ReportedVolumes::imageTerm)).toList());
        }
    }

    public static boolean isBlank(NodeVolumeList list) {
        return list.getVolumesCount() == 0 && list.getUnnamedCount() == 0;
    }

    /** The engine that runs the node's containers, or has done so last; empty if there is none. */
    public static String engine(View view, String nodeId) {
        String described = view.get(Table.NODES, nodeId) instanceof Node node
                ? node.getDescription().getEngine().getLabelsOrDefault(ContainerTasks.ENGINE_LABEL, "")
                : "";
        return described.isEmpty() ? REPORTS.get(view, nodeId).getEngine() : described;
    }

    /** The index term of a report with image volumes of the service. No volume has this name. */
    static String imageTerm(String service) {
        return "image of " + service;
    }
}
