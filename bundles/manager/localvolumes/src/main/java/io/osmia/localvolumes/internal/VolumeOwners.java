package io.osmia.localvolumes.internal;

import com.google.common.base.Suppliers;
import io.osmia.settings.ImageVolume;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.ImageVolumes;
import io.osmia.volumerecords.ReportedVolumes;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.OwnedVolume;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Finds the existing service that has its files in a volume, even while it has no task. Such a volume is in use (rule 4.9.20). */
final class VolumeOwners {

    private final View view;

    /** By the name of a volume, a service that mounts it. */
    private final Supplier<Map<String, String>> mounting = Suppliers.memoize(this::mounting);

    VolumeOwners(View view) {
        this.view = view;
    }

    /** The volumes of the node with their services, except those of images that have neither files nor a service. */
    List<OwnedVolume> on(String nodeId) {
        Set<String> reported = ReportedVolumes.REPORTS.get(view, nodeId).getVolumesList().stream()
                .map(NodeVolume::getName).collect(Collectors.toSet());
        Set<String> names = new TreeSet<>(reported);
        DataRecord.copiesOn(view, nodeId).forEach(copy -> names.add(copy.name()));
        List<OwnedVolume> owned = new ArrayList<>();
        for (ImageVolumes.Found found : ImageVolumes.on(view, nodeId)) {
            names.remove(found.volume().name());
            Optional<String> service = of(nodeId, found.volume().name());
            if (found.hasFiles() || service.isPresent()) {
                owned.add(OwnedVolume.newBuilder().setNodeId(nodeId).setName(found.volume().name())
                        .setService(service.orElse(""))
                        .setEmpty(!found.hasFiles()).setLeftBehind(found.leftBy(view).isPresent()).build());
            }
        }
        for (String name : names) {
            Optional<String> service = of(nodeId, name);
            if (service.isPresent() || reported.contains(name)) {
                owned.add(OwnedVolume.newBuilder().setNodeId(nodeId).setName(name).setService(service.orElse(""))
                        .build());
            }
        }
        return owned;
    }

    /** The volumes with files that belong to a service. */
    List<String> filledOn(String nodeId) {
        return ReportedVolumes.REPORTS.get(view, nodeId).getVolumesList().stream().filter(volume -> !volume.getEmpty())
                .map(NodeVolume::getName).filter(name -> of(nodeId, name).isPresent()).toList();
    }

    private Optional<String> of(String nodeId, String name) {
        DataRecord record = new DataRecord(view, name);
        Copy copy = record.onOrNew(nodeId);
        if (NamedVolumes.isFolder(name) || copy.state() == LocalData.State.STALE) {
            return Optional.empty();
        }
        if (ImageVolume.parse(name).orElse(null) instanceof ImageVolume ofImage) {
            return view.find(Table.SERVICES, By.name(ofImage.service())).stream()
                    .filter(service -> !ofImage.isCode() && keepsFiles(service))
                    .findFirst().map(_ -> ofImage.service());
        }
        if (record.copies().stream().allMatch(one -> new CopySlots(view, one).present().isEmpty())) {
            return Optional.ofNullable(mounting.get().get(name));
        }
        return copy.allSlots().stream().flatMap(slot -> new CopySlots(view, copy).find(slot).stream()).findFirst()
                .map(use -> use.service().getAnnotations().getName());
    }

    /** Covers the volumes without a recorded writer: those of global services, and those that are only read. */
    private Map<String, String> mounting() {
        Map<String, String> services = new HashMap<>();
        for (Service service : view.find(Table.SERVICES, By.ALL)) {
            if (NamedVolumes.anyMounted(service.getSpec().getTask())) {
                DataUse use = DataUse.of(view, service, service.getSpec().hasReplicated() ? 1 : 0);
                NamedVolumes.mounts(use.task(), false).stream().filter(use.policy()::keeps)
                        .forEach(mount -> services.putIfAbsent(mount.getSource(),
                                service.getSpec().getAnnotations().getName()));
            }
        }
        return services;
    }

    private boolean keepsFiles(Service service) {
        return DataUse.policy(view, service.getId()) != VolumePolicy.DISPOSABLE;
    }

    /** The nodes on which a change of the service can change the answers. */
    static Set<String> nodesOf(View view, Service service) {
        Set<String> nodes = new TreeSet<>();
        ImageVolumes.of(view, service.getSpec().getAnnotations().getName()).forEach(found -> nodes.add(found.nodeId()));
        Task sample = DataUse.sampleTask(service, 1);
        Set<String> names = new TreeSet<>(NamedVolumes.names(NamedVolumes.mounts(sample, false).stream()));
        DataSlots.ofService(view, service.getId()).forEach(slot -> names.addAll(slot.getVolumesList()));
        names.forEach(name -> nodes.addAll(ReportedVolumes.nodesWith(view, name)));
        return nodes;
    }
}
