package io.osmia.docker.api.containers;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.StatusRuntimeException;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.NodeEngines;
import io.osmia.docker.api.routing.Request;
import io.osmia.wire.swarmkit.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The number of images on all nodes, each once. Clients ask for {@code /info} before many commands, so a count is used for
 * some seconds, and only one request waits for the next. Thread-safe.
 */
public final class ImageCount {

    private static final Duration LIFETIME = Duration.ofSeconds(5);
    private static final Duration GRACE = Duration.ofSeconds(1);
    private static final Duration TIME_LIMIT = Duration.ofSeconds(2);

    private final AtomicLong expiry = new AtomicLong(System.nanoTime());
    private volatile long count;

    long get(Request request, List<Node> nodes) throws IOException {
        long now = System.nanoTime();
        long due = expiry.get();
        if (now - due >= 0 && expiry.compareAndSet(due, now + LIFETIME.toNanos())) {
            try {
                NodeEngines engines = new NodeEngines(limited(request.client().channel()), nodes)
                        .only(node -> !NodeEngines.kind(node).isEmpty());
                count = ImageList.of(engines, engines.ask(EngineCall.request("", "GET", "/images/json"), GRACE)).size();
            } catch (StatusRuntimeException e) {
                // The leader or all engines are away; the last count stays.
            }
        }
        return count;
    }

    private static Channel limited(Channel channel) {
        return ClientInterceptors.intercept(channel, new ClientInterceptor() {
            @Override
            public <I, O> ClientCall<I, O> interceptCall(MethodDescriptor<I, O> method, CallOptions options,
                    Channel next) {
                return next.newCall(method, options.withDeadlineAfter(TIME_LIMIT));
            }
        });
    }
}
