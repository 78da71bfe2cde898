package io.osmia.localvolumes.internal;

import io.osmia.api.notification.Problem;
import io.osmia.roles.Clock;
import io.osmia.store.View;
import io.osmia.wire.osmia.VolumeOperation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/** The backups and moves that wait at the gate under this leader. Thread-safe. */
final class GateWaits {

    /** Problem: a backup or a move has waited for ten minutes, because too few replicas would remain ready. */
    private static final String VOLUME_OPERATION_WAITING = "volume-operation-waiting";
    private static final Duration LASTING = Duration.ofMinutes(10);

    private record Wait(String veto, Instant since) {}

    private final Clock clock;
    private final Map<VolumeSlot, Wait> waits = new ConcurrentSkipListMap<>();

    GateWaits(Clock clock) {
        this.clock = clock;
    }

    void note(VolumeSlot slot, String veto) {
        waits.merge(slot, new Wait(veto, clock.now()), (former, _) -> new Wait(veto, former.since));
    }

    void end(VolumeSlot slot) {
        waits.remove(slot);
    }

    Optional<String> veto(VolumeSlot slot) {
        return Optional.ofNullable(waits.get(slot)).map(Wait::veto);
    }

    List<Problem> problems(View view) {
        List<Problem> problems = new ArrayList<>();
        waits.forEach((slot, wait) -> {
            if (wait.since.plus(LASTING).isBefore(clock.now())) {
                problems.add(problem(view, slot, wait.veto));
            }
        });
        return problems;
    }

    private static Problem problem(View view, VolumeSlot slot, String veto) {
        VolumeOperation operation = slot.stored(view).getOperation();
        boolean begun = operation.getStep() != VolumeOperation.Step.ENDED;
        String kind = begun && operation.getKind() == VolumeOperation.Kind.MOVE ? "move" : "backup";
        String name = slot.name(view);
        Problem problem = Problem.warning(VOLUME_OPERATION_WAITING, "service", slot.serviceId(),
                slot.spec(view).getAnnotations().getName(), "The " + kind + " of " + name + " waits: " + veto + ".");
        return begun
                ? problem.next("Fix the unavailable replicas, or cancel it and repeat it with --allow-unavailable.",
                        "osmia volume return " + name)
                : problem.next("Fix the unavailable replicas, or accept the downtime.",
                        "osmia volume backup --allow-unavailable " + name);
    }
}
