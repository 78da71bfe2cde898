package io.osmia.addon.git;

import io.grpc.StatusRuntimeException;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.plugin.Records;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides when each remote is polled. A remote has one poll at a time, and a slow one delays no other. For one thread. */
final class Polls implements AutoCloseable {

    private static final int MOST_FETCHES = 4;

    private record Poll(Thread thread, long began) {}

    private final ControllerContext context;
    private final GitController.Config config;
    private final Path folder;
    private final Map<Remote, Poll> last = new HashMap<>();

    /** Bounds the disk space and the memory of commits. */
    private final Semaphore fetches = new Semaphore(MOST_FETCHES, true);
    private long nextTurn = System.nanoTime();

    Polls(ControllerContext context, GitController.Config config, Path folder) {
        this.context = context;
        this.config = config;
        this.folder = folder;
    }

    /** Starts the polls for which somebody waits, and of the others the one that is due the longest. */
    void startDue(List<Followed> stacks) {
        Map<Remote, List<Followed>> remotes = stacks.stream().filter(Followed::isPolled)
                .collect(Collectors.groupingBy(stack -> stack.source().remote()));
        last.keySet().removeIf(remote -> !remotes.containsKey(remote) && isIdle(remote));
        remotes.forEach((remote, users) -> {
            if (isIdle(remote) && users.stream().anyMatch(this::isUrgent)) {
                start(remote, users);
            }
        });
        long now = System.nanoTime();
        Optional<Remote> oldest =
                remotes.keySet().stream().filter(this::isIdle).max(Comparator.comparing(remote -> age(remote, now)));
        if (oldest.isPresent() && now - nextTurn >= 0
                && age(oldest.get(), now) >= TimeUnit.SECONDS.toNanos(config.seconds())) {
            nextTurn = now + TimeUnit.MINUTES.toNanos(1) / config.polls();
            start(oldest.get(), remotes.getOrDefault(oldest.get(), List.of()));
        }
    }

    private boolean isUrgent(Followed stack) {
        boolean interrupted =
                stack.deployment().state() == LastCommit.State.WRITING && !last.containsKey(stack.source().remote());
        return interrupted || stack.request().isOpen();
    }

    private boolean isIdle(Remote remote) {
        return !(last.get(remote) instanceof Poll poll && poll.thread().isAlive());
    }

    private long age(Remote remote, long now) {
        return last.get(remote) instanceof Poll poll ? now - poll.began() : Long.MAX_VALUE;
    }

    private void start(Remote remote, List<Followed> users) {
        Thread thread = Thread.ofVirtual().name("git-poll").start(() -> {
            try {
                poll(remote, read(remote, users));
            } catch (InterruptedException | CancellationException | StatusRuntimeException e) {
                // The run has ended, or the cluster takes no writes. The stored state makes a later poll continue.
            }
        });
        last.put(remote, new Poll(thread, System.nanoTime()));
    }

    /** The caller's list may be older than the writes of the last poll. */
    private List<StackSync> read(Remote remote, List<Followed> users) {
        Records<Followed> records = Followed.in(context.client());
        return users.stream().flatMap(user -> records.find(user.name()).stream())
                .filter(stack -> stack.source().remote().equals(remote))
                .map(stack -> new StackSync(context, stack, InstantSource.system()))
                .toList();
    }

    private void poll(Remote remote, List<StackSync> stacks) throws InterruptedException {
        try (GitProgram git = new GitProgram(folder)) {
            git.logIn(remote, Secrets.read(context, remote.secret(), _ -> {}));
            Commit head = RemoteCommit.head(git, remote, config.megabytes());
            for (StackSync stack : stacks) {
                if (stack.isNeededFor(head)) {
                    sync(stack, head);
                } else {
                    stack.endOutage();
                }
            }
        } catch (GitException e) {
            stacks.forEach(stack -> stack.postpone(e.getMessage()));
        } catch (IOException | UncheckedIOException e) {
            stacks.forEach(stack -> stack.postpone("the leader cannot write to " + folder + "; check its disk"));
        }
    }

    private void sync(StackSync stack, Commit head) throws InterruptedException {
        // A suspect is read alone, so that no other commit is refused for its fault.
        int permits = stack.suspects(head) ? MOST_FETCHES : 1;
        fetches.acquire(permits);
        try {
            stack.run(head);
        } catch (RuntimeException | StackOverflowError e) {
            // One stack must not stop the others. The exception's message could quote a secret.
            stack.postpone("the deployment failed because of an internal error, " + e.getClass().getName() + " at "
                    + Stream.of(e.getStackTrace()).limit(2).toList());
        } finally {
            fetches.release(permits);
        }
    }

    @Override
    public void close() {
        last.values().forEach(poll -> poll.thread().interrupt());
    }
}
