package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Context;
import io.grpc.Metadata;
import io.grpc.stub.MetadataUtils;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.manual.ReadersTerminal;
import io.osmia.itests.manual.Transcript;
import io.osmia.wire.osmia.ReadLogsRequest;
import io.osmia.wire.osmia.TaskLogsGrpc;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.SubscribeLogsRequest;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import io.osmia.wire.swarmkit.WatchActionKind;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The clients and the traps of {@code api.md}. The traps go to the second manager, which forwards calls to the leader. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class ApiPageIT {

    private static final Metadata.Key<String> WARNING =
            Metadata.Key.of("osmia-warning", Metadata.ASCII_STRING_MARSHALLER);

    @TempDir(factory = OnDisk.class)
    static Path dir;
    private static Cluster cluster;

    private final AtomicReference<Metadata> headers = new AtomicReference<>();
    private final AtomicReference<Metadata> trailers = new AtomicReference<>();
    private final Channel channel = ClientInterceptors.intercept(cluster.node("m2").channel(),
            MetadataUtils.newCaptureMetadataInterceptor(headers, trailers));

    @BeforeAll
    static void start() throws IOException {
        cluster = Cluster.inJvm(dir);
        cluster.found("m1");
        cluster.joinManager("m2");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void theClientsInPythonAndNodePrintWhatThePageShows() throws Exception {
        Path folder = Files.createDirectory(dir.resolve("reader"));
        ReadersTerminal terminal = new ReadersTerminal(cluster.node("m1"), folder, List.of());
        Wanted.that(terminal.run("python3 -c 'import grpc, grpc_tools.protoc'").code() == 0,
                "no gRPC for Python: install the Debian packages python3-grpcio and python3-grpc-tools");
        Files.createSymbolicLink(folder.resolve("node_modules"), GrpcJs.install().modules());
        assertThat(terminal.run("cp -R '%1$s/proto' '%1$s/examples' .".formatted(Distribution.HOME)).code()).isZero();

        new Transcript(Path.of("../distribution/docs/api.md"), terminal).play(folder);

        assertThat(cluster.leader().cli("service", "ls").out()).doesNotContain("hello-");
    }

    @Test
    void aRestartPolicyWithoutAConditionGetsAWarning() {
        CreateServiceRequest.Builder request = CreateServiceRequest.newBuilder();
        request.getSpecBuilder().getAnnotationsBuilder().setName("never");
        request.getSpecBuilder().getReplicatedBuilder().setReplicas(0);
        request.getSpecBuilder().getTaskBuilder().getContainerBuilder().setImage("osmia/host").addCommand("true");
        request.getSpecBuilder().getTaskBuilder().getRestartBuilder().getDelayBuilder().setSeconds(1);

        ControlGrpc.newBlockingStub(channel).createService(request.build());
        assertThat(warnings(trailers)).contains("never restart");

        request.getSpecBuilder().getAnnotationsBuilder().setName("always");
        request.getSpecBuilder().getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.ANY);
        ControlGrpc.newBlockingStub(channel).createService(request.build());
        assertThat(warnings(trailers)).isEmpty();
    }

    @Test
    void anUpdateWithoutAVersionKeepsSwarmKitsTextAndNamesTheField() {
        Service service = Services.create(cluster.node("m1"), "unversioned", 0, "true");

        assertThatThrownBy(() -> ControlGrpc.newBlockingStub(channel).updateService(
                UpdateServiceRequest.newBuilder().setServiceId(service.getId()).setSpec(service.getSpec()).build()))
                .hasMessage("INVALID_ARGUMENT: invalid argument");
        assertThat(warnings(trailers)).contains("service_version is missing");
    }

    @Test
    void logsByNameAndAPositiveTailGetWarnings() {
        SubscribeLogsRequest.Builder request = SubscribeLogsRequest.newBuilder();
        request.getSelectorBuilder().addServiceIds("web");
        request.getOptionsBuilder().setTail(2);

        assertThat(LogsGrpc.newBlockingStub(channel).subscribeLogs(request.build())).isExhausted();
        assertThat(warnings(headers)).contains("not names", "the first lines").isEqualTo(warnings(trailers));

        request.getSelectorBuilder().setServiceIds(0, "a".repeat(25));
        request.getOptionsBuilder().setTail(-3);
        assertThat(LogsGrpc.newBlockingStub(channel).subscribeLogs(request.build())).isExhausted();
        assertThat(warnings(trailers)).isEmpty();
    }

    @Test
    void theLogsOfOneNodePointToThoseOfAll() {
        assertThat(TaskLogsGrpc.newBlockingStub(channel)
                .readLogs(ReadLogsRequest.newBuilder().addServiceIds("a".repeat(25)).build())).isExhausted();

        assertThat(warnings(trailers)).contains("SubscribeLogs");
    }

    @Test
    void aWatchOfAMisspelledKindHasItsWarningWhileItIsOpen() {
        assertThat(warningsOfAWatch("Service")).contains("did you mean 'service'?");
        assertThat(warningsOfAWatch("tasks")).contains("did you mean 'task'?");
        assertThat(warningsOfAWatch("service")).isEmpty();
    }

    private String warningsOfAWatch(String kind) {
        WatchRequest.Builder request = WatchRequest.newBuilder();
        request.addEntriesBuilder().setKind(kind).setAction(WatchActionKind.WATCH_ACTION_CREATE);
        try (Context.CancellableContext call = Context.current().withCancellation()) {
            call.run(() -> assertThat(WatchGrpc.newBlockingStub(channel).watch(request.build())).hasNext());
            return warnings(headers);
        }
    }

    private static String warnings(AtomicReference<Metadata> metadata) {
        Iterable<String> all = Objects.requireNonNull(metadata.get()).getAll(WARNING);
        return all == null ? "" : String.join("\n", all);
    }
}
