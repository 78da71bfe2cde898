package io.osmia.client.connect;

import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Opens channels and waits until they are connected. The event loop thread starts with the first channel. */
final class Dialer implements AutoCloseable {

    static final Duration CONNECT_BOUND = Duration.ofSeconds(10);
    private static final int LARGEST_ANSWER = 256 * 1024 * 1024;
    /** The limit for one part of a list: the manager holds a whole answer in memory while it sends it. */
    private static final int LARGEST_PART = 16 * 1024 * 1024;

    /** What a stream that nobody reads can hold, as on a node. gRPC's own estimate grows to 8 MiB for each. */
    private static final int WINDOW = 1 << 20;

    private final List<ManagedChannel> open = new ArrayList<>();
    private @Nullable MultiThreadIoEventLoopGroup loop;

    /** The connected channel; empty if nothing answers, or the peer closes the connection. */
    synchronized Optional<ManagedChannel> dial(NettyChannelBuilder builder) {
        ManagedChannel channel = open(builder);
        if (becomesReady(channel)) {
            return Optional.of(channel);
        }
        channel.shutdownNow();
        open.remove(channel);
        return Optional.empty();
    }

    /** A channel that connects at its first call. */
    synchronized ManagedChannel open(NettyChannelBuilder builder) {
        ManagedChannel channel = builder.eventLoopGroup(loop())
                .directExecutor()
                .disableRetry()
                .flowControlWindow(WINDOW)
                .maxInboundMessageSize(LARGEST_ANSWER)
                .intercept(new LongLists(LARGEST_PART))
                .build();
        open.add(channel);
        return channel;
    }

    private MultiThreadIoEventLoopGroup loop() {
        MultiThreadIoEventLoopGroup group = loop;
        if (group == null) {
            group = new MultiThreadIoEventLoopGroup(
                    1, new DefaultThreadFactory("osmia-client", true), NioIoHandler.newFactory());
            loop = group;
        }
        return group;
    }

    /** Connects the channel. Returns false if that fails or takes too long. */
    static boolean becomesReady(ManagedChannel channel) {
        CountDownLatch decided = new CountDownLatch(1);
        watch(channel, channel.getState(true), decided);
        try {
            if (!decided.await(CONNECT_BOUND.toMillis(), TimeUnit.MILLISECONDS)) {
                return false;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
        return channel.getState(false) == ConnectivityState.READY;
    }

    private static void watch(ManagedChannel channel, ConnectivityState state, CountDownLatch decided) {
        if (state == ConnectivityState.READY
                || state == ConnectivityState.TRANSIENT_FAILURE
                || state == ConnectivityState.SHUTDOWN) {
            decided.countDown();
        } else {
            channel.notifyWhenStateChanged(state, () -> watch(channel, channel.getState(false), decided));
        }
    }

    @Override
    public synchronized void close() {
        open.forEach(ManagedChannel::shutdownNow);
        open.clear();
        if (loop != null) {
            loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
            loop = null;
        }
    }
}
