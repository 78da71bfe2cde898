package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution.Result;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.stack.Stack;
import io.osmia.stack.StackChanges;
import io.osmia.stack.model.DeployOptions;
import io.osmia.stack.model.StackInput;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** A stack as one unit, through a follower. */
@ExtendWith({NodeLogs.class, SharedCluster.class})
class StackRollbackIT {

    private static final String FILE = """
            x-process: &process
              image: osmia/host
              stop_signal: SIGKILL
              environment: {VERSION: %s}
            services:
              migrate:
                <<: *process
                command: "%s"
                deploy: {mode: replicated-job, restart_policy: {condition: none}}
              web:
                <<: *process
                command: sleep 100000
                depends_on: {migrate: {condition: service_completed_successfully}}
                deploy: {update_config: {monitor: 1s}, rollback_config: {monitor: 1s}}
              report:
                <<: *process
                command: "true"
                deploy: {mode: replicated-job, labels: {osmia.schedule: "@yearly"}}
              only-%1$s: {<<: *process, command: sleep 100000, deploy: {replicas: 0, update_config: {monitor: 1s}}}
            """;

    @TempDir(factory = OnDisk.class)
    static Path dir;

    private static Cluster cluster;
    private static Node first;
    private static Node second;

    @BeforeAll
    static void start() throws IOException {
        cluster = Cluster.inJvm(dir);
        first = cluster.found("first");
        second = cluster.joinManager("second");
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @AfterEach
    void removeTheStack() {
        osmia(0, "stack rm --wait s");
    }

    private static Result osmia(int code, String line) {
        Result result = second.cli(("--linearizable " + line).split(" "));
        assertThat(result.code()).as("%s: %s", line, result.err()).isEqualTo(code);
        return result;
    }

    private static Result deploy(int code, String flag, String file) throws IOException {
        return osmia(code,
                "stack deploy --prune -c " + Files.writeString(dir.resolve("stack.yml"), file) + " " + flag + " s");
    }

    private static Map<String, ServiceSpec> specs() {
        return OsmiaClient.over(first.channel()).linearizable().services().list().stream()
                .collect(Collectors.toMap(service -> service.getSpec().getAnnotations().getName(),
                        service -> service.getSpec()));
    }

    private static List<String> running(String service) {
        return OsmiaClient.over(first.channel()).linearizable().services().handle(service).tasks().stream()
                .filter(task -> task.getStatus().getState() == TaskState.RUNNING)
                .map(Task::getId).toList();
    }

    @Test
    void failedMigrationsLeadBackToTheVersionThatRuns() throws IOException {
        deploy(0, "--wait", FILE.formatted("v1", "true"));
        Map<String, ServiceSpec> specs = specs();
        List<String> web = running("s_web");
        assertThat(osmia(1, "stack rollback s").err()).contains("no earlier working revision");
        assertThat(osmia(1, "stack rollback s --to 0").err()).contains("had no services");

        deploy(0, "--detach=true --no-atomic", FILE.formatted("v2", "false"));
        deploy(0, "--detach=true --no-atomic", FILE.formatted("v3", "false"));

        assertThat(osmia(0, "stack history s").out())
                .containsPattern("2 \\(failed\\).*-only-v1, migrate, \\+only-v2, report, web");
        assertThat(osmia(0, "stack rollback s --wait").out()).contains("revision 1")
                .containsSubsequence("s_web updated", "s_migrate updated");
        assertThat(specs()).isEqualTo(specs);

        assertThat(deploy(5, "--atomic", FILE.formatted("v4", "false")).err()).contains("s_migrate", "was rolled back");
        assertThat(specs()).isEqualTo(specs);
        assertThat(running("s_web")).hasSize(1).isEqualTo(web);
        assertThat(osmia(1, "stack rollback s --to 99").err()).contains("has no revision 99");
    }

    @Test
    void aFormerMigrationThatRefusesTheSchemaDoesNotChangeTheExitCode() throws IOException {
        Path schema = dir.resolve("newer-schema");
        deploy(0, "--atomic", FILE.formatted("v1", "test ! -e " + schema));
        Files.createFile(schema);

        assertThat(deploy(5, "--atomic", FILE.formatted("v2", "false")).err())
                .contains("was rolled back; job s_migrate has not completed with its previous spec");
    }

    @Test
    @LongTest
    void aCommandThatIsRepeatedAfterItsTimeoutLeavesTheMigrationRunning() throws IOException {
        deploy(0, "--atomic", FILE.formatted("v1", "true"));
        String slow = FILE.formatted("v2", "sleep 100000");
        assertThat(deploy(5, "--atomic --timeout 8s", slow).err())
                .contains("s_migrate is rolled back when it has finished");
        List<String> migration = running("s_migrate");

        deploy(5, "--atomic --timeout 8s", slow);
        assertThat(running("s_migrate")).hasSize(1).isEqualTo(migration);
    }

    @Test
    void aRollbackAfterScalingSaysThatTheImageStays() throws IOException {
        deploy(0, "--detach=true", FILE.formatted("v1", "true"));
        osmia(0, "service scale s_only-v1=1");

        assertThat(osmia(0, "service rollback s_only-v1").err()).contains("only: replicas 1 to 0", "--to REVISION");
    }

    @Test
    @LongTest
    void canariesArePromotedTogether() throws IOException {
        String file = """
                x-process: &process
                  image: osmia/host
                  command: sleep %d
                  deploy: {replicas: 2, labels: {osmia.update.canary: "1"}, update_config: {monitor: 1s}}
                services: {a: *process, b: *process}
                """;
        deploy(0, "--wait", file.formatted(100001));
        assertThat(osmia(1, "stack promote s").err()).contains("waits for a promotion");
        deploy(0, "--atomic", file.formatted(100002));

        assertThat(osmia(0, "stack promote s --wait").lines()).containsExactly("service s_a promoted",
                "service s_b promoted");
    }

    @Test
    void aDeploymentOutlastsLostAnswersAndAChangeOfTheLeader() throws IOException {
        OsmiaClient client = OsmiaClient.over(ClientInterceptors.intercept(second.channel(), new LosingAnswers()));
        for (String version : List.of("v1", "v2")) {
            Path file = Files.writeString(dir.resolve("stack.yml"), FILE.formatted(version, "true"));
            changes(client, file).apply(client, change -> {
                if (change.name().equals("s_migrate")) {
                    cluster.leadBy(version.equals("v1") ? second : first);
                }
            });
        }

        assertThat(specs()).containsOnlyKeys("s_migrate", "s_web", "s_report", "s_only-v2");
        assertThat(osmia(0, "stack history s").out()).contains("2 (current)");
    }

    @Test
    void aRefusalAmongManyNewServicesLeavesOnlyTheReportedOnes() throws IOException {
        OsmiaClient client = OsmiaClient.over(second.channel());
        List<String> names = IntStream.range(10, 35).mapToObj(i -> "w" + i).toList();
        Path file = Files.writeString(dir.resolve("stack.yml"),
                names.stream().map(name -> "  " + name + ": {image: app, deploy: {replicas: 0}}\n")
                        .collect(Collectors.joining("", "services:\n", "")));
        StackChanges changes = changes(client, file);
        osmia(0, "service create --name s_w22 --replicas 0 --label com.docker.stack.namespace=s osmia/host true");
        List<String> reported = new ArrayList<>();

        assertThatThrownBy(() -> changes.apply(client, change -> reported.add(change.name())))
                .hasMessageContaining("s_w22 already exists");

        List<String> stored = names.stream().limit(20).map(name -> "s_" + name).toList();
        assertThat(specs()).containsOnlyKeys(stored);
        assertThat(reported).filteredOn(name -> name.startsWith("s_w")).hasSize(19).isSorted().isSubsetOf(stored)
                .doesNotContain("s_w22");
    }

    private static StackChanges changes(OsmiaClient client, Path file) {
        return Stack
                .read("s", new StackInput(List.of(file), List.of(), Map.of(), InputStream.nullInputStream()), _ -> {})
                .changes(client, new DeployOptions(true, DeployOptions.Resolve.NEVER, _ -> Optional.empty()), _ -> {});
    }

    /** The manager commits each write, and the client sees a lost connection. */
    private static final class LosingAnswers implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            boolean writes = method.getFullMethodName().matches(".*/(Create|Update|Remove).*");
            return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
                @Override
                public void start(Listener<A> listener, Metadata headers) {
                    super.start(new SimpleForwardingClientCallListener<>(listener) {
                        @Override
                        public void onClose(Status status, Metadata trailers) {
                            super.onClose(writes && status.isOk() ? Status.UNAVAILABLE : status, trailers);
                        }
                    }, headers);
                }
            };
        }
    }
}
