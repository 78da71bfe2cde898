package io.osmia.raft.internal.transport;

import java.util.concurrent.CompletableFuture;
import org.apache.ratis.util.CodeInjectionForTesting;

/** Keeps the thread that writes a member's log from starting, like a disk that hangs. Make it before the member starts. */
public final class StalledLog implements AutoCloseable {

    private static final String WRITER = "SegmentedRaftLogWorker.runWorker";

    private final CompletableFuture<Void> released = new CompletableFuture<>();

    public StalledLog(String member) {
        CodeInjectionForTesting.put(WRITER, (own, other, arguments) -> {
            if (member.equals(String.valueOf(own))) {
                released.join();
            }
            return true;
        });
    }

    @Override
    public void close() {
        CodeInjectionForTesting.remove(WRITER);
        released.complete(null);
    }
}
