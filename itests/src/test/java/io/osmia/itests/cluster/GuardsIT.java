package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.TlsChannelCredentials;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Jcmd;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.wire.swarmkit.ConfigSpec;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.CreateConfigRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetConfigRequest;
import io.osmia.wire.swarmkit.ListClustersRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.WatchGrpc;
import io.osmia.wire.swarmkit.WatchMessage;
import io.osmia.wire.swarmkit.WatchRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Limits that protect a real node from its callers and their input. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class GuardsIT {

    private static final String HUGE = "{{$a := printf \"%999s\" \"\"}}{{range 1000}}{{$a}}{{end}}";

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Node node;

    @BeforeAll
    static void startNode() throws Exception {
        node = new Node(dir.resolve("node"), "--hostname", "guarded").environment("OSMIA_HEAP", "512m").start();
        Services.create(node, "web", 1, "sleep", "100000");
        node.awaitRunning(1, Node.SOON);
    }

    @AfterAll
    static void end() throws Exception {
        if (node != null) {
            node.close();
        }
    }

    private static Path certificate(String name, String role) throws Exception {
        Path folder = dir.resolve(name);
        assertThat(node.cli("cluster", "certificate", name, folder.toString(), "--role", role).err()).isEmpty();
        return folder;
    }

    private static Distribution.Result as(Path certificates, String... words) throws Exception {
        return node.cli(Stream.concat(
                Stream.of("--host", node.remoteAddress(), "--certificates", certificates.toString()), Stream.of(words))
                .toArray(String[]::new));
    }

    @Test
    void anExecEndsWithARevocationAndIsOnRecord() throws Exception {
        Path olaf = certificate("olaf", "operator");
        Path pid = dir.resolve("pid");
        FutureTask<Distribution.Result> exec = new FutureTask<>(() -> as(olaf, "task", "exec", "web.1", "sh",
                "-c", "echo $$ > " + pid + ".new; mv " + pid + ".new " + pid + "; exec sleep 100000"));
        Thread.startVirtualThread(exec);
        Awaitility.await().atMost(Node.SOON).until(() -> Files.exists(pid) || exec.isDone());
        assertThat(exec).isNotDone();
        ProcessHandle program = ProcessHandle.of(Long.parseLong(Files.readString(pid).strip())).orElseThrow();

        assertThat(node.cli("cluster", "certificate", "--revoke", "olaf").err()).isEmpty();

        assertThat(exec.get(2, TimeUnit.MINUTES).err()).contains("it was revoked");
        Awaitility.await().atMost(Node.SOON).until(() -> !program.isAlive());
        assertThat(node.cli("audit", "--name", "olaf").out())
                .containsPattern("olaf +tls +TaskExecs.Exec +web.1 +STARTED")
                .containsPattern("olaf +tls +TaskExecs.Exec +web.1 +PERMISSION_DENIED");
        assertThat(node.cli("cluster", "certificate").out()).containsPattern("olaf +operator .* revoked");
    }

    @Test
    void theFirstShellStartsTheConsole() throws Exception {
        String console = "io.osmia.console.internal.gogo.ShellService";
        assertThat(Jcmd.loaders(node.process(), console)).isZero();
        assertThat(node.cli("shell", "service ls | where name=web | get name").out()).isEqualTo("web\n");
        assertThat(Jcmd.loaders(node.process(), console)).isOne();
    }

    @Test
    void aViewerReadsEverythingButTheTokens() throws Exception {
        Path anna = certificate("anna", "viewer");
        assertThat(as(anna, "strategy", "ls").out()).contains("spread");
        assertThat(as(anna, "plugin", "ls", "--all").out()).containsPattern("guarded +spread");
        assertThat(as(anna, "plugin", "remove", "random", "--node", "guarded").code()).isEqualTo(1);
        assertThat(as(anna, "cluster", "join-token", "manager").err()).contains("viewers do not see");

        ManagedChannel channel = connect(anna);
        try {
            assertThat(ControlGrpc.newBlockingStub(channel).listClusters(ListClustersRequest.getDefaultInstance()))
                    .asString().contains("ca_cert").doesNotContain("SWMTKN");
            Iterator<WatchMessage> watch = watch(channel, "cluster");
            assertThat(node.cli("cluster", "join-token", "manager", "--rotate").out()).contains("SWMTKN");
            assertThat(watch.next()).asString().contains("ca_cert").doesNotContain("SWMTKN");
        } finally {
            channel.shutdownNow();
        }
    }

    @Test
    void aViewerMakesPlansAndNothingChanges() throws Exception {
        Path paula = certificate("paula", "viewer");
        Path stack = Files.writeString(dir.resolve("stack.yml"), """
                services:
                  api:
                    image: osmia/host
                    command: [sleep, "100"]
                    configs: [settings]
                configs:
                  settings:
                    file: stack.yml
                """);

        Distribution.Result scale = as(paula, "service", "scale", "web=3", "--plan");
        Distribution.Result failure = as(paula, "cluster", "what-if", "--any-one-down");
        Distribution.Result deploy = node.cli("stack", "deploy", "-c", stack.toString(), "--plan", "shop");

        assertThat(scale.out()).as(scale.err()).contains("~ replicated.replicas: 1 -> 3",
                "wave 1: create slot 3 (guarded)");
        assertThat(scale.code()).isEqualTo(6);
        assertThat(failure.out()).as(failure.err()).contains("if guarded fails", "web is short: 0 of 1 task would run");
        assertThat(failure.code()).isEqualTo(7);
        assertThat(deploy.out()).as(deploy.err()).contains("create config shop_settings",
                "tasks of shop_api: 1 created");
        assertThat(node.tasks()).map(task -> task.getServiceAnnotations().getName()).containsOnlyOnce("web")
                .doesNotContain("shop_api");
    }

    private static Iterator<WatchMessage> watch(ManagedChannel channel, String kind) {
        Iterator<WatchMessage> watch = WatchGrpc.newBlockingStub(channel)
                .withDeadlineAfter(2, TimeUnit.MINUTES)
                .watch(WatchRequest.newBuilder()
                        .addEntries(WatchRequest.WatchEntry.newBuilder().setKind(kind).setActionValue(7))
                        .build());
        watch.next();
        return watch;
    }

    @Test
    void aThousandAnswersThatAreNotReadDoNotSilenceTheManager() throws Exception {
        ConfigSpec.Builder spec = ConfigSpec.newBuilder().setData(ByteString.copyFrom(new byte[1_000_000]));
        spec.getAnnotationsBuilder().setName("large");
        GetConfigRequest get = GetConfigRequest.newBuilder()
                .setConfigId(node.control().createConfig(CreateConfigRequest.newBuilder().setSpec(spec).build())
                        .getConfig().getId())
                .build();
        ManagedChannel channel = connect(certificate("mallory", "viewer"));
        try {
            CountDownLatch refused = new CountDownLatch(500);
            for (int i = 0; i < 1_000; i++) {
                var call = channel.newCall(ControlGrpc.getGetConfigMethod(), CallOptions.DEFAULT);
                call.start(new ClientCall.Listener<>() {
                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        if (status.getCode() == Status.Code.RESOURCE_EXHAUSTED) {
                            refused.countDown();
                        }
                    }
                }, new Metadata());
                call.sendMessage(get);
                call.halfClose();
            }
            assertThat(refused.await(2, TimeUnit.MINUTES)).isTrue();
            assertThat(node.control().getConfig(get).getConfig().getSpec().getData().size()).isEqualTo(1_000_000);
            assertThat(node.logText()).doesNotContain("OutOf");
        } finally {
            channel.shutdownNow();
        }
    }

    private static CreateServiceRequest.Builder service(String name, int replicas) {
        CreateServiceRequest.Builder request = CreateServiceRequest.newBuilder();
        ServiceSpec.Builder spec = request.getSpecBuilder();
        spec.getAnnotationsBuilder().setName(name);
        spec.getReplicatedBuilder().setReplicas(replicas);
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.NONE);
        spec.getTaskBuilder().getContainerBuilder().setImage("osmia/host").addCommand("true");
        return request;
    }

    private static CreateServiceRequest templates(int replicas, int variables, String template) {
        CreateServiceRequest.Builder request = service("templates", replicas);
        for (int i = 0; i < variables; i++) {
            request.getSpecBuilder().getTaskBuilder().getContainerBuilder().addEnv("V" + i + "=" + template);
        }
        return request.build();
    }

    private static void awaitErrors(String serviceId, int tasks, String text) {
        Awaitility.await(text).atMost(Node.SOON).until(() -> node.tasks().stream()
                .filter(task -> task.getServiceId().equals(serviceId) && task.getStatus().getErr().contains(text))
                .count() >= tasks);
    }

    @Test
    void templatesEndNeitherTheLeaderNorTheAgent() {
        assertThatThrownBy(() -> node.control().createService(templates(1, 900, HUGE)))
                .hasMessageContaining("add more than 16384 characters");

        // The leader tries the template with another host name, so only the agent sees the oversized result.
        String late = "{{if eq .Node.Hostname \"guarded\"}}" + HUGE + "{{end}}";
        String id = node.control().createService(templates(60, 100, late)).getService().getId();
        awaitErrors(id, 60, "add more than 16384 characters");
        node.control().removeService(RemoveServiceRequest.newBuilder().setServiceId(id).build());
    }

    @Test
    void aRegularExpressionDoesNotStopTheScheduler() {
        CreateServiceRequest.Builder request = service("pattern", 1);
        request.getSpecBuilder().getTaskBuilder().getPlacementBuilder()
                .addConstraints("constraint:node==/" + "(|)".repeat(60) + "\\A\\z/");
        awaitErrors(
                node.control().createService(request.build()).getService().getId(), 1,
                "scheduling constraints not satisfied on 1 node)");
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void theCallsOfAClientEndWithARotationOfTheRoot() throws Exception {
        ManagedChannel channel = connect(certificate("berta", "viewer"));
        try {
            Iterator<WatchMessage> watch = watch(channel, "secret");
            assertThat(node.cli("cluster", "update", "--rotate-ca").code()).isZero();
            assertThatThrownBy(watch::next).hasMessageContaining("became invalid when the root CA was rotated");
        } finally {
            channel.shutdownNow();
        }
    }

    private static ManagedChannel connect(Path certificates) throws Exception {
        return Grpc.newChannelBuilder(node.remoteAddress(), TlsChannelCredentials.newBuilder()
                .trustManager(certificates.resolve("swarm-root-ca.crt").toFile())
                .keyManager(
                        certificates.resolve("swarm-node.crt").toFile(),
                        certificates.resolve("swarm-node.key").toFile())
                .build())
                .overrideAuthority("swarm-manager")
                .build();
    }
}
