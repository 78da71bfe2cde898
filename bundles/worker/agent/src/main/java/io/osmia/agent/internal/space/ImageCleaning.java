package io.osmia.agent.internal.space;

import io.osmia.agent.ContainerRuntime;
import io.osmia.transport.Backoff;
import io.osmia.wire.osmia.PulledImage;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Decides when this node removes images. {@link #look} runs on one thread at a time; the rest is thread-safe. */
final class ImageCleaning {

    /** Between two runs. Each run asks the leader and registries, so the pause grows while nothing changes. */
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(5);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(30);

    private final ImageLedger ledger;
    private final ImagePruner pruner;
    private final SpaceMeter meter;
    private final ContainerRuntime runtime;
    private final int percent;

    private @Nullable EngineImages measured;
    private List<Object> situation = List.of();
    private Duration pause = Duration.ZERO;
    private long lastRun = System.nanoTime();

    ImageCleaning(ImageLedger ledger, ImagePruner pruner, SpaceMeter meter, ContainerRuntime runtime, int percent) {
        this.ledger = ledger;
        this.pruner = pruner;
        this.meter = meter;
        this.runtime = runtime;
        this.percent = percent;
    }

    Optional<EngineImages> engine() {
        return runtime.executor().flatMap(choice -> EngineImages.of(choice.executor()));
    }

    /** Removes images while the disk is above the threshold. */
    void look(@Nullable MachineStream leader) throws IOException {
        ledger.save();
        EngineImages engine = engine().orElse(null);
        if (engine != null && !engine.equals(measured)) {
            engine.folders().ifPresent(meter::engineFolders);
        }
        measured = engine; // an engine that was away may return with other folders
        if (engine != null && leader != null && meter.imagesAbove(percent) && isDue(leader)) {
            pruner.prune(engine, images -> leader.check(images, false), false, () -> meter.imagesAbove(percent));
            if (meter.imagesUrgent()) {
                pruner.prune(engine, images -> leader.check(images, true), false, meter::imagesUrgent);
            }
        }
    }

    private boolean isDue(MachineStream leader) {
        Set<String> images = ledger.longestUnusedFirst().stream().map(PulledImage::getId).collect(Collectors.toSet());
        List<Object> now = List.of(images, pruner.ofTasks(), meter.imagesUrgent(), leader);
        if (!now.equals(situation)) {
            situation = now;
            pause = SHORTEST_PAUSE;
        }
        if (System.nanoTime() - lastRun < pause.toNanos()) {
            return false;
        }
        lastRun = System.nanoTime();
        pause = Backoff.next(pause, LONGEST_PAUSE);
        return true;
    }

    /** Removes all images that may go, whatever the threshold. */
    List<PulledImage> pruneAll(MachineStream leader, boolean plan) throws IOException {
        if (engine().isEmpty() && ledger.longestUnusedFirst().isEmpty()) {
            return List.of();
        }
        EngineImages engine = engine().orElseThrow(() -> new IOException("it has no engine: " + runtime.lack()));
        return pruner.prune(engine, images -> leader.check(images, meter.imagesUrgent()), plan, () -> true);
    }
}
