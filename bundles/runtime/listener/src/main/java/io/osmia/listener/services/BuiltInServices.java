package io.osmia.listener.services;

import io.grpc.BindableService;
import io.grpc.ServerServiceDefinition;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.protobuf.services.ProtoReflectionServiceV1;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.osmia.listener.calls.MalformedRequests;
import io.osmia.wire.osmia.AuditGrpc;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The services that each listener provides itself: health, reflection and audit records. Each is created by its first call, which
 * makes the node start faster.
 */
public final class BuiltInServices {

    private final Map<String, Supplier<BindableService>> makers;
    private final Map<String, ServerServiceDefinition> made = new ConcurrentHashMap<>();

    @SuppressWarnings("deprecation") // older tools only know v1alpha
    public BuiltInServices(ListenerKind reach, Services services, HealthServices.Standard standard,
            Supplier<BindableService> audit) {
        makers = Map.of(
                AuditGrpc.SERVICE_NAME, audit,
                io.osmia.wire.swarmkit.HealthGrpc.SERVICE_NAME, () -> new HealthServices.OfManager(reach, services),
                HealthGrpc.SERVICE_NAME, standard::service,
                ServerReflectionGrpc.SERVICE_NAME, ProtoReflectionServiceV1::newInstance,
                io.grpc.reflection.v1alpha.ServerReflectionGrpc.SERVICE_NAME,
                io.grpc.protobuf.services.ProtoReflectionService::newInstance);
    }

    public Optional<ServerServiceDefinition> find(String serviceName) {
        Supplier<BindableService> maker = makers.get(serviceName);
        if (maker == null) {
            return Optional.empty();
        }
        return Optional.of(
                made.computeIfAbsent(serviceName, name -> MalformedRequests.of(maker.get().bindService())));
    }

    public List<ServerServiceDefinition> all() {
        return makers.keySet().stream()
                .sorted()
                .map(name -> find(name).orElseThrow())
                .toList();
    }
}
