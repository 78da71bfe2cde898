package io.osmia.raft.internal.lifecycle;

import io.osmia.raft.RaftConfig;
import io.osmia.raft.StateException;
import io.osmia.raft.internal.apply.AppliedProgress;
import io.osmia.raft.internal.apply.ReplicatedMachine;
import io.osmia.raft.internal.apply.SnapshotTaker;
import io.osmia.raft.internal.disk.FreeSpace;
import io.osmia.raft.internal.disk.RaftFolder;
import io.osmia.raft.internal.disk.ReachedFile;
import io.osmia.raft.internal.lifecycle.LifecycleState.Phase;
import io.osmia.raft.internal.ratis.OnlyMember;
import io.osmia.raft.internal.ratis.RaftPort;
import io.osmia.raft.internal.ratis.RatisServer;
import io.osmia.raft.internal.recovery.GroupStorage;
import io.osmia.raft.internal.seal.Sealer;
import io.osmia.roles.loops.Threads;
import io.osmia.store.StoreException;
import io.osmia.store.StoreException.Reason;
import io.osmia.store.machine.StoreMachine;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the log open: starts Ratis, closes it when the log fails (disk full, I/O error), and starts it again as soon as
 * that works and there is space. {@link LifecycleState} has the phases and their transitions.
 *
 * <p>All of this happens on one thread, the lifecycle thread. Ratis's threads hold its locks when they report an event,
 * so they only queue it.
 */
public final class RatisLifecycle {

    private static final Logger LOG = LoggerFactory.getLogger(RatisLifecycle.class);
    private static final Duration LOOK_EVERY = Duration.ofSeconds(1);

    private final RaftConfig config;
    private final GroupStorage directory;
    private final RaftPort port;
    private final StoreMachine machine;
    private final FreeSpace space;
    private final SnapshotTaker snapshots;
    private final Sealer sealer;
    private final Notifier notifier;
    private final AppliedProgress progress;
    private final RatisInstances instances;
    private final OwnLeadership leadership;
    private final OwnMembership membership;
    private final LogMonitor watch;
    private final ManagedLog log;
    private final LinkedBlockingQueue<LifecycleEvent> events = new LinkedBlockingQueue<>();
    private final Thread thread = Thread.ofPlatform().name("raft-lifecycle").daemon().unstarted(this::run);

    /** Once the lifecycle thread runs, only it writes this field. */
    private volatile LifecycleState state = LifecycleState.NEW;

    public RatisLifecycle(RaftConfig config, StoreMachine machine, Notifier notifier) {
        this.config = config;
        this.machine = machine;
        this.notifier = notifier;
        this.directory = new GroupStorage(config);
        this.port = new RaftPort(config);
        this.instances = new RatisInstances(config);
        this.progress = new AppliedProgress(machine);
        this.space = new FreeSpace(
                RaftFolder.of(config.stateDir()), config.limits().reservedBytes(),
                () -> directory.files().preallocated());
        this.sealer = new Sealer(config.identity().clusterId(), config.logKeys(), config.missingKey());
        this.snapshots = new SnapshotTaker(
                machine, sealer, space, config.limits(), instances::purge, config.timings());
        this.leadership = new OwnLeadership(config, machine, space, sealer, instances, notifier, events);
        this.membership = new OwnMembership(instances);
        this.watch = new LogMonitor(instances, leadership, space, progress, ReachedFile.of(config.stateDir()));
        this.log = new ManagedLog(() -> state, instances, leadership, port, space, progress, events);
    }

    public ManagedLog log() {
        return log;
    }

    /** Checks the state on disk, starts Ratis for the first time, and starts the lifecycle thread. */
    public void start() {
        // On a full disk this releases the reserve: a start writes the vote and a new segment.
        space.roomForRemovals();
        directory.prepare();
        boolean forced = config.start() == RaftConfig.Start.FORCE_NEW;
        port.use(!forced && directory.hasOthers() ? RaftPort.Use.WITH_OTHERS : RaftPort.Use.NONE);
        directory.formerAddress().ifPresent(port::was);
        try {
            open();
            if (forced) {
                dropOthers();
            } else if (port.use() == RaftPort.Use.NONE && instances.members().size() > 1) {
                // The newest configuration in the log names other members, unlike the configuration that the last run
                // had applied.
                leaveFor(RaftPort.Use.WITH_OTHERS);
                open();
            }
        } catch (IOException | RuntimeException e) {
            throw new StateException(RaftFolder.of(config.stateDir()), "cannot be opened: " + LifecycleState.reason(e),
                    e);
        }
        thread.start();
    }

