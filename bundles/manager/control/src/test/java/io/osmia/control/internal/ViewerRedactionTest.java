package io.osmia.control.internal;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.Any;
import com.google.protobuf.Message;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.inprocess.InProcessChannelBuilder;
import io.grpc.inprocess.InProcessServerBuilder;
import io.osmia.control.internal.watch.WatchServer;
import io.osmia.roles.Credentials;
import io.osmia.store.Table;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.ListTaskConditionsRequest;
import io.osmia.wire.osmia.TasksGrpc;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.GetTaskRequest;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Rule 1.7.8. */
class ViewerRedactionTest {

    private static final String AUTH = "aHVudGVyMg==";

    @Test
    void aViewerReadsNoCredentials() throws Exception {
        assertThat(responses(Credentials.VIEWER_NAME)).allMatch(text -> text.contains("osmia/host"))
                .noneMatch(text -> text.contains(AUTH));
    }

    @Test
    void aViewerReadsNoValuesAndNoArguments() throws Exception {
        assertThat(responses(Credentials.VIEWER_NAME)).allMatch(text -> text.contains("DB_PASSWORD"))
                .noneMatch(text -> text.contains("sesame"));
    }

    @Test
    void anOperatorReadsThemBecauseAnUpdateSendsThemBack() throws Exception {
        assertThat(responses(Credentials.OPERATOR_NAME)).allMatch(text -> text.contains(AUTH));
    }

    private static List<String> responses(String role) throws Exception {
        try (TestCluster cluster = new TestCluster()) {
            WatchServer watch = new WatchServer(new TestCluster.Manager(), cluster.store);
            String name = InProcessServerBuilder.generateName();
            Server server = InProcessServerBuilder.forName(name)
                    .addService(cluster.reads())
                    .addService(cluster.taskReads())
                    .addService(watch)
                    .intercept(as(role))
                    .build()
                    .start();
            ManagedChannel channel = InProcessChannelBuilder.forName(name).build();
            try {
                return responses(cluster, channel).stream().map(Message::toString).toList();
            } finally {
                channel.shutdownNow();
                server.shutdownNow();
            }
        }
    }

    private static List<Message> responses(TestCluster cluster, ManagedChannel channel) {
        ServiceSpec.Builder spec = TestCluster.spec("web");
        spec.getTaskBuilder().getContainerBuilder().getPullOptionsBuilder().setRegistryAuth(AUTH);
        spec.getTaskBuilder().getContainerBuilder().addEnv("DB_PASSWORD=sesame")
                .addArgs("redis-server --requirepass sesame")
                .getHealthcheckBuilder().addAllTest(List.of("CMD", "redis-cli", "-a", "sesame"));
        spec.getTaskBuilder().getContainerBuilder().addMountsBuilder().getVolumeOptionsBuilder()
                .getDriverConfigBuilder()
                .putOptions("o", "password=sesame");
        spec.getTaskBuilder().getLogDriverBuilder().putOptions("splunk-token", "sesame");
        Task.Builder generic = Task.newBuilder().setId("t2");
        generic.getSpecBuilder().getGenericBuilder().setKind("wasm")
                .setPayload(Any.pack(spec.getTask().getContainer()));

        WatchRequest.Builder request = WatchRequest.newBuilder().setIncludeOldObject(true);
        request.addEntriesBuilder().setKind("service").setAction(WatchActionKind.WATCH_ACTION_UPDATE);
        request.addEntriesBuilder().setKind("task").setAction(WatchActionKind.WATCH_ACTION_UPDATE);
        Iterator<WatchMessage> events =
                WatchGrpc.newBlockingStub(channel).withDeadlineAfter(1, TimeUnit.MINUTES).watch(request.build());
        events.next();
        cluster.replace(Table.SERVICES,
                cluster.put(Table.SERVICES, Service.newBuilder().setId("s1").setSpec(spec).build())
                        .toBuilder().setPreviousSpec(spec).build());
        cluster.replace(Table.TASKS,
                cluster.put(Table.TASKS, Task.newBuilder().setId("t1").setSpec(spec.getTask()).build())
                        .toBuilder().setSlot(1).build());
        cluster.put(Table.TASKS, generic.build());

        ControlGrpc.ControlBlockingStub api = ControlGrpc.newBlockingStub(channel);
        List<Message> responses = new ArrayList<>(List.of(events.next(), events.next()));
        responses.add(api.listServices(ListServicesRequest.getDefaultInstance()));
        responses.add(api.getService(GetServiceRequest.newBuilder().setServiceId("s1").build()));
        responses.add(api.listTasks(ListTasksRequest.getDefaultInstance()));
        responses.add(api.getTask(GetTaskRequest.newBuilder().setTaskId("t1").build()));
        responses.add(api.getTask(GetTaskRequest.newBuilder().setTaskId("t2").build()));
        responses.add(
                TasksGrpc.newBlockingStub(channel).listTaskConditions(ListTaskConditionsRequest.getDefaultInstance()));
        return responses;
    }

    private static ServerInterceptor as(String role) {
        Caller caller = new Caller("anna", role, TestCluster.ID, "", false);
        return new ServerInterceptor() {
            @Override
            public <Q, A> ServerCall.Listener<Q> interceptCall(
                    ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
                return Contexts.interceptCall(Context.current().withValue(Caller.KEY, caller), call, headers, next);
            }
        };
    }
}
