package io.osmia.stack.plugin;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import java.util.NavigableSet;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/**
 * Notices tags that a plan could not pin because their registry is unavailable or lacks them. Nobody reads the warnings of a
 * controller, and later plans do not ask for an unchanged tag, so such an image would never get a digest. Thread-safe.
 */
final class RegistryOutages implements ClientInterceptor {

    private final NavigableSet<String> problems = new ConcurrentSkipListSet<>();
    private final Set<String> missing = new ConcurrentSkipListSet<>();

    /** Whether the registry has answered that it does not have the image. */
    boolean isMissing(String image) {
        return missing.contains(image);
    }

    void requireNone() {
        if (!problems.isEmpty()) {
            throw Status.UNAVAILABLE.withDescription(problems.first()).asRuntimeException();
        }
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            private volatile String image = "";

            @Override
            public void sendMessage(Q message) {
                if (message instanceof ResolveImageRequest request) {
                    image = request.getImage();
                }
                super.sendMessage(message);
            }

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(new SimpleForwardingClientCallListener<>(listener) {
                    @Override
                    public void onMessage(A message) {
                        if (message instanceof ResolveImageResponse answer) {
                            note(image, answer);
                        }
                        super.onMessage(message);
                    }
                }, headers);
            }
        };
    }

    private void note(String image, ResolveImageResponse answer) {
        if (answer.getMissing()) {
            missing.add(image);
        }
        if (answer.getUnavailable() && !image.contains("@")) {
            problems.add("the deployment waits for the digest of " + image + ": " + answer.getProblem());
        }
    }
}
