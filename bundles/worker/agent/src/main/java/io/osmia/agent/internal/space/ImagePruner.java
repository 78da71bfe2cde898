package io.osmia.agent.internal.space;

import io.osmia.model.ImageReference;
import io.osmia.roles.Clock;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.PulledImage;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Removes images of the ledger that neither this node nor the cluster needs. Thread-safe. */
final class ImagePruner {

    private static final Logger LOG = LoggerFactory.getLogger(ImagePruner.class);

    /** Executors reuse the result of a pull for this long, and would not notice that the image is gone. */
    private static final Duration FRESH = Duration.ofSeconds(30);

    private static final int BATCH = 16;
    private static final String OF_TASK = "a task uses it";

    private final ImageLedger ledger;
    private final Supplier<List<Task>> tasks;
    private final Clock clock;

    /** Held from the last look at the tasks until the image is gone. */
    private final ReentrantLock removal = new ReentrantLock(true);

    ImagePruner(ImageLedger ledger, Supplier<List<Task>> tasks, Clock clock) {
        this.ledger = ledger;
        this.tasks = tasks;
        this.clock = clock;
    }

    static String imageOf(Task task) {
        return ImageReference.localName(task.getSpec().getContainer().getImage());
    }

    /** Waits for a removal that has begun before a task arrived. */
    void awaitRemoval() throws InterruptedException {
        removal.lockInterruptibly();
        removal.unlock();
    }

    /**
     * Removes images, the longest unused first, and returns those that it has considered.
     *
     * @param leader adds the cluster's reasons to keep images
     * @param goOn asked before each image
     */
    synchronized List<PulledImage> prune(EngineImages engine, UnaryOperator<List<PulledImage>> leader, boolean plan,
            BooleanSupplier goOn) throws IOException {
        Map<Boolean, List<PulledImage>> byUnused = inspect(engine).stream()
                .collect(Collectors.partitioningBy(image -> image.getKept().isEmpty()));
        List<PulledImage> unused = byUnused.getOrDefault(true, List.of());
        List<PulledImage> considered = new ArrayList<>();
        for (int from = 0; from < unused.size() && goOn.getAsBoolean(); from += BATCH) {
            for (PulledImage image : leader.apply(unused.subList(from, Math.min(from + BATCH, unused.size())))) {
                if (plan || !image.getKept().isEmpty()) {
                    considered.add(image);
                } else if (goOn.getAsBoolean()) {
                    considered.add(image.toBuilder().setKept(remove(engine, image)).build());
                }
            }
        }
        considered.addAll(byUnused.getOrDefault(false, List.of()));
        ledger.save();
        return considered;
    }

    /** The images of the ledger with their present names, and this node's reasons to keep them. */
    private List<PulledImage> inspect(EngineImages engine) throws IOException {
        ledger.addPushed(engine);
        Set<String> ofContainers = engine.ofContainers();
        Set<String> ofTasks = ofTasks();
        List<PulledImage> present = new ArrayList<>();
        for (PulledImage recorded : ledger.longestUnusedFirst()) {
            engine.findById(recorded.getId()).ifPresentOrElse(found -> {
                PulledImage.Builder image =
                        found.toBuilder().mergeFrom(recorded.toBuilder().clearNames().clearBytes().build());
                // An image that has lost its tag to a newer one may have lost its digest too.
                recorded.getNamesList().stream()
                        .filter(name -> name.contains("@") && !found.getNamesList().contains(name))
                        .forEach(image::addNames);
                if (!Collections.disjoint(ofTasks, image.getNamesList())) {
                    image.setKept(OF_TASK);
                } else if (ofContainers.contains(image.getId())) {
                    image.setKept("a container uses it");
                } else if (!recorded.getNamesList().containsAll(found.getNamesList())) {
                    image.setKept("it was tagged outside of Osmia");
                } else if (Duration.between(Times.of(image.getPulled()), clock.now()).abs().compareTo(FRESH) < 0) {
                    image.setKept("it was pulled less than " + FRESH.toSeconds() + " s ago");
                }
                present.add(image.build());
            }, () -> ledger.forget(recorded.getId()));
        }
        return present;
    }

    Set<String> ofTasks() {
        return tasks.get().stream().map(ImagePruner::imageOf).collect(Collectors.toSet());
    }

    /** Returns why the image stays after all; empty if it is gone. */
    private String remove(EngineImages engine, PulledImage image) {
        removal.lock();
        try {
            if (!Collections.disjoint(ofTasks(), image.getNamesList())) {
                return OF_TASK;
            }
            engine.remove(image);
            ledger.forget(image.getId());
            LOG.info("the unused image {} is removed", image.getNamesList());
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        } finally {
            removal.unlock();
        }
    }
}
