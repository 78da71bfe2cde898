package io.osmia.agent.internal.space;

import com.google.protobuf.Timestamp;
import io.osmia.model.PushedTag;
import io.osmia.os.DurableFiles;
import io.osmia.roles.Clock;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.PulledImage;
import io.osmia.wire.osmia.PulledImages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The images that this node has pulled, or that were pushed to it, in a file. An image that is missing here is never removed. Thread-safe. */
final class ImageLedger {

    private static final Logger LOG = LoggerFactory.getLogger(ImageLedger.class);

    private final Path file;
    private final Clock clock;
    private final Map<String, PulledImage> images = new ConcurrentHashMap<>();
    private volatile boolean unsaved;

    ImageLedger(Path file, Clock clock) {
        this.file = file;
        this.clock = clock;
        try {
            if (Files.exists(file)) {
                PulledImages.parseFrom(Files.readAllBytes(file)).getImagesList()
                        .forEach(image -> images.put(image.getId(), image));
            }
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so the images that were pulled until now are not removed automatically: {}",
                    file, e.toString());
        }
    }

    /** Looks at the engine before a pull of this name. The result looks again, and records an image that is new. */
    Runnable watchPull(EngineImages engine, String name) throws IOException {
        Optional<PulledImage> before = engine.find(name);
        if (before.isPresent() && name.contains("@")) {
            return () -> {};
        }
        Set<String> existing = before.isPresent() ? Set.of(before.get().getId()) : engine.all();
        return () -> {
            try {
                engine.find(name)
                        .filter(image -> !existing.contains(image.getId())
                                || (before.isEmpty() && images.containsKey(image.getId())))
                        .ifPresent(image -> add(image, name));
            } catch (IOException e) {
                LOG.debug("image {} is not recorded", name, e);
            }
        };
    }

    private void add(PulledImage image, String name) {
        Timestamp now = Times.of(clock.now());
        images.compute(image.getId(), (_, former) -> {
            Set<String> names = new TreeSet<>(former == null ? List.of() : former.getNamesList());
            names.add(name);
            image.getNamesList().stream().filter(other -> other.contains("@")).forEach(names::add);
            return image.toBuilder().clearNames().addAllNames(names).setPulled(now).setUsed(now).build();
        });
        unsaved = true;
        save();
    }

    /** Records the pushed images, which arrive without this node's doing. Unless a task has used one since, it counts as the oldest. */
    void addPushed(EngineImages engine) throws IOException {
        for (String id : engine.pushed()) {
            engine.findById(id).ifPresent(found -> images.compute(id, (_, former) -> withPushedNames(found, former)));
            unsaved = true;
        }
    }

    private static PulledImage withPushedNames(PulledImage found, @Nullable PulledImage former) {
        PulledImage known = former == null ? found.toBuilder().clearNames().build() : former;
        Set<String> names = new TreeSet<>(known.getNamesList());
        found.getNamesList().stream().filter(name -> PushedTag.is(name) || name.contains("@"))
                .forEach(name -> Collections.addAll(names, name, PushedTag.name(name)));
        return known.toBuilder().clearNames().addAllNames(names).build();
    }

    /** Notes the use of the image that has got this name last; false if there is none. */
    boolean use(String name) {
        Optional<PulledImage> named = images.values().stream().filter(image -> image.getNamesList().contains(name))
                .max(Comparator.comparing(image -> Times.of(image.getPulled())));
        named.ifPresent(found -> {
            images.computeIfPresent(found.getId(),
                    (_, image) -> image.toBuilder().setUsed(Times.of(clock.now())).build());
            unsaved = true;
        });
        return named.isPresent();
    }

    void forget(String id) {
        images.remove(id);
        unsaved = true;
    }

    List<PulledImage> longestUnusedFirst() {
        return images.values().stream().sorted(Comparator.comparing(image -> Times.of(image.getUsed()))).toList();
    }

    /** Writes the changes. After a failure, as on a full disk, the next call does. */
    synchronized void save() {
        try {
            if (unsaved) {
                unsaved = false;
                DurableFiles.write(file,
                        PulledImages.newBuilder().addAllImages(longestUnusedFirst()).build().toByteArray());
            }
        } catch (IOException e) {
            unsaved = true;
            LOG.debug("{} cannot be written", file, e);
        }
    }
}
