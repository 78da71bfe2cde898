package io.osmia.plugins.internal.leader;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.MetadataUtils;
import io.osmia.transport.Caller;
import java.io.IOException;
import java.util.concurrent.TimeUnit;

/** An in-process leader that accepts the identity which a node or client claims. */
final class InProcessLeader implements AutoCloseable {

    private static final Metadata.Key<String> NODE = Metadata.Key.of("node", Metadata.ASCII_STRING_MARSHALLER);

    /** The name of the only caller with the viewer role; all other callers are workers. */
    static final String VIEWER = "viewer";

    private final Server server;
    private final ManagedChannel way;

    InProcessLeader(NodePluginsService leading) throws IOException {
        String name = "leader-" + System.nanoTime();
        server = InProcessServerBuilder.forName(name)
                .addService(leading)
                .intercept(new ServerInterceptor() {
                    @Override
                    public <Q, A> ServerCall.Listener<Q> interceptCall(
                            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                        String node = String.valueOf(headers.get(NODE));
                        Caller caller = new Caller(node, node.equals(VIEWER) ? "osmia-viewer" : "swarm-worker",
                                "cluster", "", false);
                        return Contexts.interceptCall(
                                Context.current().withValue(Caller.KEY, caller), call, headers, next);
                    }
                })
                .build()
                .start();
        way = InProcessChannelBuilder.forName(name).build();
    }

    Channel way() {
        return way;
    }

    Channel as(String node) {
        Metadata headers = new Metadata();
        headers.put(NODE, node);
        return ClientInterceptors.intercept(way, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    @Override
    public void close() throws InterruptedException {
        way.shutdownNow();
        server.shutdownNow();
        server.awaitTermination(10, TimeUnit.SECONDS);
    }
}
