package io.osmia.listener;

import io.grpc.HandlerRegistry;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.osmia.listener.forwarding.Forwarding;
import io.osmia.listener.services.BuiltInServices;
import io.osmia.listener.services.CallWarnings;
import io.osmia.listener.services.FeatureGate;
import io.osmia.listener.services.KnownService;
import io.osmia.listener.services.LinearizableReads;
import io.osmia.listener.services.ListenerKind;
import io.osmia.listener.services.MissingBundles;
import io.osmia.listener.services.Services;
import io.osmia.roles.Membership;
import io.osmia.settings.node.NodeSettings;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the handler of a call. The first match counts: a service of the listener itself; a service that is registered
 * at this moment; for calls that the leader answers, forwarding; and at last a placeholder, which explains why the
 * service is absent.
 */
final class Handlers extends HandlerRegistry {

    private final ListenerKind reach;
    private final NodeSettings settings;
    private final Services services;
    private final BuiltInServices builtIn;
    private final Forwarding forwarding;
    private final Map<String, ServerServiceDefinition> fronts = new ConcurrentHashMap<>();

    Handlers(ListenerKind reach, NodeSettings settings, Services services, BuiltInServices builtIn,
            Forwarding forwarding) {
        this.reach = reach;
        this.settings = settings;
        this.services = services;
        this.builtIn = builtIn;
        this.forwarding = forwarding;
    }

    @Override
    public @Nullable ServerMethodDefinition<?, ?> lookupMethod(String methodName, @Nullable String authority) {
        String serviceName = MethodDescriptor.extractFullServiceName(methodName);
        if (serviceName == null) {
            return null;
        }
        Optional<ServerMethodDefinition<?, ?>> own = builtIn.find(serviceName)
                .<ServerMethodDefinition<?, ?>>map(service -> service.getMethod(methodName))
                .or(() -> services.method(reach, serviceName, methodName))
                .map(CallWarnings::of);
        return KnownService.named(serviceName)
                .<ServerMethodDefinition<?, ?>>map(known -> routed(known, methodName, own))
                .orElse(own.orElse(null));
    }

    private @Nullable ServerMethodDefinition<?, ?> routed(
            KnownService known, String methodName, Optional<ServerMethodDefinition<?, ?>> own) {
        ServerMethodDefinition<?, ?> absent = front(known).getMethod(methodName);
        if (absent == null) {
            return own.orElse(null);
        }
        MethodDescriptor<?, ?> method = absent.getMethodDescriptor();
        return switch (known.route().apply(method)) {
            case HERE -> own.<ServerMethodDefinition<?, ?>>map(handler -> FeatureGate.of(handler, method, services))
                    .orElseGet(() -> withoutBundle(absent));
            case READ -> services.knowsCluster() ? own.map(this::read).orElse(absent) : withoutMajority(absent);
            case LEADER -> {
                ServerMethodDefinition<?, ?> handler =
                        own.<ServerMethodDefinition<?, ?>>map(forwarding::told).orElse(
                                forwarding.leaders().canForward() ? forwarding.handler(method) : absent);
                yield handler == absent ? absent : FeatureGate.of(handler, method, services);
            }
        };
    }

    /** Names the missing bundle in the refusal, if it is its cause. */
    private <Q, A> ServerMethodDefinition<Q, A> withoutBundle(ServerMethodDefinition<Q, A> absent) {
        return MissingBundles.refusal(absent.getMethodDescriptor(), settings)
                .map(refusal -> absent.withServerCallHandler(refusing(refusal))).orElse(absent);
    }

    /** Names the missing managers in the refusal, if they are its cause. */
    private <Q, A> ServerMethodDefinition<Q, A> withoutMajority(ServerMethodDefinition<Q, A> absent) {
        String missing = services.membership().filter(group -> group.leader().isEmpty()).stream()
                .flatMap(group -> group.unreached().stream()).map(Membership.Member::raftAddress).sorted()
                .collect(Collectors.joining(", "));
        return missing.isEmpty() ? absent
                : absent.withServerCallHandler(refusing(Status.UNAVAILABLE.withDescription(
                        "this manager knows no leader, and gets no answer from the managers at " + missing
                                + "; start them and try again ('osmia status' shows other ways to recover)")));
    }

    private ServerMethodDefinition<?, ?> read(ServerMethodDefinition<?, ?> method) {
        return LinearizableReads.of(method, services);
    }

    private ServerServiceDefinition front(KnownService known) {
        return fronts.computeIfAbsent(known.name(), name -> frontOf(known));
    }

    private static ServerServiceDefinition frontOf(KnownService known) {
        ServiceDescriptor descriptor = known.descriptor().get();
        ServerServiceDefinition.Builder front = ServerServiceDefinition.builder(descriptor);
        for (MethodDescriptor<?, ?> method : descriptor.getMethods()) {
            addAbsent(front, method, known.absent().apply(method));
        }
        return front.build();
    }

    private static <Q, A> void addAbsent(
            ServerServiceDefinition.Builder front, MethodDescriptor<Q, A> method, Status answer) {
        front.addMethod(method, refusing(answer));
    }

    private static <Q, A> ServerCallHandler<Q, A> refusing(Status answer) {
        return (call, headers) -> {
            call.close(answer, new Metadata());
            return new ServerCall.Listener<>() {};
        };
    }

    /** All callable services, for reflection. */
    @Override
    public List<ServerServiceDefinition> getServices() {
        Map<String, ServerServiceDefinition> all = new LinkedHashMap<>();
        builtIn.all().forEach(service -> put(all, service));
        for (KnownService known : KnownService.ALL) { // these come first, because a registered service may implement only some of their methods
            put(all, front(known));
        }
        services.offers(reach).forEach(offer -> put(all, offer.definition()));
        return new ArrayList<>(all.values());
    }

    private static void put(Map<String, ServerServiceDefinition> all, ServerServiceDefinition service) {
        all.putIfAbsent(service.getServiceDescriptor().getName(), service);
    }
}
