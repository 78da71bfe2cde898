package io.osmia.simulation;

import io.grpc.BindableService;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.util.MutableHandlerRegistry;
import io.osmia.client.OsmiaClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Supplier;

/** The calls that the add-ons and the reader of stacks make. Each runs on its caller's thread, so a seed still has one history. */
final class SimulatedApi implements AutoCloseable {
    private final SimulatedCluster cluster;
    private final Supplier<List<BindableService>> services;
    private final String name = InProcessServerBuilder.generateName();
    private final MutableHandlerRegistry handlers = new MutableHandlerRegistry();
    private final Server server;
    private final OsmiaClient client;
    private String caller = "";
    private long term;

    /** @param services asked once for each leader */
    SimulatedApi(SimulatedCluster cluster, Supplier<List<BindableService>> services) {
        this.cluster = cluster;
        this.services = services;
        try {
            server = InProcessServerBuilder.forName(name).directExecutor().fallbackHandlerRegistry(handlers)
                    .intercept(new AsCaller()).build().start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        client = OsmiaClient.over(open());
    }

    OsmiaClient client() {
        return client;
    }

    ManagedChannel open() {
        return InProcessChannelBuilder.forName(name).directExecutor().build();
    }

    /** Does nothing without a leader. The calls end with the leader, as those of its controllers do. */
    void callAs(String author, Runnable calls) {
        if (cluster.leader() == null) {
            return;
        }
        if (term != cluster.term()) {
            term = cluster.term();
            services.get().forEach(handlers::addService);
        }
        caller = author;
        try {
            calls.run();
        } catch (StatusRuntimeException e) {
            if (hasLeader()) {
                throw e;
            }
        }
    }

    private boolean hasLeader() {
        return cluster.leader() != null && cluster.term() == term;
    }

    private final class AsCaller implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
                ServerCallHandler<Q, A> next) {
            if (!hasLeader()) {
                call.close(Status.CANCELLED, new Metadata());
                return new ServerCall.Listener<>() {};
            }
            return Contexts.interceptCall(Users.as(caller), call, headers, next);
        }
    }

    @Override
    public void close() {
        ((ManagedChannel) client.channel()).shutdownNow();
        server.shutdownNow();
    }
}
