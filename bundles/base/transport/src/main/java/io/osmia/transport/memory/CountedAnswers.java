package io.osmia.transport.memory;

import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.Marshaller;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.osmia.wire.HeapSize;
import java.io.InputStream;
import java.util.function.ToLongFunction;

/**
 * Counts the answers that a front gets for one request or command. The lease grows to the cost of the largest one, since a front
 * that reads in parts or polls drops the earlier ones. A call without room for its answer fails with the {@link MemoryRefusal}.
 *
 * @param cost the memory that the front needs to convert an answer
 */
public record CountedAnswers(MemoryLease lease, ToLongFunction<Message> cost) implements ClientInterceptor {

    public Channel on(Channel channel) {
        return ClientInterceptors.intercept(channel, this);
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        if (!method.getType().serverSendsOneMessage()
                || !(method.getResponseMarshaller() instanceof PrototypeMarshaller<A> parser)) {
            return next.newCall(method, options);
        }
        return new SimpleForwardingClientCall<>(next.newCall(
                method.toBuilder(method.getRequestMarshaller(), counting(parser)).build(),
                options.withMaxInboundMessageSize(Math.clamp(MemoryBudget.PROCESS.capacity(), 0, Integer.MAX_VALUE)))) {
            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new SimpleForwardingClientCallListener<>(listener) {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        super.onClose(withRefusal(status), trailers);
                    }
                }, headers);
            }
        };
    }

    /** gRPC reports an exception of a marshaller as a cancellation. */
    public static Status withRefusal(Status status) {
        return status.getCause() instanceof MemoryRefusal refusal ? refusal.getStatus().withCause(refusal) : status;
    }

    private <A> Marshaller<A> counting(PrototypeMarshaller<A> parser) {
        return new Marshaller<>() {
            @Override
            public InputStream stream(A answer) {
                return parser.stream(answer);
            }

            @Override
            public A parse(InputStream stream) {
                // Only bytes from a connection can be read twice. An answer from this process is passed on as an object.
                if (stream.markSupported() && parser.getMessagePrototype() instanceof Message type) {
                    lease.add(lease.missing(HeapSize.ofEncoded(type.getDescriptorForType(), stream)));
                }
                A answer = parser.parse(stream);
                lease.await(lease.missing(cost.applyAsLong((Message) answer)));
                return answer;
            }
        };
    }
}
