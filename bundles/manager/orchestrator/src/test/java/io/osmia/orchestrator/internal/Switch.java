package io.osmia.orchestrator.internal;

import io.osmia.orchestrator.internal.enforcer.ConstraintEnforcer;
import io.osmia.orchestrator.internal.reaper.TaskReaper;
import io.osmia.orchestrator.internal.service.GlobalOrchestrator;
import io.osmia.orchestrator.internal.service.ReplicatedOrchestrator;
import io.osmia.store.Commit;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.store.loop.Reconciliation;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** All orchestrators of a leader; a test can replace them by those of a new leader. */
final class Switch implements Reactor {

    private final Scene scene;
    private List<Reactor> current;

    Switch(Scene scene) {
        this.scene = scene;
        this.current = fresh();
    }

    private List<Reactor> fresh() {
        return Stream.of(
                new ReplicatedOrchestrator(scene.sim.ids(), Scene::match),
                new GlobalOrchestrator(scene.sim.ids(), Scene::match),
                new ConstraintEnforcer(Scene::match),
                new TaskReaper())
                .<Reactor>map(each -> new Reconciliation(scene.sim.store(), 1, each))
                .toList();
    }

    void change() {
        current = fresh();
        start(scene.sim.store().view(), scene.sim.now());
    }

    @Override
    public void start(View view, Instant now) {
        current.forEach(r -> r.start(view, now));
    }

    @Override
    public void commit(Commit commit, Instant now) {
        current.forEach(r -> r.commit(commit, now));
    }

    @Override
    public void tick(Instant now) {
        current.forEach(r -> r.tick(now));
    }

    @Override
    public @Nullable Instant deadline() {
        return current.stream()
                .map(Reactor::deadline)
                .filter(Objects::nonNull)
                .min(Instant::compareTo)
                .orElse(null);
    }
}
