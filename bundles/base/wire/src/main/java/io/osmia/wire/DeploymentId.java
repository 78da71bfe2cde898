package io.osmia.wire;

import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCallHandler;
import io.grpc.stub.MetadataUtils;
import java.util.Optional;

/** The metadata that joins the writes of one deployment to one revision of their stack (rule 1.4.23). */
public final class DeploymentId {

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("osmia-deployment", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<String> CURRENT = Context.keyWithDefault(HEADER.name(), "");
    private static final int LONGEST = 64;

    private DeploymentId() {}

    /** Why a client may not give a deployment this id. */
    public static Optional<String> problem(String id) {
        return id.matches("[a-z0-9-]{0," + LONGEST + "}") ? Optional.empty()
                : Optional.of("the id has up to " + LONGEST + " lower-case letters, digits and hyphens");
    }

    public static Channel sending(Channel channel, String id) {
        Metadata headers = new Metadata();
        headers.put(HEADER, id);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    /** Makes the id of a call {@link #current} for its handler. */
    public static <Q, A> ServerCallHandler<Q, A> receiving(ServerCallHandler<Q, A> handler) {
        return (call, headers) -> headers.get(HEADER) instanceof String id
                ? Contexts.interceptCall(
                        Context.current().withValue(CURRENT, id.substring(0, Math.min(LONGEST, id.length()))), call,
                        headers, handler)
                : handler.startCall(call, headers);
    }

    /** The context for the writes that the leader makes itself. */
    public static Context in(Context context, String id) {
        return context.withValue(CURRENT, id);
    }

    /** Empty if the call has none. */
    public static String current() {
        return CURRENT.get();
    }
}
