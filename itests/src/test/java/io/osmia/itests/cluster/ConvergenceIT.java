package io.osmia.itests.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.wire.osmia.ConvergenceGrpc;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.osmia.ServiceConvergence.State;
import io.osmia.wire.osmia.WatchConvergenceRequest;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GlobalService;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The stream of convergence on real managers, and the Java client without the command line. */
@ExtendWith(NodeLogs.class)
class ConvergenceIT {

    /** The client needs no bundle of a node beyond these. */
    private static final List<String> CLIENT_JARS =
            List.of("client", "wire", "model", "settings", "text", "transport", "lib-grpc", "lib-slf4j");

    @TempDir(factory = OnDisk.class)
    Path dir;

    @Test
    void aStreamOutlastsAChangeOfLeaderAndAViewerWaitsWithTheClientAlone() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node first = cluster.found("node-1");
            Node second = cluster.joinManager("node-2");
            cluster.awaitAllReady();
            ServiceSpec.Builder spec = Services.spec("agent", 1, "sleep", "600");
            spec.setGlobal(GlobalService.getDefaultInstance())
                    .getTaskBuilder().getPlacementBuilder().addConstraints("node.labels.disk==ssd");
            String id = first.control().createService(CreateServiceRequest.newBuilder().setSpec(spec).build())
                    .getService().getId();

            // Uses the gRPC stub, because the Java client would hide a missing stream by polling.
            Iterator<ServiceConvergence> stream = ConvergenceGrpc.newBlockingStub(first.channel())
                    .withDeadlineAfter(Cluster.BOUND)
                    .watchConvergence(WatchConvergenceRequest.newBuilder().setServiceId(id).build());
            assertThat(stream.next().getState()).isEqualTo(State.WAITING);

            succeeds(first, "cluster", "leader", "node-2");
            assertThat(cluster.leader()).isSameAs(second);
            succeeds(second, "node", "update", "node-2", "--label", "disk=ssd");
            ServiceConvergence state = stream.next();
            while (state.getState() != State.CONVERGED) {
                state = stream.next();
            }
            assertThat(state.getDone()).isEqualTo(1);

            Path viewer = dir.resolve("viewer");
            succeeds(second, "cluster", "certificate", "program", viewer.toString(), "--role", "viewer");
            Distribution.Result program = runProgram(cluster.apiAddress(first), viewer);
            assertThat(program.lines()).as(program.err()).containsExactly("agent", "CONVERGED 1/1");

            assertThat(
                    succeeds(first, "service", "update", "agent", "--force", "--update-monitor", "1s", "--wait").err())
                    .endsWith("1 of 1 tasks run\n");
        }
    }

    private static Distribution.Result succeeds(Node node, String... words) throws Exception {
        Distribution.Result result = node.cli(words);
        assertThat(result.code()).as(result.err()).isZero();
        return result;
    }

    private static Distribution.Result runProgram(String address, Path certificates) throws Exception {
        String classPath = CLIENT_JARS.stream()
                .map(name -> Distribution.HOME.resolve("system/osmia-" + name + ".jar").toString())
                .collect(Collectors.joining(":"));
        return Distribution.run(Map.of(), List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp", classPath,
                Path.of(ConvergenceIT.class.getResource("/client/WaitForService.java").toURI()).toString(),
                address, certificates.toString(), "agent"), Node.SOON);
    }
}
