package io.osmia.raft;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.raft.node.RaftNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All threads of a member end, at whatever moment the member is closed. */
@Tag("slow")
class CloseTest {

    /**
     * Each member is closed a little later than the previous member, so that the closes hit every step of an election,
     * which begins a millisecond after the member opens.
     */
    private static final int MEMBERS = 16;

    private static final int OPENINGS = 6;
    private static final long STEP_NANOS = 100_000;

    @TempDir
    Path folder;

    private final Queue<Throwable> uncaught = new ConcurrentLinkedQueue<>();
    private final Thread.UncaughtExceptionHandler former = Thread.getDefaultUncaughtExceptionHandler();

    @BeforeEach
    void listen() {
        Thread.setDefaultUncaughtExceptionHandler((thread, e) -> uncaught.add(e));
    }

    @AfterEach
    void restore() {
        Thread.setDefaultUncaughtExceptionHandler(former);
    }

    @Test
    void noThreadOfItUsesTheLogAfterwards() throws Exception {
        List<Future<?>> members = new ArrayList<>();
        try (ExecutorService threads = Executors.newFixedThreadPool(MEMBERS)) {
            for (int i = 0; i < MEMBERS; i++) {
                long pause = i * STEP_NANOS;
                RaftConfig config = config("member" + i);
                members.add(threads.submit(() -> openAndClose(config, pause)));
            }
        }
        for (Future<?> member : members) {
            member.get();
        }
        assertThat(uncaught).isEmpty();
        assertThat(Thread.getAllStackTraces().keySet())
                .extracting(Thread::getName)
                .noneMatch(name -> name.matches("5eed.*(LeaderStateImpl|FollowerState|LeaderElection\\d+)"));
    }

    private RaftConfig config(String member) throws IOException {
        return Configs.alone(
                Files.createDirectory(folder.resolve(member)),
                new RaftIdentity("cluster1", 0x5eed, member),
                "127.0.0.1:4242",
                true,
                () -> Instant.EPOCH,
                Fixture.LIMITS);
    }

    private static void openAndClose(RaftConfig config, long pause) {
        for (int i = 0; i < OPENINGS; i++) {
            RaftNode raft = RaftNode.open(config);
            LockSupport.parkNanos(pause);
            raft.close();
        }
    }
}
