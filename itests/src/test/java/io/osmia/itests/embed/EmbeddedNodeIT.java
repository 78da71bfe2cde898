package io.osmia.itests.embed;

import static io.osmia.itests.harness.Node.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.api.scheduling.Candidate;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.api.scheduling.TaskGroup;
import io.osmia.embed.EmbeddedNode;
import io.osmia.embed.NodeBuilder;
import io.osmia.embed.NodeException;
import io.osmia.embed.NodeState;
import io.osmia.embed.NodeState.Phase;
import io.osmia.embed.Osmia;
import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.JvmLog;
import io.osmia.itests.harness.OnDisk;
import io.osmia.junit.OsmiaCluster;
import io.osmia.tck.FakeExecutor;
import io.osmia.tck.FakeMachine;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedNodeIT {

    static {
        JvmLog.quiet();
    }

    @TempDir(factory = OnDisk.class)
    Path dir;

    private NodeBuilder node(String name) {
        return Osmia.node().stateDir(dir.resolve(name));
    }

    private static void refuses(NodeBuilder node, String... parts) {
        assertThatThrownBy(node::start).isInstanceOf(NodeException.class).hasMessageContainingAll(parts);
    }

    /** Records the services that it places. */
    private record Recording(String name, Set<String> services) implements SchedulingStrategy {
        @Override
        public Comparator<Candidate> order(TaskGroup group) {
            services.add(group.serviceName());
            return Comparator.comparing(Candidate::activeTasks);
        }
    }

    @Test
    void objectsJarsAndSettingsTakeEffectAndTheListenerHearsEveryPhase() throws Exception {
        Recording strategy = new Recording("own", ConcurrentHashMap.newKeySet());
        List<NodeState> states = new CopyOnWriteArrayList<>();
        CountDownLatch attempts = new CountDownLatch(2);
        try (EmbeddedNode node = node("a").executor(new FakeExecutor(new FakeMachine(), "1")).strategy(strategy)
                .plugin(Distribution.HOME.resolve("plugins/osmia-executor-podman.jar"))
                .setting("io.osmia.executor.podman", "socket", dir.resolve("absent.sock").toString())
                .setting("io.osmia.node", "hostname", "größe=1")
                .listener(state -> {
                    throw new IllegalStateException("a listener that this test makes fail");
                })
                .listener(states::add).start()) {
            node.whileLeading(client -> {
                attempts.countDown();
                throw new IllegalStateException("a task that this test makes fail");
            });
            ServiceSpec.Builder spec = OsmiaCluster.service("web", 2);
            spec.getAnnotationsBuilder().putLabels("osmia.strategy", "own");
            spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.role==manager");

            node.client().services().create(spec.build()).awaitConverged(SOON, Duration.ZERO);

            assertThat(strategy.services()).contains("web");
            assertThat(node.client().nodes().get(node.state().id()).getDescription().getHostname())
                    .isEqualTo("größe=1");
            assertThat(node.address()).startsWith("127.0.0.1:");
            assertThat(CommandInJvm.run("", node.stateDir().resolve("osmia.sock"), "plugin", "ls").out())
                    .contains("podman", "spread").doesNotContain("docker");
            assertThat(attempts.await(SOON.toSeconds(), TimeUnit.SECONDS)).as("a failed task starts again").isTrue();
        }
        assertThat(states.stream().map(NodeState::phase).distinct()).containsExactly(Phase.values());
        assertThat(states).anyMatch(NodeState::isLeader).allMatch(state -> state.failure().isEmpty());
    }

    @Test
    void aTakenPortIsNamedAndTheNodeStartsOnceItIsFree() throws Exception {
        List<NodeState> states = new CopyOnWriteArrayList<>();
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + taken.getLocalPort();
            refuses(node("a").listen(address).listener(states::add), address, "--listen-remote-api");
            assertThat(states.getLast().phase()).isEqualTo(Phase.ENDED);
            assertThat(states.getLast().failure()).contains(address);
        }
        node("a").start().close();
    }

    @Test
    void aRunningNodeKeepsItsLockAndItsClusterAgainstOthers() throws Exception {
        try (EmbeddedNode first = node("a").start()) {
            Files.createSymbolicLink(dir.resolve("link"), first.stateDir());
            refuses(node("link"), "is in use by another node (pid " + ProcessHandle.current().pid() + ")");
            assertThat(Distribution.osmia("node", "--state-dir", first.stateDir().toString(),
                    "--listen-remote-api", "127.0.0.1:0").err()).contains("is in use by another node");

            String token = first.client().clusters().list().getFirst().getRootCa().getJoinTokens().getWorker();
            refuses(node("b").join(first.address(), token.substring(0, token.length() - 25) + "a".repeat(25)),
                    "valid join token");
            try (EmbeddedNode worker = node("b").join(first.address(), token).start()) {
                assertThat(worker.state().role()).isEqualTo(NodeState.Role.WORKER);
            }
        }
        Files.writeString(dir.resolve("a/certificates/swarm-node.key"), "damaged");
        refuses(node("a"), "swarm-node.key");
    }

    @Test
    void wrongValuesAreRefusedBeforeAnythingIsWritten() {
        refuses(Osmia.node(), "needs a state directory");
        refuses(node("a").listen("4242"), "--listen-remote-api takes HOST:PORT, not '4242'");
        refuses(node("a").join("127.0.0.1:1", "secret"), "invalid join token");
        refuses(node("a").flag("--autolock", "yes"), "--autolock must be true or false, not 'yes'");
        refuses(node("a").flag("--log-level", "debug"), "the program's logging");
        refuses(node("a").plugin(dir.resolve("absent.jar")), "absent.jar is not a jar file");
        assertThatThrownBy(() -> node("a").flag("--hostnam", "x")).hasMessageContaining("--hostname");
        assertThatThrownBy(() -> node("a").setting("../x", "k", "v"))
                .hasMessageContaining("not the name of a component");
        assertThat(dir).isEmptyDirectory();
    }

    @Test
    void aNodeThatIsClosedDuringItsStartCanStartAgain() {
        for (NodeState.Role role : List.of(NodeState.Role.NONE, NodeState.Role.WORKER)) {
            EmbeddedNode node = node("a").launch();
            node.await(state -> state.role().compareTo(role) >= 0, SOON);
            node.close();
            assertThat(node.state().phase()).isEqualTo(Phase.ENDED);
            assertThat(node.state().failure()).isEmpty();
        }
        node("a").start().close();
    }
}
