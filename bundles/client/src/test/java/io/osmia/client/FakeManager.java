package io.osmia.client;

import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.NonNullable;
import io.osmia.wire.swarmkit.*;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** A manager that stores services, and fails around its writes as a test says. */
final class FakeManager extends ControlGrpc.ControlImplBase implements AutoCloseable {

    record Watch(WatchRequest request, ServerCallStreamObserver<WatchMessage> answers) {}

    /** @param afterwards what another client does before the failure arrives */
    record Fault(boolean committed, Status status, Runnable afterwards) {}

    final Map<String, Service> services = new ConcurrentSkipListMap<>();
    final Deque<Fault> faults = new ConcurrentLinkedDeque<>();
    final BlockingQueue<Watch> watches = new LinkedBlockingQueue<>();

    private final AtomicLong version = new AtomicLong();
    private final Server server;
    private final ManagedChannel channel;
    private volatile Instant now = Instant.EPOCH;

    FakeManager() {
        String name = InProcessServerBuilder.generateName();
        try {
            server = InProcessServerBuilder.forName(name).addService(this).addService(new WatchGrpc.WatchImplBase() {
                @Override
                public void watch(WatchRequest request, StreamObserver<WatchMessage> answers) {
                    watches.add(new Watch(request, (ServerCallStreamObserver<WatchMessage>) answers));
                }
            }).build().start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        channel = InProcessChannelBuilder.forName(name).build();
    }

    /** A client whose pauses take no real time. */
    OsmiaClient client() {
        return OsmiaClient.over(channel).retryingFor(Duration.ofSeconds(10))
                .withClock(() -> now, pause -> now = now.plus(pause));
    }

    static ServiceSpec spec(String name, long replicas) {
        return ServiceSpec.newBuilder()
                .setAnnotations(Annotations.newBuilder().setName(name))
                .setReplicated(ReplicatedService.newBuilder().setReplicas(replicas))
                .build();
    }

    Service store(ServiceSpec spec) {
        Service service = NonNullable.fill(Service.newBuilder()
                .setId("id-" + spec.getAnnotations().getName())
                .setMeta(Meta.newBuilder().setVersion(Version.newBuilder().setIndex(version.incrementAndGet())))
                .setSpec(spec)
                .build());
        services.put(service.getId(), service);
        return service;
    }

    @Override
    public void getService(GetServiceRequest request, StreamObserver<GetServiceResponse> answer) {
        answer(answer, () -> GetServiceResponse.newBuilder().setService(existing(request.getServiceId())).build());
    }

    @Override
    public void listServices(ListServicesRequest request, StreamObserver<ListServicesResponse> answer) {
        ListServicesRequest.Filters filters = request.getFilters();
        answer(answer, () -> ListServicesResponse.newBuilder().addAllServices(services.values().stream()
                .filter(service -> filters.getIdPrefixesCount() == 0 && (filters.getNamesCount() == 0
                        || filters.getNamesList().contains(service.getSpec().getAnnotations().getName())))
                .toList()).build());
    }

    @Override
    public void createService(CreateServiceRequest request, StreamObserver<CreateServiceResponse> answer) {
        write(answer, () -> {
            if (services.containsKey("id-" + request.getSpec().getAnnotations().getName())) {
                throw Status.ALREADY_EXISTS.asRuntimeException();
            }
            return CreateServiceResponse.newBuilder().setService(store(request.getSpec())).build();
        });
    }

    @Override
    public void updateService(UpdateServiceRequest request, StreamObserver<UpdateServiceResponse> answer) {
        write(answer, () -> {
            if (!existing(request.getServiceId()).getMeta().getVersion().equals(request.getServiceVersion())) {
                throw Status.UNKNOWN.withDescription("update out of sequence").asRuntimeException();
            }
            return UpdateServiceResponse.newBuilder().setService(store(request.getSpec())).build();
        });
    }

    @Override
    public void removeService(RemoveServiceRequest request, StreamObserver<RemoveServiceResponse> answer) {
        write(answer, () -> {
            services.remove(existing(request.getServiceId()).getId());
            return RemoveServiceResponse.getDefaultInstance();
        });
    }

    private Service existing(String id) {
        Service service = services.get(id);
        if (service == null) {
            throw Status.NOT_FOUND.asRuntimeException();
        }
        return service;
    }

    private <A> void write(StreamObserver<A> answer, Supplier<A> change) {
        Fault fault = faults.poll();
        answer(answer, fault == null ? change : () -> {
            if (fault.committed()) {
                var _ = change.get();
            }
            fault.afterwards().run();
            throw fault.status().asRuntimeException();
        });
    }

    private static <A> void answer(StreamObserver<A> answer, Supplier<A> result) {
        try {
            answer.onNext(result.get());
            answer.onCompleted();
        } catch (io.grpc.StatusRuntimeException e) {
            answer.onError(e);
        }
    }

    @Override
    public void close() {
        channel.shutdownNow();
        server.shutdownNow();
    }
}
