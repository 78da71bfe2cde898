package io.osmia.agent.internal.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.agent.TaskNetworks;
import io.osmia.agent.internal.task.TaskMapping;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.OwnNamespace;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.model.PredefinedNetworks;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.NetworkAttachment;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import io.osmia.wire.swarmkit.TaskStatus;
import java.lang.reflect.Proxy;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class NodeNetworksTest {

    private static final Task ALONE = Task.newBuilder().setId("alone").build();
    private static final Task CONNECTED =
            Task.newBuilder().setId("t").addNetworks(NetworkAttachment.getDefaultInstance()).build();

    private final List<String> calls = new ArrayList<>();
    private List<PortConfig> opened = List.of();
    private final NodeNetworks networks = new NodeNetworks();
    private final TaskNetworks recording = new TaskNetworks() {
        @Override
        public String objection() {
            return "";
        }

        @Override
        public Map<String, String> labels() {
            return Map.of();
        }

        @Override
        public TaskNetwork of(String taskId) {
            return new TaskNetwork("/n/" + taskId, "/r/" + taskId);
        }

        @Override
        public void writeResolvConf(Task task) {
            calls.add("write " + task.getId());
        }

        @Override
        public void awaitNetworks(Task task) {
            calls.add("await " + task.getId());
        }

        @Override
        public void connect(Task task, OptionalLong holder, List<PortConfig> hostPorts) {
            calls.add("connect " + task.getId() + (holder.isPresent() ? " to " + holder.getAsLong() : ""));
            opened = hostPorts;
        }

        @Override
        public List<PortConfig> hostPorts(String taskId) {
            return opened;
        }

        @Override
        public Duration awaitWithdrawal(String taskId) {
            calls.add("withdraw " + taskId);
            return Duration.ZERO;
        }

        @Override
        public SocketChannel socket(Path namespace) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void leave() {
            calls.add("leave");
        }

        @Override
        public void disconnect(String taskId) {
            calls.add("disconnect " + taskId);
        }
    };

    private TaskController controller(Class<?>... types) {
        return (TaskController) Proxy.newProxyInstance(NodeNetworksTest.class.getClassLoader(), types,
                (proxy, method, arguments) -> {
                    if (method.getName().equals("prepare")) {
                        calls.add("workload");
                    }
                    return 42L;
                });
    }

    private void live(Task task, TaskController controller) throws Exception {
        networks.prepare(task, controller);
        networks.start(task, controller, List.of());
        networks.end(task);
    }

    @Test
    void aTaskIsConnectedBeforeItIsPrepared() throws Exception {
        networks.come(recording);
        networks.prepare(CONNECTED, controller(TaskController.class));
        assertThat(calls).containsExactly("write t", "await t", "connect t", "workload");
        networks.end(CONNECTED);
        assertThat(calls).last().isEqualTo("disconnect t");
    }

    @Test
    void anEngineCreatesItsContainerAtOnceAndIsConnectedBeforeTheStart() throws Exception {
        networks.come(recording);
        live(CONNECTED, controller(TaskController.class, OwnNamespace.class));
        assertThat(calls).containsExactly("write t", "workload", "await t", "connect t to 42", "disconnect t");
    }

    @Test
    void itsProgramsFindTheirOwnHost() throws Exception {
        networks.come(recording);
        Task task = CONNECTED.toBuilder().setNetworks(0, NetworkAttachment.newBuilder().addAddresses("10.0.0.5/24"))
                .build();
        ExecutorTask mapped = networks.with(task, TaskMapping.task(task, ContainerSpec.getDefaultInstance(), "me"));
        assertThat(mapped.network()).isEqualTo(new TaskNetwork("/n/t", "/r/t"));
        assertThat(mapped.workload().hostname()).isEqualTo("t");
        assertThat(mapped.workload().hosts()).containsExactly("10.0.0.5 t");
    }

    @Test
    void aTaskWithoutNetworksNeedsNone() throws Exception {
        live(ALONE, controller(TaskController.class));
        assertThat(calls).containsExactly("workload");
        assertThat(networks.objection()).isNotEmpty();
    }

    @Test
    void aTaskWaitsForNetworksThatHaveNotStarted() {
        assertThatThrownBy(() -> networks.prepare(CONNECTED, controller(TaskController.class)))
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isTrue());
        networks.come(recording);
        networks.go(recording);
        assertThat(networks.objection()).isNotEmpty();
    }

    @Test
    void aTaskIsRefusedWhenTheManagersCannotTellOfItsNetworks() throws Exception {
        networks.come(recording);
        assertThat(networks.told(false)).isTrue();
        assertThat(networks.told(false)).as("is news again").isFalse();
        assertThat(networks.objection()).contains("SwarmKit");
        assertThatThrownBy(() -> networks.prepare(CONNECTED, controller(TaskController.class)))
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isFalse())
                .hasMessageContaining("publish ports in mode host");
        live(ALONE, controller(TaskController.class));
        assertThat(networks.told(true)).isTrue();
        calls.clear();
        networks.prepare(CONNECTED, controller(TaskController.class));
        assertThat(calls).containsExactly("write t", "await t", "connect t", "workload");
    }

    @Test
    void theNodeAndNotTheExecutorPublishesThePortsOfATaskWithANetwork() throws Exception {
        networks.come(recording);
        PortConfig port = PortConfig.newBuilder().setPublishMode(PortConfig.PublishMode.HOST).setTargetPort(80).build();
        Task task = CONNECTED.toBuilder().setEndpoint(Endpoint.newBuilder().addPorts(port)).build();
        ContainerSpec spec = ContainerSpec.newBuilder()
                .setDnsConfig(ContainerSpec.DNSConfig.newBuilder().addNameservers("10.9.9.9"))
                .build();
        ExecutorTask mapped = networks.with(task, TaskMapping.task(task, spec, "me"));
        assertThat(mapped.ports()).isEmpty();
        assertThat(mapped.workload().dns().nameservers()).isEmpty();
        networks.start(task, controller(TaskController.class), List.of(port));
        assertThat(networks.withPorts("t", TaskStatus.getDefaultInstance()).getPortStatus().getPortsList())
                .containsExactly(port);
    }

    @Test
    void aPredefinedNetworkIsTheWorkOfTheExecutor() throws Exception {
        Task task = ALONE.toBuilder()
                .addNetworks(NetworkAttachment.newBuilder().setNetwork(PredefinedNetworks.get("host").orElseThrow()))
                .build();
        live(task, controller(TaskController.class));
        assertThat(networks.with(task, TaskMapping.task(task, ContainerSpec.getDefaultInstance(), "me")).network())
                .isEqualTo(new TaskNetwork("", "", "host"));
    }

    @Test
    void aTaskThatTheLeaderStopsWaitsForItsWithdrawal() throws Exception {
        networks.come(recording);
        networks.drain(CONNECTED.toBuilder().setDesiredState(TaskState.SHUTDOWN).build());
        assertThat(calls).containsExactly("withdraw t");
    }
}