    private void dropOthers() throws IOException {
        RatisServer opened = instances.current();
        List<RaftPeer> members = instances.members();
        if (opened == null || members.size() == 1) {
            return;
        }
        long next = opened.nextIndex();
        long term = opened.term();
        LOG.warn("raft: a new cluster is forced from this manager's state; it had the members {}", members);
        leaveFor(RaftPort.Use.NONE);
        OnlyMember.append(directory.files(), OnlyMember.of(config), term, next);
        open();
    }

    private void open() throws IOException {
        int number = instances.next();
        ReplicatedMachine ratis = new ReplicatedMachine(
                directory.files(),
                machine,
                snapshots,
                progress,
                leadership.checks(),
                leadership.proposer()::applied,
                LifecycleEvent.of(number, events));
        RatisServer opened = instances.open(port.transport(), ratis, leadership.owner(number));
        port.opened(opened.port());
        membership.opened();
        opened.dial(instances::members);
        state = state.to(Phase.OPEN);
    }

    private void run() {
        while (state.phase() != Phase.STOPPED) {
            try {
                handleNext();
            } catch (InterruptedException e) {
                return;
            } catch (Throwable e) {
                // Catches everything, because only this thread can reopen the log.
                failed(e);
            }
        }
    }

    private void failed(Throwable e) {
        try {
            LOG.error("raft: the lifecycle thread failed, the log is reopened", e);
            shut(e);
        } catch (Throwable again) {
            LOG.error("raft: the lifecycle thread failed to close the log, it is tried again", again);
        }
    }

    private void handleNext() throws InterruptedException {
        Duration wait = state.down() ? state.pause() : LOOK_EVERY;
        LifecycleEvent event = events.poll(wait.toMillis(), TimeUnit.MILLISECONDS);
        try {
            if (event != null) {
                handle(event);
            } else if (state.phase() == Phase.OPEN) {
                look();
            } else if (state.phase() == Phase.FAILED) {
                reopen();
            }
        } catch (IOException e) {
            shut(e);
        }
    }

    private void handle(LifecycleEvent event) throws IOException, InterruptedException {
        switch (event) {
            case LifecycleEvent.LeaderReady(int number) when instances.isNewest(number) -> lead();
            case LifecycleEvent.LeaderLost(int number) when instances.isNewest(number) -> leadership.lost();
            case LifecycleEvent.LogFailed(int number, Throwable cause) when instances.isNewest(number) -> shut(cause);
            case LifecycleEvent.EntryFailed(int number, long of, Throwable cause) when instances.isNewest(number) ->
                entryFailed(of, cause);
            case LifecycleEvent.LeaderChanged(int number) when instances.isNewest(number) -> notifier.membership();
            case LifecycleEvent.MembersChanged(int number, boolean member) when instances.isNewest(number) ->
                membersChanged(member);
            case LifecycleEvent.Ended(int number) when instances.isNewest(number) -> removed();
            case LifecycleEvent.Connect(CompletableFuture<Void> done) -> connect(done);
            case LifecycleEvent.Stayed() -> leadership.stepDownIfIdle();
            case LifecycleEvent.Close() -> state = state.to(Phase.STOPPED);
            default -> LOG.debug("raft: {} comes from a former instance of Ratis", event);
        }
    }

    private void look() throws IOException {
        switch (watch.look()) {
            case ENDED -> shut(new IOException("Ratis ended by itself; its own messages say why"));
            case IDLE -> leadership.stepDownIfIdle();
            case WELL -> {}
        }
    }

    private void lead() throws IOException {
        if (leadership.begin() && !state.down()) {
            // The log works: the pause after the next failure is short again.
            state = state.to(Phase.OPEN);
        }
    }

