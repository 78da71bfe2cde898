package io.osmia.console.internal.gogo;

import com.google.protobuf.ByteString;
import io.grpc.Server;
import io.grpc.Status;
import io.grpc.inprocess.InProcessServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.ExecInput;
import io.osmia.wire.osmia.ExecOutput;
import io.osmia.wire.osmia.TaskExecsGrpc;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateSecretRequest;
import io.osmia.wire.swarmkit.CreateSecretResponse;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.GetServiceResponse;
import io.osmia.wire.swarmkit.GetTaskRequest;
import io.osmia.wire.swarmkit.GetTaskResponse;
import io.osmia.wire.swarmkit.ListNetworksRequest;
import io.osmia.wire.swarmkit.ListNetworksResponse;
import io.osmia.wire.swarmkit.ListNodesRequest;
import io.osmia.wire.swarmkit.ListNodesResponse;
import io.osmia.wire.swarmkit.ListServiceStatusesRequest;
import io.osmia.wire.swarmkit.ListServiceStatusesResponse;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListServicesResponse;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.ListTasksResponse;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.RemoveServiceResponse;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.locks.LockSupport;

/** An in-process manager with services, the network "back" and the running task "t1". */
final class FakeManager implements AutoCloseable {

    private static final Task TASK = Task.newBuilder().setId("t1")
            .setDesiredState(TaskState.RUNNING).setStatus(TaskStatus.newBuilder().setState(TaskState.RUNNING)).build();

    final List<Service> services = new CopyOnWriteArrayList<>();
    final List<CreateSecretRequest> secrets = new CopyOnWriteArrayList<>();

    /** Counted down when a watch has sent its event. */
    final CountDownLatch watched = new CountDownLatch(1);

    /** Counted down when a client has cancelled a watch or an exec. */
    final CountDownLatch cancelled = new CountDownLatch(1);

    /** Whether watches and programs send until they are cancelled. Otherwise a watch sends one event, and an exec fails. */
    volatile boolean endless;

    private final Server server;

    FakeManager(String name) throws IOException {
        server = InProcessServerBuilder.forName(name)
                .addService(new Control()).addService(new Watches()).addService(new Execs()).build().start();
    }

    void addService(String id, String name) {
        services.add(Service.newBuilder().setId(id)
                .setSpec(ServiceSpec.newBuilder().setAnnotations(Annotations.newBuilder().setName(name))).build());
    }

    @Override
    public void close() {
        server.shutdownNow();
    }

    private static <T> void answer(StreamObserver<T> client, T response) {
        client.onNext(response);
        client.onCompleted();
    }

    private <T> void repeat(ServerCallStreamObserver<T> client, T message) {
        Thread.startVirtualThread(() -> {
            while (cancelled.getCount() > 0) {
                if (client.isReady()) {
                    client.onNext(message);
                } else {
                    LockSupport.parkNanos(1);
                }
            }
        });
    }

    private final class Control extends ControlGrpc.ControlImplBase {
        @Override
        public void listServices(ListServicesRequest request, StreamObserver<ListServicesResponse> client) {
            ListServicesRequest.Filters wanted = request.getFilters();
            answer(client, ListServicesResponse.newBuilder().addAllServices(services.stream()
                    .filter(service -> wanted.getNamesCount() == 0
                            || wanted.getNamesList().contains(service.getSpec().getAnnotations().getName()))
                    .filter(service -> wanted.getIdPrefixesCount() == 0
                            || wanted.getIdPrefixesList().stream().anyMatch(service.getId()::startsWith))
                    .filter(service -> wanted.getNamePrefixesCount() == 0 || wanted.getNamePrefixesList().stream()
                            .anyMatch(service.getSpec().getAnnotations().getName()::startsWith))
                    .toList()).build());
        }

        @Override
        public void getService(GetServiceRequest request, StreamObserver<GetServiceResponse> client) {
            services.stream().filter(service -> service.getId().equals(request.getServiceId())).findFirst()
                    .ifPresentOrElse(
                            service -> answer(client, GetServiceResponse.newBuilder().setService(service).build()),
                            () -> client.onError(Status.NOT_FOUND.asException()));
        }

        @Override
        public void removeService(RemoveServiceRequest request, StreamObserver<RemoveServiceResponse> client) {
            services.removeIf(service -> service.getId().equals(request.getServiceId()));
            answer(client, RemoveServiceResponse.getDefaultInstance());
        }

        @Override
        public void listServiceStatuses(ListServiceStatusesRequest request,
                StreamObserver<ListServiceStatusesResponse> client) {
            answer(client, ListServiceStatusesResponse.getDefaultInstance());
        }

        @Override
        public void listNetworks(ListNetworksRequest request, StreamObserver<ListNetworksResponse> client) {
            ListNetworksResponse.Builder list = ListNetworksResponse.newBuilder();
            list.addNetworksBuilder().getSpecBuilder().getAnnotationsBuilder().setName("back");
            answer(client, list.build());
        }

        @Override
        public void listNodes(ListNodesRequest request, StreamObserver<ListNodesResponse> client) {
            answer(client, ListNodesResponse.getDefaultInstance());
        }

        @Override
        public void listTasks(ListTasksRequest request, StreamObserver<ListTasksResponse> client) {
            answer(client, ListTasksResponse.newBuilder().addTasks(TASK).build());
        }

        @Override
        public void getTask(GetTaskRequest request, StreamObserver<GetTaskResponse> client) {
            answer(client, GetTaskResponse.newBuilder().setTask(TASK).build());
        }

        @Override
        public void createSecret(CreateSecretRequest request, StreamObserver<CreateSecretResponse> client) {
            secrets.add(request);
            answer(client, CreateSecretResponse.getDefaultInstance());
        }
    }

    private final class Watches extends WatchGrpc.WatchImplBase {
        @Override
        public void watch(WatchRequest request, StreamObserver<WatchMessage> observer) {
            ServerCallStreamObserver<WatchMessage> client = (ServerCallStreamObserver<WatchMessage>) observer;
            client.setOnCancelHandler(cancelled::countDown);
            WatchMessage.Builder event = WatchMessage.newBuilder();
            event.addEventsBuilder().setAction(WatchActionKind.WATCH_ACTION_CREATE).getObjectBuilder()
                    .setService(services.getFirst());
            client.onNext(WatchMessage.getDefaultInstance());
            client.onNext(event.build());
            watched.countDown();
            if (endless) {
                repeat(client, event.build());
            }
        }
    }

    private final class Execs extends TaskExecsGrpc.TaskExecsImplBase {
        @Override
        public StreamObserver<ExecInput> exec(StreamObserver<ExecOutput> observer) {
            ServerCallStreamObserver<ExecOutput> client = (ServerCallStreamObserver<ExecOutput>) observer;
            client.setOnCancelHandler(cancelled::countDown);
            if (endless) {
                repeat(client, ExecOutput.newBuilder().setStdout(ByteString.copyFromUtf8("y\n")).build());
            } else {
                client.onError(Status.FAILED_PRECONDITION.withDescription("there is no program cat").asException());
            }
            return new StreamObserver<>() {
                @Override
                public void onNext(ExecInput input) {}

                @Override
                public void onError(Throwable cause) {}

                @Override
                public void onCompleted() {}
            };
        }
    }
}
