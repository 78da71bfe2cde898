package io.osmia.engineproxy.internal.volumes;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.osmia.agent.ContainerRuntime;
import io.osmia.agent.TaskFreezes;
import io.osmia.api.executor.ExecutorException;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.engineproxy.internal.engine.VolumeHolder;
import io.osmia.roles.loops.Defects;
import io.osmia.roles.loops.Ticker;
import io.osmia.transport.StandingCall;
import io.osmia.transport.StandingCall.Pauses;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.NodeVolume;
import io.osmia.wire.osmia.NodeVolumeList;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import io.osmia.wire.osmia.VolumeOrdersGrpc;
import io.osmia.wire.osmia.VolumeReport;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One call that reports the volumes of this node to the leader, and receives its orders. Each order gets a thread. */
public final class VolumeReports extends StandingCall.Call<VolumeReport, VolumeOrder> {

    private static final Logger LOG = LoggerFactory.getLogger(VolumeReports.class);
    private static final Duration POLL = Duration.ofSeconds(5);

    /** An unchanged list is repeated after this time, since the leader may have failed to store it. */
    private static final Duration REPETITION = Duration.ofMinutes(1);
    /** The least time between two lists, however many tasks start. */
    private static final Duration PAUSE = Duration.ofMillis(200);

    private static final int LONGEST_ERROR = 800;

    private final Channel manager;
    private final NodeEngine engine;
    private final ContainerRuntime runtime;
    private final TaskFreezes freezes;

    /** The leader's last records for this node. They outlast the call. */
    private final AtomicReference<List<LocalData>> told;
    private final Map<String, Thread> threads = new ConcurrentHashMap<>();
    /** Has a permit when the next list is due before its time. */
    private final Semaphore due = new Semaphore(0);
    private final AtomicBoolean started = new AtomicBoolean();

    /** The volumes to hold; null until the leader has named them. */
    private volatile @Nullable List<String> toHold;
    /** Only the reporting thread uses it. */
    private @Nullable List<String> held;

    private VolumeReports(Channel manager, NodeEngine engine, ContainerRuntime runtime, TaskFreezes freezes,
            AtomicReference<List<LocalData>> told) {
        this.runtime = runtime;
        this.freezes = freezes;
        this.told = told;
        this.manager = manager;
        this.engine = engine;
    }

    public static StandingCall begin(Channel manager, NodeEngine engine, ContainerRuntime runtime, TaskFreezes freezes,
            AtomicReference<List<LocalData>> told) {
        return StandingCall.begin("volume-calls", Pauses.doubling(Duration.ofMillis(500), Duration.ofSeconds(15)),
                () -> {
                    VolumeReports call = new VolumeReports(manager, engine, runtime, freezes, told);
                    VolumeOrdersGrpc.newStub(manager).attend(call);
                    return call;
                });
    }

    @Override
    protected void take(VolumeOrder order) {
        if (order.getId().isEmpty()) {
            start("", this::report);
        } else if (order.getAction() != Action.CANCEL) {
            if (order.getAction() == Action.MARK) { // here, since the threads of two orders can overtake each other
                told.set(order.getCopiesList());
                toHold = order.getHeldVolumesList();
            }
            start(order.getId(), () -> carryOut(order));
        } else if (threads.get(order.getId()) instanceof Thread thread) {
            thread.interrupt();
        }
    }

    private void start(String id, Runnable work) {
        Thread thread = Thread.ofVirtual().name("volume-order").unstarted(work);
        threads.put(id, thread);
        thread.start();
    }

    private void report() {
        runtime.afterEachStart(() -> {
            started.set(true);
            due.release();
        });
        VolumeSurvey survey = new VolumeSurvey();
        NodeVolumeList sent = null;
        long repetition = System.nanoTime();
        try (FirstFiles firstFiles = new FirstFiles(due::release)) {
            while (true) {
                boolean repeats = System.nanoTime() - repetition >= 0;
                if (repeats) {
                    repetition = System.nanoTime() + REPETITION.toNanos();
                }
                try {
                    NodeVolumeList found = survey.take(engine.current(), Objects.requireNonNull(told.get()), repeats,
                            started.getAndSet(false));
                    if (repeats || !found.equals(sent)) {
                        sent = found;
                        send(VolumeReport.newBuilder().setList(found));
                    }
                    firstFiles.watch(survey.unfilled());
                    hold(found, repeats);
                } catch (IOException | StatusException | RuntimeException e) {
                    LOG.trace("the volumes of the engine are not known: {}", e.toString());
                }
                if (due.tryAcquire(Ticker.aligned(POLL).toNanos(), TimeUnit.NANOSECONDS)) {
                    Thread.sleep(PAUSE);
                    due.drainPermits();
                }
            }
        } catch (InterruptedException ended) {
            LOG.trace("the call has ended");
        }
    }

    /** @param again whether to look for the container in any case, which a reboot stops */
    private void hold(NodeVolumeList present, boolean again) throws IOException, StatusException {
        if (!(toHold instanceof List<String> named)) {
            return;
        }
        List<String> wanted =
                present.getVolumesList().stream().map(NodeVolume::getName).filter(named::contains).toList();
        if (!wanted.equals(held) || (again && !wanted.isEmpty())) {
            try {
                new VolumeHolder(engine.current()).hold(wanted);
            } catch (IOException e) {
                LOG.warn("the engine does not count the volumes {} as in use, so a prune would delete them: {}", wanted,
                        e.getMessage());
                Defects.recurs("the volumes of services are not protected from a prune", REPETITION);
            }
            held = wanted;
        }
    }

    private void carryOut(VolumeOrder order) {
        VolumeReport.Builder report = VolumeReport.newBuilder().setOrderId(order.getId());
        try {
            if (order.getAction() == Action.MARK) {
                runtime.mark(order.getCopiesList());
                due.release(); // for a report with the new marks
            } else {
                report.setOutput(new OrderRun(order, engine.of(order.getEngine()), engine, manager, freezes).run());
            }
        } catch (IOException | StatusException | ExecutorException | InterruptedException | RuntimeException e) {
            report.setError(Ascii.truncate(
                    Strings.isNullOrEmpty(e.getMessage()) ? e.toString() : String.valueOf(e.getMessage()),
                    LONGEST_ERROR, "..."));
        }
        threads.remove(order.getId());
        send(report);
    }

    private synchronized void send(VolumeReport.Builder report) {
        try {
            Objects.requireNonNull(requests()).onNext(report.build());
        } catch (IllegalStateException cancelled) {
            LOG.debug("a report on volumes comes after the end of its call");
        }
    }

    @Override
    protected void ended(Status why) {
        threads.values().forEach(Thread::interrupt);
    }
}
