package io.osmia.engineproxy.internal.volumes;

import io.osmia.agent.EngineMounts;
import io.osmia.engineproxy.internal.engine.LocalEngine;
import io.osmia.engineproxy.internal.engine.VolumeHolder;
import io.osmia.settings.ImageVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volumes that an image has filled. Each release leaves one behind, which is deleted with its last container, unless a task has
 * written to it (rule 4.9.19). Used by one thread.
 */
final class CodeVolumes {

    /** For each volume that no running container has, whether a task has written to it. */
    private final Map<String, Boolean> unmounted = new HashMap<>();

    static boolean is(String name) {
        return ImageVolume.parse(name).filter(ImageVolume::isCode).isPresent();
    }

    /** @param volumes the folders of all volumes */
    void review(EngineVolumes engine, Map<String, Path> volumes) throws IOException {
        Set<String> idle = volumes.keySet().stream().filter(CodeVolumes::is).collect(Collectors.toSet());
        if (!idle.isEmpty()) {
            engine.mounts().running().stream().filter(container -> !VolumeHolder.is(container))
                    .flatMap(container -> EngineMounts.mounted(container, false)).forEach(idle::remove);
        }
        unmounted.keySet().retainAll(idle);
        volumes.forEach((name, files) -> {
            if (idle.contains(name)) {
                unmounted.computeIfAbsent(name, _ -> isWritten(files));
            }
        });
    }

    /** Whether the volume has files that a task has written, and that none uses now. */
    boolean hasUnusedFiles(String name) {
        return unmounted.getOrDefault(name, false);
    }

    void deleteUnchanged(EngineVolumes engine) throws IOException {
        if (!unmounted.containsValue(false)) {
            return;
        }
        for (Map.Entry<String, Path> volume : engine.dangling().entrySet()) {
            if (is(volume.getKey()) && !isWritten(volume.getValue())) {
                engine.engine().ask(LocalEngine.request("DELETE", "/volumes/" + volume.getKey()).build());
            }
        }
    }

    /** Engines copy the image's files with their times. A volume that cannot be read counts as written. */
    private static boolean isWritten(Path files) {
        try {
            FileTime created = Files.readAttributes(files.resolve(".."), BasicFileAttributes.class).creationTime();
            try (Stream<Path> newer = Files.find(files, Integer.MAX_VALUE,
                    (_, file) -> file.isRegularFile() && file.lastModifiedTime().compareTo(created) >= 0)) {
                return newer.findAny().isPresent();
            }
        } catch (IOException | UncheckedIOException unknown) {
            return true;
        }
    }
}
