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
import io.osmia.text.HostPort;
import io.osmia.transport.Backoff;
import io.osmia.transport.MachineAddresses;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.osmia.JoinRequest;
import io.osmia.wire.osmia.JoinResponse;
import io.osmia.wire.osmia.ManagerMember;
import io.osmia.wire.osmia.ManagerStateGrpc;
import io.osmia.wire.osmia.ManagersGrpc;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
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

    /** The manager that joins. It is asked anew for each attempt. */
    interface Applicant {

        JoinRequest request();

        /** Whether the host in the request is a guess, which the other managers should replace. */
        boolean asksForAddress();

        /**
         * The answer to {@link #asksForAddress}.
         *
         * @param source this machine's address in the connection
         */
        void admitted(String host, String source);
    }

    private final String ownNode;
    private final Channels channels;
    private final Remotes remotes;
    private final Applicant applicant;
    private final Runnable before;
    private final CountDownLatch over = new CountDownLatch(1);
    private final Thread thread = Thread.ofVirtual().name("node-joining").unstarted(this::run);

    /**
     * @param before called before each attempt; fetches the keys that this manager needs to read the log
     */
    RaftGroupJoin(String ownNode, Channels channels, Remotes remotes, Applicant applicant, Runnable before) {
        this.ownNode = ownNode;
        this.channels = channels;
        this.remotes = remotes;
        this.applicant = applicant;
        this.before = before;
    }

    RaftGroupJoin start() {
        thread.start();
        return this;
    }

    boolean isDone() {
        return !thread.isAlive();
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
        try {
            before.run();
            JoinResponse answer = applicant.asksForAddress() ? joinAsSeen(advertised(remote.get()))
                    : join(remote.get().address(), applicant.request());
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
        }
    }

    /** The address of {@code --join-addr} may be that of a proxy, or in another network than the one that the managers use. */
    private HostPort advertised(Remote manager) {
        HostPort given = HostPort.parse(manager.address());
        if (!manager.nodeId().isEmpty()) {
            return given;
        }
        String told = call(manager.address(), channel -> ManagerStateGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS)
                .getManagerStatus(GetManagerStatusRequest.getDefaultInstance())).getStatus().getMember().getAddress();
        return told.isEmpty() || HostPort.parse(told).isWildcard() ? given : HostPort.parse(told);
    }

    /** Leaves out the host, so that the leader takes the source address of the call (rule 8.4.2), unless that would be loopback. */
    private JoinResponse joinAsSeen(HostPort manager) {
        Optional<String> source =
                Optional.ofNullable(new InetSocketAddress(manager.host(), manager.port()).getAddress())
                        .flatMap(resolved -> MachineAddresses.sourceTo(resolved.getHostAddress()));
        JoinRequest.Builder request = applicant.request().toBuilder();
        HostPort api = HostPort.parse(request.getAddress());
        if (source.isPresent() && !request.getRaftAddress().isEmpty()) {
            request.setAddress(api.withHost("").toString());
            HostPort raft = HostPort.parse(request.getRaftAddress());
            if (raft.host().equals(api.host())) {
                request.setRaftAddress(raft.withHost("").toString());
            }
        }
        JoinResponse answer = join(manager.toString(), request.build());
        for (ManagerMember member : answer.getMembersList()) {
            if (member.getNodeId().equals(ownNode)) {
                applicant.admitted(HostPort.parse(member.getAddress()).host(), source.orElse(api.host()));
            }
        }
        return answer;
    }

    private JoinResponse join(String manager, JoinRequest request) {
        return call(manager, channel -> ManagersGrpc.newBlockingStub(channel)
                .withDeadlineAfter(CALL_SECONDS, TimeUnit.SECONDS).join(request));
    }

    private <A> A call(String manager, Function<ManagedChannel, A> call) {
        ManagedChannel channel = channels.open(manager, Credentials.MANAGER_NAME);
        try {
            return call.apply(channel);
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
