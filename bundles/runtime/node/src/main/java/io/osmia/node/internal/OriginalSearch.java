package io.osmia.node.internal;

import io.grpc.ManagedChannel;
import io.osmia.roles.Channels;
import io.osmia.roles.Credentials;
import io.osmia.roles.Remotes;
import io.osmia.roles.Remotes.Remote;
import io.osmia.text.HostPort;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.osmia.ManagerStateGrpc;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Looks for a running manager with this node's id. As long as this node does not listen, that is another machine. */
record OriginalSearch(String nodeId, Channels channels, Remotes remotes) {

    private static final Logger LOG = LoggerFactory.getLogger(OriginalSearch.class);

    /** This and {@link #THROUGH_OTHERS} are short, because a manager that has really moved may wait for both. */
    private static final int CONNECT_MILLIS = 500;
    private static final Duration THROUGH_OTHERS = Duration.ofSeconds(2);

    /** For an address that accepts connections; the first handshake of a busy machine takes seconds. */
    private static final Duration DIRECT = Duration.ofSeconds(10);

    boolean finds() {
        List<Remote> known = remotes.all();
        for (Remote former : known) {
            if (!former.nodeId().equals(nodeId)) {
                continue;
            }
            HostPort parts = HostPort.parse(former.address());
            InetSocketAddress address = new InetSocketAddress(parts.host(), parts.port());
            if (accepts(address)) {
                return anyFinds(known, DIRECT);
            }
            if (isLocal(address)) {
                return false; // a reboot
            }
        }
        // The original may have moved since the copy, or a firewall may be in between.
        return anyFinds(known, THROUGH_OTHERS);
    }

    private static boolean accepts(InetSocketAddress address) {
        try (Socket socket = new Socket()) {
            socket.connect(address, CONNECT_MILLIS);
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static boolean isLocal(InetSocketAddress address) {
        try {
            return !address.isUnresolved() && NetworkInterface.getByInetAddress(address.getAddress()) != null;
        } catch (IOException e) {
            return false;
        }
    }

    private boolean anyFinds(List<Remote> managers, Duration bound) {
        if (managers.isEmpty()) {
            return false;
        }
        List<Callable<String>> calls =
                managers.stream().<Callable<String>>map(manager -> () -> ask(manager, bound)).toList();
        try (ExecutorService threads =
                Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("node-original").factory())) {
            LOG.info("node: manager {} already runs at {}", nodeId, threads.invokeAny(calls));
            return true;
        } catch (ExecutionException e) {
            LOG.debug("node: no other machine answers as manager {}", nodeId, e);
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** The address of the original. Only it answers this call; other managers pass the call on to it. */
    private String ask(Remote manager, Duration bound) {
        ManagedChannel channel = channels.open(manager.address(), Credentials.MANAGER_NAME);
        try {
            return ManagerStateGrpc.newBlockingStub(channel).withDeadlineAfter(bound.toMillis(), TimeUnit.MILLISECONDS)
                    .getManagerStatus(GetManagerStatusRequest.newBuilder().setNodeId(nodeId).build())
                    .getStatus().getMember().getAddress();
        } finally {
            channel.shutdownNow();
        }
    }
}
