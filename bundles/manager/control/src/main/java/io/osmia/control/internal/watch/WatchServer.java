package io.osmia.control.internal.watch;

import io.grpc.BindableService;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.control.RecentChanges;
import io.osmia.control.RefusedException;
import io.osmia.control.calls.StoreAccess;
import io.osmia.roles.ManagerRole;
import io.osmia.store.Change;
import io.osmia.store.Store;
import io.osmia.store.Subscription;
import io.osmia.store.Table;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.osmia.ListChangesResponse;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** {@code docker.swarmkit.v1.Watch} on every manager, from its own copy of the state (rule 9.2). */
@Component(service = {BindableService.class, RecentChanges.class})
public final class WatchServer implements WatchGrpc.AsyncService, BindableService, RecentChanges {

    /** Capacity of the store subscription, in commits. Appending to the history is fast, so the queue stays short. */
    private static final int WAITING = 10_000;

    private static final Duration IDLE = Duration.ofMinutes(1);

    /** The history may take the heap size divided by this number. */
    private static final int SHARE = 32;

    /** How long a watch waits for a version that its client has seen at another manager. */
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Store store;
    private final Subscription commits;
    private final History history;
    private final Duration patience;
    private final Object lock = new Object();
    // all below: guarded by lock
    private final Set<WatchCall> calls = new HashSet<>();
    private boolean stopped;

    /** @param manager restricts the component to managers */
    @Activate
    public WatchServer(@Reference ManagerRole manager, @Reference Store store) {
        this(store, Runtime.getRuntime().maxMemory() / SHARE, PATIENCE);
    }

    /** @param capacity of the history, in bytes */
    WatchServer(Store store, long capacity, Duration patience) {
        this.store = store;
        this.patience = patience;
        this.commits = store.subscribe("watch", WAITING);
        this.history = new History(capacity, commits.start().version());
        commits.wakeFor(Set.of());
        // A removed object does not record the time, so the history has to get the commit at once.
        commits.wakeForRemovals(
                Table.ALL.stream().filter(table -> !table.equals(Table.TASKS)).collect(Collectors.toSet()));
        Thread.ofVirtual().name("watch-history").start(this::follow);
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerInterceptors.intercept(WatchGrpc.bindService(this), new StartVersion());
    }

    private void follow() {
        try {
            while (true) {
                switch (commits.poll(IDLE)) {
                    case null -> history.trim(Instant.now());
                    case Subscription.Committed(var commit) -> history.add(commit.version(), commit.changes());
                    case Subscription.Resync(var view) -> history.restart(view.version());
                    case Subscription.Closed() -> {
                        return;
                    }
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void watch(WatchRequest request, StreamObserver<WatchMessage> observer) {
        WatchFilter wanted;
        try {
            wanted = WatchFilter.of(request.getEntriesList());
        } catch (RefusedException e) {
            observer.onError(e.refusal().status().asRuntimeException());
            return;
        }
        long from = request.hasResumeFrom()
                ? request.getResumeFrom().getIndex()
                : store.view().version();
        begin(new WatchCall(
                (ServerCallStreamObserver<WatchMessage>) observer,
                history,
                new Messages(wanted, request.getIncludeOldObject(), StoreAccess.reading(store).scope()),
                from,
                patience,
                this::ended));
    }

    private void begin(WatchCall call) {
        synchronized (lock) {
            if (stopped) {
                call.refuse();
                return;
            }
            if (calls.isEmpty()) {
                commits.wakeFor(Set.copyOf(Table.ALL));
                commits.wake();
            }
            calls.add(call);
            call.start();
        }
    }

    private void ended(WatchCall call) {
        synchronized (lock) {
            calls.remove(call);
            if (calls.isEmpty()) {
                // Until the next call begins, the history may be a few commits behind.
                commits.wakeFor(Set.of());
            }
        }
    }

    @Override
    public SortedMap<Long, List<Change<?>>> upTo(long version, TeamScope scope) {
        SortedMap<Long, List<Change<?>>> changes = new TreeMap<>();
        kept(version).forEach(commit -> changes.put(commit.version(),
                commit.changes().stream().filter(change -> scope.sees(change.object())).toList()));
        return changes;
    }

    @Override
    public ListChangesResponse list(WatchRequest request) {
        long version = store.view().version();
        try {
            Messages messages = new Messages(WatchFilter.of(request.getEntriesList()), request.getIncludeOldObject(),
                    StoreAccess.reading(store).scope());
            return ListChangesResponse.newBuilder()
                    .addAllChanges(messages.latest(kept(version)))
                    .setVersion(Version.newBuilder().setIndex(version))
                    .build();
        } catch (RefusedException e) {
            throw e.refusal().status().withCause(e).asRuntimeException();
        }
    }

    private List<History.Kept> kept(long version) {
        commits.wake();
        try {
            history.reaches(version, patience);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return history.upTo(version);
    }

    /** Number of watches in progress. */
    int calls() {
        synchronized (lock) {
            return calls.size();
        }
    }

    @Deactivate
    void stop() {
        commits.close();
        synchronized (lock) {
            stopped = true;
            calls.forEach(WatchCall::stop);
        }
    }
}
