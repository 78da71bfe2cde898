package io.osmia.overview.internal;

import io.grpc.Status;
import io.osmia.roles.Clock;
import io.osmia.roles.Membership;
import io.osmia.roles.Registration;
import io.osmia.store.Store;
import io.osmia.store.Subscription;
import io.osmia.store.View;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps one {@link Overview} for all streams, and ends a few seconds after the last of them. It rests after each round, and the
 * commits of that time share the next round.
 */
final class OverviewLoop {

    static final Status STOPPING =
            Status.UNAVAILABLE.withDescription("this manager is stopping: ask another one, or try again");

    private static final Logger LOG = LoggerFactory.getLogger(OverviewLoop.class);
    private static final int QUEUED_COMMITS = 10_000;

    /** Unused lists, and a loop without streams, are kept up to this long: a page that scrolls opens a stream for each window. */
    private static final Duration LINGER = Duration.ofSeconds(5);

    private static final Duration SHORTEST_REST = Duration.ofMillis(30);
    private static final Duration LONGEST_REST = Duration.ofMillis(200);

    /** The rest is this many times as long as the round. */
    private static final int REST_FACTOR = 49;

    private final Function<View, Overview> start;
    private final Membership membership;
    private final Clock clock;
    private final Subscription commits;
    private volatile List<Concern> polled = List.of();

    // both guarded by this
    private final List<FeedCall<?>> calls = new ArrayList<>();
    private boolean ended;

    OverviewLoop(Store store, Function<View, Overview> start, Membership membership, Clock clock) {
        this.start = start;
        this.membership = membership;
        this.clock = clock;
        this.commits = store.subscribe("overview", QUEUED_COMMITS);
    }

    /** Returns false if the loop has ended. */
    synchronized boolean add(FeedCall<?> call) {
        if (!ended) {
            calls.add(call);
            commits.wake();
        }
        return !ended;
    }

    void stop() {
        commits.close();
    }

    /** Returns when the loop has ended. */
    void run(Function<Consumer<List<Concern>>, Registration> polling) {
        Status end = STOPPING;
        try (commits; var _ = membership.onChange(commits::wake); var _ = polling.apply(this::report)) {
            follow(start.apply(commits.start()));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException e) {
            LOG.error("the summaries of the cluster have failed", e);
            end = Status.INTERNAL.withDescription("the summaries of the cluster have failed: " + e);
        }
        synchronized (this) {
            ended = true;
        }
        for (FeedCall<?> call : openCalls()) {
            call.fail(end);
        }
    }

    private void report(List<Concern> problems) {
        if (!problems.equals(polled)) {
            polled = problems;
            commits.wake();
        }
    }

    private void follow(Overview overview) throws InterruptedException {
        long swept = System.nanoTime();
        while (readCommits(overview)) {
            long begin = System.nanoTime();
            List<FeedCall<?>> open = openCalls();
            Overview.Round round = overview.round(membership.members(), polled);
            open.forEach(call -> call.update(round));
            if (begin - swept >= LINGER.toNanos()) {
                swept = begin;
                overview.retainLists(open.stream().flatMap(call -> call.list().stream()).collect(Collectors.toSet()));
                if (endIfUnused()) {
                    return;
                }
            }
            Thread.sleep(Duration.ofNanos(
                    Math.clamp((System.nanoTime() - begin) * REST_FACTOR, SHORTEST_REST.toNanos(),
                            LONGEST_REST.toNanos())));
        }
    }

    /** Waits for a commit or another cause of a round. Returns false when the subscription is closed. */
    private boolean readCommits(Overview overview) throws InterruptedException {
        Duration wait = LINGER;
        for (int read = 0; read < QUEUED_COMMITS; read++) {
            switch (commits.poll(wait)) {
                case null -> {
                    return true;
                }
                case Subscription.Closed() -> {
                    return false;
                }
                case Subscription.Resync(var view) -> overview.restart(view);
                case Subscription.Committed(var commit) -> overview.apply(commit, clock.now());
            }
            wait = Duration.ZERO;
        }
        return true;
    }

    private synchronized List<FeedCall<?>> openCalls() {
        calls.removeIf(FeedCall::hasEnded);
        return List.copyOf(calls);
    }

    private synchronized boolean endIfUnused() {
        ended = calls.isEmpty();
        return ended;
    }
}
