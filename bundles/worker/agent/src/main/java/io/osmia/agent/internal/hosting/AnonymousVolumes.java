package io.osmia.agent.internal.hosting;

import com.google.gson.JsonElement;
import io.osmia.agent.EngineMounts;
import io.osmia.agent.MachineDisk;
import io.osmia.os.AtomicFiles;
import io.osmia.settings.ImageVolume;
import io.osmia.settings.NamedVolumes;
import io.osmia.wire.engine.EngineLabels;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Passes the files in the anonymous volumes of a slot's last task on to the named volumes of the next one (rule 4.9.19). A container
 * that release 1.3.0 has started has such volumes until it is replaced. Thread-safe.
 */
final class AnonymousVolumes {

    private static final String TASK_NAME = "com.docker.swarm.task.name";

    /** For each engine, the slots that had a container with an anonymous volume at the first start. It spares the others a request. */
    private final Map<EngineMounts, Set<String>> slots = new HashMap<>();

    /** Called between the creation and the start of the task's container. */
    void passOn(Task task, EngineMounts engine) throws IOException {
        String slot = task.getServiceAnnotations().getName() + "."
                + (task.getSlot() == 0 ? task.getNodeId() : task.getSlot());
        Set<String> open = slotsOf(engine);
        if (!open.contains(slot)) {
            return;
        }
        List<JsonElement> ofSlot = engine.all().stream().filter(container -> slot(container).equals(slot)).toList();
        Optional<JsonElement> own = ofSlot.stream()
                .filter(container -> label(container, EngineLabels.TASK_ID).equals(task.getId())).findFirst();
        Optional<JsonElement> last =
                ofSlot.stream().filter(container -> !GoJson.text(container, "State").equals("created"))
                        .max(Comparator.comparingLong(container -> GoJson.number(container, "Created")));
        if (own.isPresent() && last.filter(container -> !EngineMounts.isAlive(container)).isPresent()) {
            move(last.orElseThrow(), own.orElseThrow(), engine.disk());
        }
        open.remove(slot);
    }

    private synchronized Set<String> slotsOf(EngineMounts engine) throws IOException {
        if (slots.get(engine) instanceof Set<String> known) {
            return known;
        }
        Set<String> found = ConcurrentHashMap.newKeySet();
        engine.all().stream()
                .filter(container -> GoJson.list(container, "Mounts").stream().anyMatch(AnonymousVolumes::isAnonymous))
                .forEach(container -> found.add(slot(container)));
        slots.put(engine, found);
        return found;
    }

    private static void move(JsonElement from, JsonElement to, MachineDisk disk) throws IOException {
        Map<String, Path> sources = new HashMap<>();
        GoJson.list(from, "Mounts").stream().filter(AnonymousVolumes::isAnonymous).forEach(mount -> disk
                .path(GoJson.text(mount, "Name"))
                .ifPresent(folder -> sources.put(GoJson.text(mount, "Destination"), folder)));
        for (JsonElement mount : GoJson.list(to, "Mounts")) {
            Optional<Path> target = ImageVolume.parse(GoJson.text(mount, "Name")).filter(volume -> !volume.isCode())
                    .flatMap(volume -> disk.path(volume.name())).filter(MachineDisk::isEmpty);
            if (target.isPresent() && sources.get(GoJson.text(mount, "Destination")) instanceof Path source
                    && Files.exists(source)) {
                AtomicFiles.rename(source, target.orElseThrow()); // replaces the empty folder
                Files.createDirectory(source);
            }
        }
    }

    private static boolean isAnonymous(JsonElement mount) {
        return NamedVolumes.isAnonymous(GoJson.text(mount, "Name"));
    }

    /** A task's name ends with its id. */
    private static String slot(JsonElement container) {
        String name = label(container, TASK_NAME);
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    private static String label(JsonElement container, String key) {
        return GoJson.text(GoJson.member(container, "Labels"), key);
    }
}
