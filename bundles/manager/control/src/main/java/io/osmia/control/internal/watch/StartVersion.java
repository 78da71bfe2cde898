package io.osmia.control.internal.watch;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.osmia.wire.swarmkit.Version;
import io.osmia.wire.swarmkit.WatchMessage;

/** Gives the first message of a watch its version, if the client asks for that. SwarmKit's clients expect an empty one (rule 9.2.2). */
final class StartVersion implements ServerInterceptor {

    private static final Metadata.Key<String> HEADER = Metadata.Key.of("osmia-watch", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<String> REQUESTED = Context.key("osmia-watch");

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        return Contexts.interceptCall(Context.current().withValue(REQUESTED, headers.get(HEADER)), call, headers, next);
    }

    /** Has to be called in the gRPC handler. */
    static WatchMessage firstMessage(long version) {
        return "version".equals(REQUESTED.get())
                ? WatchMessage.newBuilder().setVersion(Version.newBuilder().setIndex(version)).build()
                : WatchMessage.getDefaultInstance();
    }
}
