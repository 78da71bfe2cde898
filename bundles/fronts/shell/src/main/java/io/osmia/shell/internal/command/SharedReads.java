package io.osmia.shell.internal.command;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.common.util.concurrent.SettableFuture;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * A channel on which equal unary calls share one answer, whether that has arrived or not. After a temporary failure the call is made again. It is only
 * for a part of a command that neither writes nor polls. Thread-safe.
 */
final class SharedReads extends Channel {

    private record Key(String method, String headers, Object request) {}

    private static final Set<Status.Code> LASTING =
            Set.of(Status.Code.NOT_FOUND, Status.Code.UNIMPLEMENTED, Status.Code.PERMISSION_DENIED);

    private final Channel manager;
    private final Map<Key, ListenableFuture<?>> answers = new HashMap<>(); // guarded by this

    SharedReads(Channel manager) {
        this.manager = manager;
    }

    @Override
    public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions options) {
        return method.getType() == MethodDescriptor.MethodType.UNARY
                ? new SharedCall<>(method, options)
                : manager.newCall(method, options);
    }

    @Override
    public String authority() {
        return manager.authority();
    }

    @SuppressWarnings("unchecked") // the method in the key determines the type of the answer
    private synchronized <Q, A> ListenableFuture<A> answer(MethodDescriptor<Q, A> method, CallOptions options,
            Metadata headers, Q request) {
        Key key = new Key(method.getFullMethodName(), headers.toString(), request);
        ListenableFuture<?> answer = answers.get(key);
        if (answer == null || hasFailedForNow(answer)) {
            Channel channel = ClientInterceptors.intercept(manager, MetadataUtils.newAttachHeadersInterceptor(headers));
            answer = ClientCalls.futureUnaryCall(channel.newCall(method, options.withExecutor(Runnable::run)), request);
            answers.put(key, answer);
        }
        return (ListenableFuture<A>) answer;
    }

    private static boolean hasFailedForNow(Future<?> answer) {
        return answer.state() == Future.State.FAILED
                && !LASTING.contains(Status.fromThrowable(answer.exceptionNow()).getCode());
    }

    private final class SharedCall<Q, A> extends ClientCall<Q, A> {
        private final MethodDescriptor<Q, A> method;
        private final CallOptions options;
        private final SettableFuture<A> result = SettableFuture.create();
        private final Metadata headers = new Metadata();

        SharedCall(MethodDescriptor<Q, A> method, CallOptions options) {
            this.method = method;
            this.options = options;
        }

        @Override
        public void start(Listener<A> listener, Metadata given) {
            headers.merge(given);
            // A blocking stub only wakes up for a task of its own executor.
            Executor executor = Objects.requireNonNullElse(options.getExecutor(), Runnable::run);
            Futures.addCallback(result, new Delivery<>(listener), executor);
        }

        @Override
        public void sendMessage(Q request) {
            result.setFuture(Futures.nonCancellationPropagating(answer(method, options, headers, request)));
        }

        @Override
        public void request(int messages) {
            // The real call requests its single answer.
        }

        @Override
        public void halfClose() {
            // The real call is complete with its single request.
        }

        @Override
        public void cancel(@Nullable String message, @Nullable Throwable cause) {
            result.cancel(false);
        }
    }

    private record Delivery<A>(ClientCall.Listener<A> listener) implements FutureCallback<A> {
        @Override
        public void onSuccess(@Nullable A answer) {
            listener.onHeaders(new Metadata());
            listener.onMessage(answer);
            listener.onClose(Status.OK, new Metadata());
        }

        @Override
        public void onFailure(Throwable failure) {
            Status status = failure instanceof CancellationException ? Status.CANCELLED : Status.fromThrowable(failure);
            listener.onClose(status,
                    Objects.requireNonNullElseGet(Status.trailersFromThrowable(failure), Metadata::new));
        }
    }
}
