package io.osmia.autoscaler.internal;

import static io.osmia.store.RecordKind.SCALE_HISTORY;
import io.osmia.settings.Autoscale;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import io.osmia.store.loop.Reconciler;
import io.osmia.store.loop.Result;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Has the load of each service with autoscaling measured once in its period, and changes its replicas (rule 3.11). */
public final class Autoscaler implements Reconciler {

    /** Has probes measured. */
    @FunctionalInterface
    public interface Probing {
        /** Must not block. Answers each probe later, on the thread of the loop, with a measurement for each target. */
        void measure(List<Probe> probes, BiConsumer<Probe, List<Measurement>> answers);
    }

    private final Probing probing;

    /** By service id. Other threads read it for {@link #state}. */
    private final Map<String, ServiceScaler> scalers = new ConcurrentSkipListMap<>();

    private final List<Edit> edits = new ArrayList<>();

    public Autoscaler(Probing probing) {
        this.probing = probing;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.SERVICES);
    }

    @Override
    public void start(View view, Instant now) {
        scalers.clear();
        edits.clear();
        view.find(Table.SERVICES, By.ALL).forEach(service -> track(service, now));
        SCALE_HISTORY.keys(view).stream().filter(id -> !scalers.containsKey(id)).map(Autoscaler::dropHistory)
                .forEach(edits::add);
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            if (change.object() instanceof Service service
                    && (change.kind() == Change.Kind.REMOVE || !track(service, now))
                    && scalers.remove(service.getId()) != null) {
                edits.add(dropHistory(service.getId()));
            }
        }
    }

    /** Returns whether the service has autoscaling. */
    private boolean track(Service service, Instant now) {
        Optional<Autoscale> settings = Autoscale.of(service.getSpec());
        ServiceScaler known = scalers.get(service.getId());
        if (settings.isPresent() && (known == null || !known.fits(service))) {
            scalers.put(service.getId(), new ServiceScaler(service, settings.get(), now));
        }
        return settings.isPresent();
    }

    private void measured(Probe probe, List<Measurement> measurements) {
        ServiceScaler scaler = scalers.get(probe.service().getId());
        if (scaler != null) {
            scaler.measured(probe, measurements).ifPresent(edits::add);
        }
    }

    @Override
    public Result decide(View view, Instant now) {
        if (!edits.isEmpty()) {
            Result decision = Result.of(edits);
            edits.clear();
            return decision;
        }
        List<Probe> probes = scalers.values().stream()
                .filter(scaler -> scaler.due().filter(due -> !due.isAfter(now)).isPresent())
                .map(scaler -> scaler.probe(view, now))
                .toList();
        if (!probes.isEmpty()) {
            probing.measure(probes, this::measured);
        }
        return Result.REST;
    }

    @Override
    public @Nullable Instant deadline() {
        return edits.isEmpty()
                ? scalers.values().stream().flatMap(scaler -> scaler.due().stream()).min(Comparator.naturalOrder())
                        .orElse(null)
                : Instant.EPOCH;
    }

    /** The last measurement of a service and the reason why its replicas stay, for people. Any thread may call this. */
    public Optional<String> state(String serviceId) {
        return Optional.ofNullable(scalers.get(serviceId)).map(ServiceScaler::state);
    }

    private static Edit dropHistory(String serviceId) {
        return Edit.of("removal of the scale history of service", serviceId, tx -> SCALE_HISTORY.remove(tx, serviceId));
    }
}