    private void entryFailed(long of, Throwable cause) {
        if (!state.down() && leadership.endWithEntry(of, cause)) {
            shut(cause);
        }
    }

    private void membersChanged(boolean member) {
        RatisServer now = instances.current();
        if (now == null) {
            return;
        }
        if (membership.endedWith(member)) {
            removed();
            return;
        }
        Thread.ofVirtual().name("raft-addresses").start(() -> now.dial(instances::members));
        notifier.membership();
    }

    private void removed() {
        if (state.phase() == Phase.REMOVED) {
            return;
        }
        LOG.info("raft: this manager is no longer a member of the cluster's raft group");
        state = state.to(Phase.REMOVED, "this manager is no longer a member of the raft group");
        leave();
        notifier.removed();
        notifier.membership();
    }

    private void connect(CompletableFuture<Void> done) throws InterruptedException {
        RatisServer now = instances.current();
        if (now != null && !now.alone()) {
            done.complete(null);
            return;
        }
        if (state.down()) {
            done.completeExceptionally(new IOException(state.reason()));
            return;
        }
        try {
            port.requireFree();
        } catch (IOException e) {
            done.completeExceptionally(e);
            return;
        }
        LOG.info("raft: opening the port for other managers");
        try {
            if (instances.members().size() == 1) {
                leadership.keepDuring(() -> {
                    closeFor(RaftPort.Use.SOLE_MEMBER);
                    open();
                });
            } else {
                leaveFor(RaftPort.Use.WITH_OTHERS);
                open();
            }
            done.complete(null);
        } catch (IOException | RuntimeException e) {
            port.use(RaftPort.Use.NONE);
            state = state.to(Phase.FAILED, LifecycleState.reason(e));
            LOG.warn("raft: the port for other managers cannot be opened: {}", state.reason());
            done.completeExceptionally(e);
        }
    }

    private void shut(Throwable cause) {
        if (state.down()) {
            return;
        }
        LOG.error("raft: the log failed, writes are refused until it can be reopened: {}",
                LifecycleState.reason(cause));
        state = state.to(Phase.FAILED, LifecycleState.reason(cause));
        leave();
    }

    private void leaveFor(RaftPort.Use next) {
        leadership.end(Reason.LOST_LEADERSHIP);
        closeFor(next);
    }

    /** Closes a log that works, so that it can be opened with another port or with another group. */
    private void closeFor(RaftPort.Use next) {
        port.use(next);
        state = state.to(Phase.OPENING);
        closeLog();
    }

    private void leave() {
        leadership.end(Reason.LOST_LEADERSHIP);
        closeLog();
    }

    private void closeLog() {
        snapshots.close(config.limits().closeTimeout().toMillis());
        instances.detach();
        instances.close();
    }

    private void reopen() {
        if (log.closed() || !instances.folderIsFree() || (space.low() && !space.roomForRemovals())) {
            return;
        }
        try {
            if (instances.current() != null) {
                // An earlier attempt to close Ratis failed.
                leave();
            }
            directory.check();
            directory.rewriteOpenSegment();
            open();
            LOG.info("raft: the log is open again");
        } catch (IOException | RuntimeException e) {
            state = state.to(Phase.FAILED, LifecycleState.reason(e));
            LOG.warn(
                    "raft: the log cannot be opened yet, next try in {} s: {}",
                    state.pause().toSeconds(),
                    state.reason());
        }
    }

    public void close() {
        instances.end();
        Duration atMost = config.limits().closeTimeout();
        sealer.close();
        events.add(new LifecycleEvent.Close());
        if (thread.isAlive() && Threads.outlasts(thread, atMost)) {
            LOG.warn("raft: the lifecycle thread did not stop within {} s; continuing without waiting for it",
                    atMost.toSeconds());
        }
        leadership.end(Reason.STOPPED);
        snapshots.close(atMost.toMillis());
        long last = watch.onDisk();
        instances.close();
        watch.end(last, atMost);
        progress.end(new StoreException(Reason.STOPPED));
    }
}
