package io.osmia.proxy.internal.volumes;

import com.google.gson.JsonElement;
import com.google.protobuf.Timestamp;
import io.osmia.wire.Times;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.osmia.UnnamedVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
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

    private final Map<String, Timestamp> used = new HashMap<>();
    private final Map<Path, UnnamedVolume> unnamed = new HashMap<>();
    private Set<String> anonymous = Set.of();
    private int listingsLeft;

    /** @param thorough whether to list the containers in any case */
    NodeVolumeList take(EngineVolumes engine, Stream<String> folders, boolean thorough) throws IOException {
        List<JsonElement> volumes = engine.volumes();
        Map<String, Path> found = new TreeMap<>(EngineVolumes.named(volumes));
        folders.forEach(name -> found.put(name, Path.of(name)));
        used.keySet().retainAll(found.keySet());
        NodeVolumeList.Builder list = NodeVolumeList.newBuilder();
        found.forEach((name, files) -> {
            NodeVolume.Builder volume = list.addVolumesBuilder().setName(name)
                    .setUsed(used.computeIfAbsent(name, _ -> Times.of(VolumeFiles.lastChange(files))));
            MachineDisk.markOf(files).ifPresent(mark -> volume.setMark(mark.toBuilder().clearFilled()));
        });
        Set<String> present = volumes.stream().filter(EngineVolumes::isAnonymous)
                .map(volume -> GoJson.text(volume, "Name")).collect(Collectors.toSet());
        listingsLeft = present.equals(anonymous) ? Math.max(0, listingsLeft - 1) : LISTINGS;
        anonymous = present;
        if (listingsLeft > 0 || (thorough && !present.isEmpty())) {
            findUnnamed(engine, EngineVolumes.folders(volumes.stream()));
        }
        unnamed.entrySet().stream().filter(volume -> mayHaveFiles(volume.getKey())).map(Map.Entry::getValue).distinct()
                .sorted(Comparator.comparing(UnnamedVolume::getServiceId).thenComparing(UnnamedVolume::getPath))
                .forEach(list::addUnnamed);
        return list.build();
    }

    private void findUnnamed(EngineVolumes engine, Map<String, Path> folders) throws IOException {
        unnamed.clear();
        for (JsonElement container : engine.running()) {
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
