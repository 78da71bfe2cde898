package io.osmia.node.internal;

import io.grpc.ManagedChannel;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.ca.CaException;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.roles.Remotes;
import io.osmia.roles.Remotes.Remote;
import io.osmia.store.loop.Trouble;
import io.osmia.transport.Backoff;
import io.osmia.wire.osmia.JoinRequest;
import io.osmia.wire.osmia.JoinResponse;
import io.osmia.wire.osmia.ManagerMember;
import io.osmia.wire.osmia.ManagersGrpc;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Asks the leader, through any manager, to add this manager to the raft group or to record its new addresses (rules
 * 8.3.1 and 8.4.4). Repeats the request until it succeeds; a repeated request is harmless.
 */
final class RaftGroupJoin implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(RaftGroupJoin.class);

    /** Rule 8.1: 5 s plus two election timeouts. */
    private static final long CALL_SECONDS = 25;

    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration LONGEST_PAUSE = Duration.ofSeconds(8);

    private final String ownNode;
    private final Channels channels;
    private final Remotes remotes;
    private final JoinRequest request;
    private final Runnable before;
    private final CountDownLatch over = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("node-joining").unstarted(this::run);

    /**
     * @param before called before each attempt; fetches the keys that this manager needs to read the log
     */
    RaftGroupJoin(String ownNode, Channels channels, Remotes remotes, JoinRequest request, Runnable before) {
        this.ownNode = ownNode;
        this.channels = channels;
        this.remotes = remotes;
        this.request = request;
        this.before = before;
    }

    RaftGroupJoin start() {
        thread.start();
        return this;
    }

    private void run() {
        Trouble trouble = new Trouble();
        try {
            for (int failures = 1; !joined(trouble); failures++) {
                Duration pause = Backoff.doubling(FIRST_PAUSE, failures, LONGEST_PAUSE);
                if (over.await(pause.toMillis(), TimeUnit.MILLISECONDS)) {
                    return;
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private boolean joined(Trouble trouble) {
        Optional<Remote> remote = remotes.select(Set.of(ownNode));
        if (remote.isEmpty()) {
            return failed(trouble, "no other manager is known");
        }
        ManagedChannel channel = channels.open(remote.get().address(), Credentials.MANAGER_NAME);
        try {
            before.run();
            JoinResponse answer = ManagersGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                    .join(request);
            answer.getMembersList().forEach(this::observe);
            LOG.info("node: manager {} is a member of the raft group, one of {}", ownNode, answer.getMembersCount());
            return true;
        } catch (CaException noKeys) {
            return failed(trouble, String.valueOf(noKeys.getMessage()));
        } catch (StatusRuntimeException refused) {
            remotes.observe(remote.get(), -Remotes.SERVED);
            Status status = refused.getStatus();
            return failed(trouble, remote.get().address() + " says: "
                    + (status.getDescription() == null ? status.getCode() : status.getDescription()));
        } finally {
            channel.shutdownNow();
        }
    }

    private void observe(ManagerMember member) {
        remotes.observe(new Remote(member.getNodeId(), member.getAddress()), Remotes.SERVED);
    }

    private boolean failed(Trouble trouble, String why) {
        if (over.getCount() > 0 && trouble.begins(why)) {
            LOG.warn("node: this manager is not a member of the raft group yet, trying again: {}", why);
        }
        return false;
    }

    @Override
    public void close() {
        over.countDown();
        thread.interrupt();
    }
}
