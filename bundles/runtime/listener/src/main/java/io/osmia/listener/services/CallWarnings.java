package io.osmia.listener.services;

import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Sends the {@link LikelyMistakes} of a call as metadata. SwarmKit's answers have no field for warnings, and its clients rely on its
 * status codes and texts.
 */
public final class CallWarnings<Q, A> extends SimpleForwardingServerCall<Q, A> {

    private static final Metadata.Key<String> WARNING =
            Metadata.Key.of("osmia-warning", Metadata.ASCII_STRING_MARSHALLER);

    private final List<String> warnings = new CopyOnWriteArrayList<>();
    private volatile boolean headersSent;

    private CallWarnings(ServerCall<Q, A> call) {
        super(call);
    }

    public static <Q, A> ServerMethodDefinition<Q, A> of(ServerMethodDefinition<Q, A> method) {
        if (!LikelyMistakes.METHODS.contains(String.valueOf(method.getMethodDescriptor().getBareMethodName()))) {
            return method;
        }
        return method.withServerCallHandler((call, headers) -> {
            CallWarnings<Q, A> warning = new CallWarnings<>(call);
            return new SimpleForwardingServerCallListener<Q>(
                    method.getServerCallHandler().startCall(warning, headers)) {
                @Override
                public void onMessage(Q request) {
                    warning.check(request);
                    super.onMessage(request);
                }
            };
        });
    }

    private void check(Q request) {
        warnings.addAll(LikelyMistakes.inRequest(request));
        // A stream that selects nothing may never answer or end, so its headers go out at once.
        if (!warnings.isEmpty() && !getMethodDescriptor().getType().serverSendsOneMessage()) {
            sendHeaders(withWarnings(new Metadata()));
        }
    }

    @Override
    public void sendHeaders(Metadata headers) {
        if (!headersSent) {
            headersSent = true;
            super.sendHeaders(headers);
        }
    }

    @Override
    public void sendMessage(A answer) {
        warnings.addAll(LikelyMistakes.inAnswer(answer));
        super.sendMessage(answer);
    }

    @Override
    public void close(Status status, Metadata trailers) {
        super.close(status, withWarnings(trailers));
    }

    private Metadata withWarnings(Metadata metadata) {
        warnings.forEach(text -> metadata.put(WARNING, text.replaceAll("[^ -~]", "?")));
        return metadata;
    }
}
