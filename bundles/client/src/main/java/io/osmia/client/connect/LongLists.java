package io.osmia.client.connect;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.PrototypeMarshaller;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.RefusalCode;
import io.osmia.wire.RefusalReason;
import io.osmia.wire.osmia.TasksGrpc;
import io.osmia.wire.swarmkit.ControlGrpc;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Splits a list call whose answer exceeds the size limit into one call for each first character of the id, and splits a part
 * again if it is still too long. The caller sees one call, but the parts are not one snapshot.
 */
final class LongLists implements ClientInterceptor {

    /** The digits of ids (base 36, rule 1.1.1), in the order in which lists are sorted. */
    private static final String DIGITS = "0123456789abcdefghijklmnopqrstuvwxyz";

    private static final Set<String> SERVICES = Set.of(ControlGrpc.SERVICE_NAME, TasksGrpc.SERVICE_NAME);
    private static final int ID_LENGTH = 25;
    private static final String ID_PREFIXES = "id_prefixes";
    private static final Set<String> NAMING = Set.of("names", "name_prefixes", ID_PREFIXES);

    private final int longest;

    /** @param longest the limit for one answer, in bytes */
    LongLists(int longest) {
        this.longest = longest;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        boolean lists = SERVICES.contains(String.valueOf(method.getServiceName()))
                && String.valueOf(method.getBareMethodName()).startsWith("List")
                && method.getRequestMarshaller() instanceof PrototypeMarshaller<Q> typed
                && typed.getMessagePrototype() instanceof Message;
        return lists
                ? new ListCall<>(method, options.withMaxInboundMessageSize(longest), next)
                : next.newCall(method, options);
    }

    /** One list call. The parts run one after another, so their callbacks never overlap. */
    private static final class ListCall<Q, A> extends ClientCall<Q, A> {

        private final MethodDescriptor<Q, A> method;
        private final CallOptions options;
        private final Channel channel;
        private final Deque<String> prefixes = new ArrayDeque<>();

        private Channel next;
        private @Nullable Listener<A> listener;
        private @Nullable Message request;
        private Message.@Nullable Builder answer;
        private volatile @Nullable ClientCall<Q, A> part;

        ListCall(MethodDescriptor<Q, A> method, CallOptions options, Channel channel) {
            this.method = method;
            this.options = options;
            this.channel = channel;
            this.next = channel;
        }

        @Override
        public void start(Listener<A> responses, Metadata headers) {
            listener = responses;
            next = ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
        }

        @Override
        public void sendMessage(Q message) {
            request = (Message) message;
        }

        @Override
        public void halfClose() {
            ask("");
        }

        @Override
        public void request(int messages) {
            // the single answer is requested with each part
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            ClientCall<Q, A> running = part;
            if (running != null) {
                running.cancel(message, cause);
            }
        }

        private void ask(String prefix) {
            ClientCall<Q, A> call = next.newCall(method, options);
            part = call;
            ClientCalls.asyncUnaryCall(call, only(prefix), new StreamObserver<>() {

                @Override
                public void onNext(A list) {
                    take((Message) list);
                }

                @Override
                public void onError(Throwable failure) {
                    failed(prefix, Status.fromThrowable(failure), Status.trailersFromThrowable(failure));
                }

                @Override
                public void onCompleted() {
                    goOn();
                }
            });
        }

        private void take(Message list) {
            if (answer == null) {
                answer = list.toBuilder();
            } else {
                answer.mergeFrom(list);
            }
        }

        private void goOn() {
            String following = prefixes.poll();
            if (following != null) {
                ask(following);
            } else {
                give();
            }
        }

        private void failed(String prefix, Status status, @Nullable Metadata trailers) {
            boolean tooLong = status.getCode() == Status.Code.RESOURCE_EXHAUSTED
                    && RefusalReason.of(status).code() == RefusalCode.ANSWER_TOO_LARGE;
            if (!tooLong || !canBeDivided(prefix)) {
                listener().onClose(status, trailers == null ? new Metadata() : trailers);
                return;
            }
            for (int i = DIGITS.length() - 1; i >= 0; i--) {
                prefixes.push(prefix + DIGITS.charAt(i));
            }
            goOn();
        }

        private void give() {
            listener().onHeaders(new Metadata());
            listener().onMessage(typed(Objects.requireNonNull(answer)));
            listener().onClose(Status.OK, new Metadata());
        }

        private Listener<A> listener() {
            return Objects.requireNonNull(listener, "the call was not started");
        }

        @SuppressWarnings("unchecked") // merged answers have the type of one answer
        private A typed(Message.Builder merged) {
            return (A) merged.build();
        }

        /** The request, limited to ids with the prefix. */
        @SuppressWarnings("unchecked") // the builder keeps the type of the request
        private Q only(String prefix) {
            Message whole = Objects.requireNonNull(request, "nothing was asked");
            FieldDescriptor filters = whole.getDescriptorForType().findFieldByName("filters");
            if (prefix.isEmpty() || filters == null) {
                return (Q) whole;
            }
            Message.Builder narrowed = ((Message) whole.getField(filters)).toBuilder();
            narrowed.addRepeatedField(narrowed.getDescriptorForType().findFieldByName(ID_PREFIXES), prefix);
            return (Q) whole.toBuilder().setField(filters, narrowed.build()).build();
        }

        /** A request that filters by name or id is not split: for some kinds, an added id prefix would widen the filter. */
        private boolean canBeDivided(String prefix) {
            Message whole = Objects.requireNonNull(request, "nothing was asked");
            FieldDescriptor field = whole.getDescriptorForType().findFieldByName("filters");
            if (field == null || prefix.length() == ID_LENGTH) {
                return false;
            }
            Message filters = (Message) whole.getField(field);
            return filters.getAllFields().keySet().stream()
                    .noneMatch(given -> NAMING.contains(given.getName()));
        }
    }
}
