package io.osmia.network.internal;

import io.osmia.wire.osmia.NetworkNews;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread that applies the leader's news to the kernel and the name server, and runs the steps that tasks wait for. */
final class NetworkLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NetworkLoop.class);
    private static final Duration AUDIT = Duration.ofMinutes(1);
    private static final Duration MACHINE_AUDIT = Duration.ofSeconds(10);
    private static final Duration RETRY = Duration.ofSeconds(5);
    private static final Duration SAVE = Duration.ofSeconds(1);

    /** After a start the kernel may be ahead of the saved facts. They are applied only when no leader tells within this time. */
    private static final Duration FIRST_NEWS = Duration.ofSeconds(15);

    private final BlockingQueue<Runnable> inbox = new LinkedBlockingQueue<>();
    private final Thread thread = Thread.ofPlatform().name("networks").daemon(true).unstarted(this::run);
    private volatile boolean closed;

    // Only accessed by the thread.
    private final NetworkState state;
    private final Kernel kernel;
    private final Problems problems;
    private final SavedFacts saved;
    private final Answers answers =
            new Answers(new OuterNames(ResolvConf.MACHINE, Path.of("/etc/hosts"), new Upstream()));
    private final List<Waiting> waiting = new ArrayList<>();
    private final Timer firstNews = new Timer();
    private final Timer audit = new Timer();
    private final Timer machineAudit = new Timer();
    private final Timer retry = new Timer();
    private final Timer save = new Timer();
    private @Nullable NameServer names;
    private int namesGeneration;
    private @Nullable Runnable confirmation;
    /** Whether a leader has told this process of all networks: without that, every task may look unknown. */
    private boolean told;
    private boolean changed;
    private boolean namesChanged;
    private boolean applied;

    /** Work for the thread that may need facts that the leader has yet to tell. */
    interface Step {
        /** Returns false while facts are missing; it is tried again after the next news. */
        boolean attempt() throws IOException, InterruptedException;
    }

    private record Waiting(Step step, CompletableFuture<Boolean> done) {}

    private static final class Timer {
        private boolean running;
        private long end;

        void start(Duration after) {
            end = running ? end : System.nanoTime() + after.toNanos();
            running = true;
        }

        /** True once for each start. */
        boolean expires() {
            boolean expired = left() <= 0;
            running &= !expired;
            return expired;
        }

        long left() {
            return running ? end - System.nanoTime() : Long.MAX_VALUE;
        }
    }

    NetworkLoop(NetworkState state, Kernel kernel, Problems problems, SavedFacts saved) {
        this.state = state;
        this.kernel = kernel;
        this.problems = problems;
        this.saved = saved;
    }

    void start() {
        thread.start();
    }

    /**
     * The leader has told something.
     *
     * @param confirm gets the version that the leader wants confirmed, once the news are applied
     */
    void learn(List<NetworkNews> messages, LongConsumer confirm) {
        inbox.add(() -> messages.forEach(news -> {
            learn(news);
            if (news.getComplete() && !told) {
                told = true;
                firstNews.running = false;
                audit.running = false;
                audit.start(Duration.ZERO);
            }
            if (news.getConfirm() != 0) {
                confirmation = () -> confirm.accept(news.getConfirm());
            }
        }));
    }

    private void learn(NetworkNews news) {
        Set<String> networks = state.learn(news);
        if (!networks.isEmpty()) {
            kernel.changed(networks);
            changed = true;
            namesChanged = true;
            save.start(SAVE);
        }
    }

    /** Runs the step on the thread until it is done, fails, or the result is cancelled. */
    CompletableFuture<Boolean> submit(Step step) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        inbox.add(() -> waiting.add(new Waiting(step, done)));
        return done;
    }

    /** Something has changed that is no fact of the leader. */
    void applyAgain() {
        inbox.add(() -> changed = true);
    }

    private void run() {
        try {
            resume();
            while (!closed) {
                long work = firstNews.running
                        ? firstNews.left()
                        : Math.min(retry.left(), Math.min(audit.left(), machineAudit.left()));
                long next = Math.min(work, save.left());
                Runnable message = inbox.poll(next, TimeUnit.NANOSECONDS);
                for (; message != null; message = inbox.poll()) {
                    message.run();
                }
                firstNews.expires();
                if (!firstNews.running) {
                    act();
                }
                if (save.expires() && !problems.attempt("saved facts", () -> saved.save(state.facts()))) {
                    save.start(RETRY);
                }
            }
        } catch (InterruptedException e) {
            LOG.debug("networks: stopped; interfaces and rules stay");
        } finally {
            stopNames();
        }
    }

    /** Running tasks get their names back at once. */
    private void resume() throws InterruptedException {
        learn(NetworkNews.newBuilder().addAllFacts(saved.load()).build());
        firstNews.start(FIRST_NEWS);
        if (Names.exists(Gateway.NAMESPACE) && !state.joined().isEmpty()) {
            answers.know(Directory.of(state.joined()));
            problems.attempt("name server", () -> listen(1));
        }
    }

    private void act() throws InterruptedException {
        if (audit.expires()) {
            kernel.audit();
            if (told) {
                problems.attempt("leftovers", kernel::clean);
            }
            changed = true;
        }
        if (retry.expires() || changed) {
            apply();
        }
        if (machineAudit.expires()) {
            kernel.auditMachine();
        }
        if (applied && confirmation != null) {
            confirmation.run();
            confirmation = null;
        }
        waiting.removeIf(this::attempt);
        if (kernel.gatewayGeneration() > 0) {
            audit.start(AUDIT);
            machineAudit.start(MACHINE_AUDIT);
        }
        if (problems.any()) {
            retry.start(RETRY);
        }
    }

    /** Names come last: a connection to a virtual address without rules would wait for seconds. */
    private void apply() throws InterruptedException {
        changed = false;
        applied = kernel.apply();
        if (namesChanged) {
            answers.know(Directory.of(state.joined()));
            namesChanged = false;
        }
        if (kernel.gatewayGeneration() > 0) {
            problems.attempt("name server", () -> listen(kernel.gatewayGeneration()));
        }
    }

    /** The sockets belong to the gateway's namespace, so a new gateway needs new ones. */
    private void listen(int generation) throws IOException, InterruptedException {
        if (names == null || generation != namesGeneration) {
            stopNames();
            names = new NameServer(answers, Gateway.NAMESPACE, new InetSocketAddress("0.0.0.0", NameServer.PORT));
            namesGeneration = generation;
        }
    }

    private void stopNames() {
        if (names != null) {
            names.close();
            names = null;
        }
    }

    /** Whether nobody waits for the step any more. */
    private boolean attempt(Waiting one) {
        if (one.done().isDone()) {
            return true;
        }
        try {
            return one.step().attempt() && one.done().complete(true);
        } catch (IOException | RuntimeException e) { // concerns this task alone
            return one.done().completeExceptionally(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return true;
        }
    }

    /** Removes everything from the kernel, and ends the thread. */
    CompletableFuture<Boolean> leave() {
        inbox.add(() -> {
            firstNews.running = false;
            waiting.clear();
        });
        return submit(() -> {
            closed = true;
            kernel.removeAll();
            return true;
        });
    }

    /** Leaves everything in the kernel as it is. Waits for the thread, since a successor needs its sockets. */
    @Override
    public void close() throws InterruptedException {
        closed = true;
        thread.interrupt();
        if (thread.isAlive() && !thread.join(RETRY)) {
            LOG.warn("networks: the thread has not ended within {} s", RETRY.toSeconds());
        }
    }
}
