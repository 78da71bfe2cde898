package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.agent.internal.task.Worker.Held;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskHandle;
import io.osmia.roles.ExecutorExchange;
import io.osmia.roles.loops.RunningTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Replaces executors while their tasks run. */
public final class HandOver implements ExecutorExchange {

    private static final Logger LOG = LoggerFactory.getLogger(HandOver.class);

    /** Time limit for the old executor to list its workloads, while it still works. */
    private static final Duration LAST_LIST = Duration.ofSeconds(1);

    /** How long to wait for a new executor when no task needs one. */
    private static final Duration SWITCHED_OFF = Duration.ofMillis(500);

    /** Extends the time limit of the new executor, which asks its engine about each workload. */
    private static final Duration PER_WORKLOAD = Duration.ofMillis(50);

    private final ExecutorRegistry executors;
    private final Worker worker;

    public HandOver(ExecutorRegistry executors, Worker worker) {
        this.executors = executors;
        this.worker = worker;
    }

    @Override
    public Optional<String> objection(String kind, Set<Integer> handleVersions) {
        List<Held> strange = worker.held(kind).stream()
                .filter(held -> !handleVersions.contains(held.handle().version()))
                .toList();
        if (strange.isEmpty()) {
            return Optional.empty();
        }
        TaskHandle first = strange.getFirst().handle();
        return Optional.of("it recovers handles of version " + text(handleVersions) + ", and task " + first.taskId()
                + " has one of version " + first.version() + others(strange.size())
                + "; install a version that supports it, or stop those tasks first");
    }

    private static String text(Set<Integer> versions) {
        return new TreeSet<>(versions).stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /** Suffix of a message that names one of several failures: how many others there are. */
    static String others(int all) {
        return all > 1 ? " (" + (all - 1) + " more)" : "";
    }

    @Override
    public int workloads(String kind) {
        return worker.held(kind).size();
    }

    @Override
    public Optional<String> trouble(long bundle) {
        return executors.trouble(bundle);
    }

    @Override
    public boolean hasSessions(long bundle) {
        return executors.sessions().anyOf(bundle);
    }

    @Override
    public Exchange begin(String kind, Set<Long> former, long newcomer) {
        List<InstalledExecutor> leaving = executors.of(former);
        @Nullable Set<String> known = leaving.isEmpty() ? null : known(leaving);
        Set<Long> bundles = new HashSet<>(former);
        bundles.add(newcomer);
        long begun = RunningTime.nanos();
        executors.reserve(bundles);
        leaving.forEach(executors::leave);
        return new Running(kind, !leaving.isEmpty(), known, begun);
    }

    /** Ids of the tasks whose workloads the old executors know; null when they cannot tell. */
    private @Nullable Set<String> known(List<InstalledExecutor> leaving) {
        Set<String> known = new HashSet<>();
        for (InstalledExecutor executor : leaving) {
            try {
                worker.list(executor, LAST_LIST).forEach(handle -> known.add(handle.taskId()));
            } catch (ExecutorException e) {
                LOG.warn("executor {} cannot list its workloads before it leaves: {}", executor, ExecutorCall.text(e));
                return null;
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return null;
            }
        }
        return known;
    }

    private final class Running implements Exchange {

        private final String kind;
        private final boolean replaces;
        /** If not, it is no error when no executor arrives: it may be switched off. */
        private final boolean needed;
        private final @Nullable Set<String> known;
        private final long begun;
        private boolean open = true;

        /**
         * @param replaces whether there was an executor before
         * @param known ids of the tasks whose workloads the old executor knew; null when unknown
         * @param begun nano time since which no executor has been in use
         */
        Running(String kind, boolean replaces, @Nullable Set<String> known, long begun) {
            this.kind = kind;
            this.replaces = replaces;
            this.needed = replaces || workloads(kind) > 0;
            this.known = known;
            this.begun = begun;
        }

        @Override
        public Optional<String> takenOver(long bundle, Duration bound, Supplier<Optional<String>> veto) {
            long deadline = RunningTime.nanos() + bound.plus(PER_WORKLOAD.multipliedBy(workloads(kind))).toNanos();
            try {
                while (true) {
                    Duration left = Duration.ofNanos(Math.max(0, deadline - RunningTime.nanos()));
                    Optional<InstalledExecutor> newcomer = executors.awaitArrival(bundle, needed ? left : SWITCHED_OFF);
                    if (newcomer.isEmpty()) {
                        return needed
                                ? Optional.of("it offers no executor; the node's log may say why")
                                : Optional.empty();
                    }
                    Optional<String> refusal = refusal(newcomer.get(), deadline).or(veto);
                    if (refusal.isEmpty() && executors.admit(newcomer.get())) {
                        open = false;
                        LOG.info("executor {}: {} workloads handed over to it in {} ms", newcomer.get(),
                                worker.held(kind).size(), TimeUnit.NANOSECONDS.toMillis(RunningTime.nanos() - begun));
                        return refusal;
                    }
                    if (executors.waits(newcomer.get())) {
                        return refusal;
                    }
                    // The new executor left while it was being checked, e.g. to restart with another configuration:
                    // check the one that replaces it.
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return Optional.of("interrupted");
            }
        }

        private Optional<String> refusal(InstalledExecutor newcomer, long deadline) throws InterruptedException {
            Optional<ExecutorDescription> description = newcomer.describe();
            if (description.isEmpty()) {
                return Optional.of("the executor failed to start: "
                        + newcomer.describeFailure().orElse("describe() has not returned"));
            }
            if (!description.get().kind().equals(kind)) {
                return Optional.of("it is of kind " + description.get().kind() + ", and its manifest says " + kind);
            }
            Optional<String> objection = objection(kind, description.get().handleVersions());
            ExecutorRegistry.Offer offer = new ExecutorRegistry.Offer(newcomer, description.get());
            return objection.isPresent() ? objection
                    : new RecoveryCheck(worker, offer, replaces, known).refusal(deadline);
        }

        @Override
        public void close() {
            if (open) {
                open = false;
                executors.release();
            }
        }
    }
}
