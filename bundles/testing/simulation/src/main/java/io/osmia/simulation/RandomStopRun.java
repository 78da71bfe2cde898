package io.osmia.simulation;

import io.osmia.wire.swarmkit.NodeSpec;
import java.util.List;
import java.util.Optional;

/** All features and faults of {@link RandomMixedRun}, on a service with a limit for planned stops, readiness and roles (rule 3.19). */
final class RandomStopRun extends RandomMixedRun {

    RandomStopRun(long seed) {
        super(seed);
    }

    @Override
    void createService() {
        users.create(WEB, "stack=" + Deployments.STACK, "replicas=" + oneOf("3", "3", "3", "2", "4"), "observe=20s",
                "deadline=1m",
                oneOf("max-unavailable=1", "max-unavailable=1", "max-unavailable=50%", "min-running=60%"),
                oneOf("probed", "probed", "probed=no"));
    }

    @Override
    void step() {
        switch (chance.below(20)) {
            case 0, 1, 2 -> anyTask().ifPresent(this::failProbe);
            case 3 -> anyTask().ifPresent(task -> task.setRoles(List.of(oneOf("primary", "replica"))));
            case 4 -> users.attempt(() -> users.allowStops(chance.in(2) ? WEB : injector.anyNode()));
            case 5 -> users.attempt(() -> cluster.deployments().submit("deploy atomic unattended; web " + anyImage()));
            case 6 -> operator.attempt(oneOf("backup shop", "backup shop no-room", "backup web.2 unattended",
                    "backup web.2 unattended no-room", "restart web.1", "stop web.3"));
            case 7 -> users.change(injector.anyNode(), spec -> spec.setAvailability(NodeSpec.Availability.DRAIN));
            default -> super.step();
        }
    }

    private Optional<SimulatedTask> anyTask() {
        List<SimulatedTask> tasks = cluster.machine(injector.anyNode()).runningTasks();
        return tasks.isEmpty() ? Optional.empty() : Optional.of(chance.of(tasks));
    }

    /** Some tasks never recover, so that only an update mends their slot. */
    private void failProbe(SimulatedTask task) {
        task.setReady(false);
        if (!chance.in(4)) {
            cluster.after(chance.millis(100, 40_000), () -> task.setReady(true));
        }
    }

    @Override
    String anyImage() {
        return chance.in(8) ? super.anyImage().replaceFirst("=[a-z]+", "=unready") : super.anyImage();
    }

    @Override
    String anyFeature() {
        return chance.in(10)
                ? oneOf("max-unavailable=1", "max-unavailable=2", "max-unavailable=", "probed", "probed=no")
                : super.anyFeature();
    }
}
