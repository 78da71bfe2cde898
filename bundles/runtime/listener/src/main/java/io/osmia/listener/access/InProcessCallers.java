package io.osmia.listener.access;

import io.grpc.Attributes;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.MetadataUtils;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.util.Objects;

/**
 * Gives the calls of an in-process channel the attributes that {@link Callers} gives a network connection, so that the other
 * interceptors treat both alike. Only the in-process listeners have this interceptor.
 */
public final class InProcessCallers implements ServerInterceptor {

    /** gRPC's in-process transport passes the stream of a header on as an object, so the attributes are never serialized. */
    private static final Metadata.Key<Attributes> HEADER =
            Metadata.Key.of("osmia-caller-bin", new Metadata.BinaryStreamMarshaller<>() {
                @Override
                public InputStream toStream(Attributes caller) {
                    return new Reference(caller);
                }

                @Override
                public Attributes parseStream(InputStream stream) {
                    return ((Reference) stream).caller;
                }
            });

    private static final class Reference extends ByteArrayInputStream {
        private final Attributes caller;

        Reference(Attributes caller) {
            super(new byte[0]);
            this.caller = caller;
        }
    }

    /** The client's side: adds the caller to each call of a channel. */
    public static ClientInterceptor attaching(Attributes caller) {
        Metadata headers = new Metadata();
        headers.put(HEADER, caller);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        Attributes caller = Objects.requireNonNull(headers.get(HEADER), "an in-process call without a caller");
        headers.discardAll(HEADER);
        return next.startCall(Callers.madeBy(caller, call), headers);
    }
}
