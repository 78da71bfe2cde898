package io.osmia.listener.forwarding;

import io.grpc.CallOptions;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.osmia.listener.access.ForwardedHeaders;
import io.osmia.listener.calls.RawBytes;
import io.osmia.listener.services.ListenerKind;
import io.osmia.listener.services.Services;
import io.osmia.transport.Caller;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** The handlers for calls that a listener of this manager forwards to the leader (rule 8.8). */
public final class Forwarding {

    private final ListenerKind reach;
    private final Services services;
    private final LeaderFinder leaders;
    private final Map<String, ServerMethodDefinition<byte[], byte[]>> handlers = new ConcurrentHashMap<>();

    public Forwarding(ListenerKind reach, Services services, LeaderFinder leaders) {
        this.reach = reach;
        this.services = services;
        this.leaders = leaders;
    }

    Services services() {
        return services;
    }

    public LeaderFinder leaders() {
        return leaders;
    }

    public ServerMethodDefinition<byte[], byte[]> handler(MethodDescriptor<?, ?> method) {
        return handlers.computeIfAbsent(
                method.getFullMethodName(), name -> ServerMethodDefinition.create(RawBytes.of(method), this::start));
    }

    private ServerCall.Listener<byte[]> start(ServerCall<byte[], byte[]> call, Metadata headers) {
        return call.getMethodDescriptor().getType() == MethodType.UNARY
                ? new UnaryForward(this, call, headers)
                : stream(call, headers);
    }

    private ServerCall.Listener<byte[]> stream(ServerCall<byte[], byte[]> call, Metadata headers) {
        MethodDescriptor<byte[], byte[]> method = call.getMethodDescriptor();
        return switch (target(method, headers, Optional.empty(), leaders.patience())) {
            case LeaderFinder.Here here -> LocalCall.start(here.method(), call, headers);
            case LeaderFinder.There there -> StreamForward.start(
                    call,
                    there.call(method, CallOptions.DEFAULT),
                    ForwardedHeaders.of(headers, Caller.current()));
            case LeaderFinder.Nobody nobody -> {
                call.close(nobody.status(), new Metadata());
                yield new ServerCall.Listener<>() {};
            }
        };
    }

    /** The manager that answers. If it is this one, its answers contain the version of its store. */
    LeaderFinder.Target target(
            MethodDescriptor<?, ?> method,
            Metadata headers,
            Optional<LeaderFinder.Unreachable> unreachable,
            LeaderFinder.Patience patience) {
        LeaderFinder.Target target =
                leaders.await(reach, method, ForwardedHeaders.redirects(headers), unreachable, patience);
        return target instanceof LeaderFinder.Here here ? new LeaderFinder.Here(told(here.method())) : target;
    }

    /** Makes a method add the version of the store to its answers. */
    public ServerMethodDefinition<?, ?> told(ServerMethodDefinition<?, ?> method) {
        return services.store()
                .<ServerMethodDefinition<?, ?>>map(
                        store -> StoreVersions.told(method, () -> store.view().version()))
                .orElse(method);
    }
}
