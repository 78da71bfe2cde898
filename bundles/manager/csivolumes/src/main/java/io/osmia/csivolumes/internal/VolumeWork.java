package io.osmia.csivolumes.internal;

import io.osmia.csi.DriverException;
import io.osmia.store.By;
import io.osmia.store.Change;
import io.osmia.store.Commit;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.store.loop.Reactor;
import io.osmia.transport.Backoff;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumePublishStatus.State;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the pending driver operations of volumes, and retries failures with a growing delay (rule 9.7.3). The loop
 * schedules them; the blocking calls run on other threads, one at a time for each volume.
 */
final class VolumeWork implements Reactor {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeWork.class);

    private static final Duration FIRST_PAUSE = Duration.ofMillis(200);
    private static final Duration LONGEST_PAUSE = Duration.ofMinutes(10);
    /** Caps the retry delay for an unavailable driver at 3.2 s, because no event reports its return. */
    private static final int MOST_FAILURES_OF_UNAVAILABLE = 5;
    /** Maximum number of volumes with a call in progress. */
    private static final int MOST_AT_ONCE = 16;

    /**
     * The next check of a volume.
     *
     * @param failures number of consecutive failures
     * @param trouble the last error, or empty
     */
    private record ScheduledCheck(Instant at, int failures, String trouble) {}

    /**
     * @param trouble the error, or empty
     * @param unavailable whether the driver was unavailable
     */
    private record Attempt(String trouble, boolean unavailable) {}

    private record Finished(String volumeId, ScheduledCheck former, Attempt attempt) {}

    private final Store store;
    private final long term;
    private final ControllerCalls drivers;
    private final VolumeTroubles troubles;
    private final Executor threads;
    private final Runnable wake;
    private final Queue<Finished> finished = new ConcurrentLinkedQueue<>();

    /* Only accessed by the loop's thread. */
    private final Map<String, ScheduledCheck> checks = new TreeMap<>();
    private final Set<String> busy = new HashSet<>();

    /**
     * @param troubles receives the errors
     * @param threads runs the blocking calls
     * @param wake makes the loop call {@link #tick} soon
     */
    VolumeWork(
            Store store,
            long term,
            ControllerCalls drivers,
            VolumeTroubles troubles,
            Executor threads,
            Runnable wake) {
        this.store = store;
        this.term = term;
        this.drivers = drivers;
        this.troubles = troubles;
        this.threads = threads;
        this.wake = wake;
    }

    @Override
    public Set<Table<?>> tables() {
        return Set.of(Table.VOLUMES, Table.NODES);
    }

    @Override
    public void start(View view, Instant now) {
        checks.clear();
        troubles.clear();
        view.find(Table.VOLUMES, By.ALL).forEach(volume -> lookAt(volume, now));
    }

    private void lookAt(Volume volume, Instant now) {
        if (DriverOperation.of(volume).isEmpty()) {
            checks.remove(volume.getId());
        } else {
            checks.put(volume.getId(), new ScheduledCheck(now, 0, ""));
        }
    }

    @Override
    public void commit(Commit commit, Instant now) {
        for (Change<?> change : commit.changes()) {
            switch (change.object()) {
                case Volume volume when change.kind() == Change.Kind.REMOVE -> {
                    checks.remove(volume.getId());
                    troubles.tell(volume.getId(), "");
                }
                case Volume volume when change.former() instanceof Volume former && sameTask(former, volume) -> {}
                case Volume volume -> lookAt(volume, now);
                case Node node when change.former() instanceof Node former && sameDrivers(former, node) -> {}
                case Node node -> commit.after().find(Table.VOLUMES, By.ALL).stream()
                        .filter(volume -> volume.getPublishStatusList().stream()
                                .anyMatch(status -> status.getNodeId().equals(node.getId())))
                        .forEach(volume -> lookAt(volume, now));
                default -> {}
            }
        }
    }

    /** Ignores error messages, so that storing one does not cause an immediate retry. */
    private static boolean sameTask(Volume former, Volume volume) {
        return withoutMessages(former).equals(withoutMessages(volume));
    }

    private static Volume withoutMessages(Volume volume) {
        Volume.Builder bare = volume.toBuilder().clearMeta();
        bare.getPublishStatusBuilderList().forEach(status -> status.clearMessage());
        return bare.build();
    }

    private static boolean sameDrivers(Node former, Node node) {
        return former.getDescription().getCsiInfoList().equals(node.getDescription().getCsiInfoList());
    }

    @Override
    public void tick(Instant now) {
        for (Finished done = finished.poll(); done != null; done = finished.poll()) {
            busy.remove(done.volumeId());
            String trouble = done.attempt().trouble();
            if (!trouble.isEmpty()) {
                int failures = Math.min(
                        done.former().failures() + 1,
                        done.attempt().unavailable() ? MOST_FAILURES_OF_UNAVAILABLE : Integer.MAX_VALUE);
                // A volume that has changed during the call is checked earlier.
                Instant next = now.plus(Backoff.doubling(FIRST_PAUSE, failures, LONGEST_PAUSE));
                checks.putIfAbsent(done.volumeId(), new ScheduledCheck(next, failures, trouble));
            }
        }
        for (Map.Entry<String, ScheduledCheck> due : List.copyOf(checks.entrySet())) {
            if (busy.size() < MOST_AT_ONCE
                    && !busy.contains(due.getKey())
                    && !due.getValue().at().isAfter(now)) {
                checks.remove(due.getKey());
                begin(due.getKey(), due.getValue());
            }
        }
    }

    private void begin(String volumeId, ScheduledCheck check) {
        busy.add(volumeId);
        threads.execute(() -> {
            Attempt attempt;
            try {
                attempt = work(volumeId);
            } catch (StoreException e) {
                attempt = new Attempt(String.valueOf(e.getMessage()), false);
            } catch (RuntimeException e) {
                // Without a result the volume would never be checked again.
                LOG.error("volume {}: an operation on this cluster volume failed unexpectedly; retrying", volumeId, e);
                attempt = new Attempt(e.toString(), false);
            }
            String trouble = attempt.trouble();
            if (!trouble.isEmpty() && !trouble.equals(check.trouble())) {
                LOG.warn("volume {}: {}; it is tried again", volumeId, trouble);
            }
            troubles.tell(volumeId, trouble);
            finished.add(new Finished(volumeId, check, attempt));
            wake.run();
        });
    }

    /** Runs all pending operations of the volume. */
    private Attempt work(String volumeId) {
        View view = store.view();
        @Nullable Volume volume = view.get(Table.VOLUMES, volumeId);
        if (volume == null) {
            return new Attempt("", false);
        }
        List<String> troubles = new ArrayList<>();
        boolean unavailable = false;
        for (DriverOperation need : DriverOperation.of(volume)) {
            try {
                write(drivers.meet(view, volume, need));
            } catch (DriverException e) {
                unavailable |= e.unavailable();
                troubles.add(hindered(volumeId, need, String.valueOf(e.getMessage())));
            }
        }
        return new Attempt(String.join("; ", troubles), unavailable);
    }

    private String hindered(String volumeId, DriverOperation need, String why) {
        return switch (need) {
            case DriverOperation.Create() -> "error creating volume: " + why;
            case DriverOperation.Delete() -> "error deleting volume: " + why;
            case DriverOperation.Publish(String nodeId) ->
                hindered(volumeId, nodeId, State.PENDING_PUBLISH, "error publishing volume: " + why);
            case DriverOperation.Unpublish(String nodeId) ->
                hindered(volumeId, nodeId, State.PENDING_UNPUBLISH, "error unpublishing volume: " + why);
        };
    }

    private String hindered(String volumeId, String nodeId, State state, String message) {
        write(tx -> VolumeEdits.hindered(tx, volumeId, nodeId, state, message));
        return message;
    }

    private void write(Consumer<Tx> edit) {
        store.update(term, tx -> {
            edit.accept(tx);
            return true;
        });
    }

    @Override
    public @Nullable Instant deadline() {
        return busy.size() >= MOST_AT_ONCE
                ? null
                : checks.entrySet().stream()
                        .filter(entry -> !busy.contains(entry.getKey()))
                        .map(entry -> entry.getValue().at())
                        .min(Instant::compareTo)
                        .orElse(null);
    }
}
