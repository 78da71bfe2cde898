package io.osmia.engineproxy.internal.volumes;

import com.google.gson.JsonElement;
import com.google.protobuf.Timestamp;
import io.osmia.agent.EngineMounts;
import io.osmia.agent.MachineDisk;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.settings.ImageVolume;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.Times;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.DataMark;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.osmia.UnnamedVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the lists of this node's volumes for the leader. Used by one thread. */
final class VolumeSurvey {

    private static final String SERVICE_ID = "com.docker.swarm.service.id";
    private static final int DEPTH = 4;

    /** Listing containers is slow, so it is only done this often after anonymous volumes have changed. */
    private static final int LISTINGS = 2;

    /** Disputed copies are measured again after this many thorough lists. */
    private static final int MEASURING = 5;

    private final Map<String, NodeVolume> measured = new HashMap<>();
    private int thoroughLists;
    private final Map<String, Timestamp> used = new HashMap<>();
    private final Map<Path, UnnamedVolume> unnamed = new HashMap<>();
    private final Map<String, Boolean> remote = new HashMap<>();
    private final CodeVolumes code = new CodeVolumes();
    private final Set<Path> unfilled = new HashSet<>();
    private Set<String> anonymous = Set.of();
    private int listingsLeft;

    /** The folders of the last list whose first file would make them data. */
    Set<Path> unfilled() {
        return unfilled;
    }

    /**
     * @param thorough whether to list the containers in any case
     * @param started whether a task has started since the last list
     */
    NodeVolumeList take(NodeEngine.Current node, List<LocalData> records, boolean thorough, boolean started)
            throws IOException {
        EngineVolumes engine = new EngineVolumes(node.engine());
        List<JsonElement> volumes = engine.volumes();
        Map<String, Path> found = new TreeMap<>(EngineVolumes.local(volumes));
        // An anonymous volume with a record was taken over by a service, and counts as named.
        Set<String> present = volumes.stream().filter(EngineVolumes::isAnonymous)
                .map(volume -> GoJson.text(volume, "Name")).collect(Collectors.toCollection(HashSet::new));
        records.forEach(record -> present.remove(record.getName()));
        found.keySet().removeAll(present);
        records.stream().filter(record -> hasFolder(record, node.scope().nodeId()))
                .forEach(record -> found.put(record.getName(), Path.of(record.getName())));
        if (thorough || started) {
            code.review(engine, found);
        }
        if (thorough) {
            code.deleteUnchanged(engine);
        }
        Set<String> disputed =
                records.stream().filter(LocalData::getDisputed).map(LocalData::getName).collect(Collectors.toSet());
        measured.keySet().retainAll(thorough && ++thoroughLists % MEASURING == 0 ? Set.of() : disputed);
        used.keySet().retainAll(found.keySet());
        remote.keySet().retainAll(thorough ? Set.of() : found.keySet());
        NodeVolumeList.Builder list = NodeVolumeList.newBuilder().setEngine(node.kind());
        found.forEach((name, files) -> {
            NodeVolume.Builder volume = list.addVolumesBuilder().setName(name)
                    .setUsed(used.computeIfAbsent(name, _ -> Times.of(VolumeFiles.lastChange(files))));
            Optional<DataMark> mark = MachineDisk.markOf(files);
            mark.ifPresent(read -> volume.setMark(read.toBuilder().clearFilled()));
            volume.setEmpty(mark.filter(DataMark::getFilled).isEmpty() && MachineDisk.isEmpty(files))
                    .setRemote(NamedVolumes.isFolder(name)
                            && remote.computeIfAbsent(name, _ -> MachineDisk.isRemote(files)));
            if (CodeVolumes.is(name)) {
                volume.setEmpty(!code.hasUnusedFiles(name));
            }
            if (disputed.contains(name)) {
                volume.clearUsed().mergeFrom(measured.computeIfAbsent(name, _ -> VolumeFiles.survey(files)));
                if (volume.getBytes() == 0) {
                    measured.remove(name); // its first task may be about to write
                }
            }
        });
        noteUnfilled(list.getVolumesList(), records, found);
        listingsLeft = present.equals(anonymous) ? Math.max(0, listingsLeft - 1) : LISTINGS;
        anonymous = present;
        if (listingsLeft > 0 || (thorough && !present.isEmpty())) {
            findUnnamed(engine, EngineMounts.folders(volumes.stream()));
        }
        unnamed.entrySet().stream().filter(volume -> mayHaveFiles(volume.getKey())).map(Map.Entry::getValue).distinct()
                .sorted(Comparator.comparing(UnnamedVolume::getServiceId).thenComparing(UnnamedVolume::getPath))
                .forEach(list::addUnnamed);
        return list.build();
    }

    /** The folder of a removed node only counts with its mark: then this is the same machine. */
    private static boolean hasFolder(LocalData record, String nodeId) {
        if (!NamedVolumes.isFolder(record.getName())) {
            return false;
        }
        Path folder = Path.of(record.getName());
        return record.getNodeId().equals(nodeId) ? Files.exists(folder)
                : MachineDisk.markOf(folder).filter(mark -> mark.getId().equals(record.getId())).isPresent();
    }

    private void noteUnfilled(List<NodeVolume> volumes, List<LocalData> records, Map<String, Path> folders) {
        Set<String> names = records.stream()
                .filter(record -> !record.getFormer() && record.getContent() != LocalData.Content.FILLED)
                .map(LocalData::getName).collect(Collectors.toSet());
        unfilled.clear();
        for (NodeVolume volume : volumes) {
            String name = volume.getName();
            if (volume.getEmpty() && !volume.getRemote()
                    && (names.contains(name) || (ImageVolume.is(name) && !CodeVolumes.is(name)))) {
                unfilled.add(Objects.requireNonNull(folders.get(name)));
            }
        }
    }

    private void findUnnamed(EngineVolumes engine, Map<String, Path> folders) throws IOException {
        unnamed.clear();
        for (JsonElement container : engine.mounts().running()) {
            String service = GoJson.text(GoJson.member(container, "Labels"), SERVICE_ID);
            GoJson.list(container, "Mounts").stream()
                    .filter(mount -> !service.isEmpty() && anonymous.contains(GoJson.text(mount, "Name")))
                    .forEach(mount -> unnamed.put(Objects.requireNonNull(folders.get(GoJson.text(mount, "Name"))),
                            UnnamedVolume.newBuilder().setServiceId(service).setPath(GoJson.text(mount, "Destination"))
                                    .build()));
        }
    }

    /** Folders alone are no data: a nested mount makes them. */
    private static boolean mayHaveFiles(Path folder) {
        try (Stream<Path> files = Files.find(folder, DEPTH, (_, file) -> file.isRegularFile())) {
            return files.findAny().isPresent();
        } catch (IOException | UncheckedIOException unknown) {
            return true;
        }
    }
}
