package io.osmia.agent.internal.sockets;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.TextFormat;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.task.TaskMapping;
import io.osmia.api.executor.EngineSocket;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.Privileges.SeLinux;
import io.osmia.wire.swarmkit.Task;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** SELinux lets no confined container connect to a socket of the machine. */
class NodeSocketsTest {

    private static final String MOUNT = "mounts { type: BIND source: '/var/run/docker.sock' target: '/s' }";
    private static final Executor ENGINE = executor(Executor.class, EngineSocket.class);

    private static Executor executor(Class<?>... interfaces) {
        return (Executor) Proxy.newProxyInstance(Executor.class.getClassLoader(), interfaces,
                (_, method, _) -> switch (method.getName()) {
                    case "describe" -> new ExecutorDescription("podman", "1", true, "", Set.of("*"), Set.of(),
                            Set.of("image", "mounts", "privileges"), Set.of(1), Map.of(), "", List.of());
                    case "engineSocket" -> Optional.of(Path.of("engine.sock"));
                    default -> throw new UnsupportedOperationException(method.getName());
                });
    }

    private static SeLinux label(Executor executor, String container) throws Exception {
        Task task = TextFormat.parse("""
                id: 'a1'
                service_annotations { labels { key: 'osmia.docker-socket' value: 'viewer' } }
                spec { container { image: 'traefik' %s } }
                """.formatted(container), Task.class);
        ExecutorRegistry executors = new ExecutorRegistry();
        executors.add(executor);
        try (NodeSockets sockets =
                new NodeSockets(Path.of("state"), (_, _, _) -> () -> {}, new TaskHost(executors), List::of)) {
            return sockets.with(task, TaskMapping.task(task, TaskMapping.container(task), "n1")).workload().privileges()
                    .seLinux();
        }
    }

    @Test
    void aContainerWithASocketRunsUnconfined() throws Exception {
        assertThat(label(ENGINE, MOUNT).disable()).isTrue();
    }

    @Test
    void theOptionsOfTheServiceTakePrecedence() throws Exception {
        assertThat(label(ENGINE, MOUNT + " privileges { selinux_context { type: 'container_t' } }"))
                .isEqualTo(new SeLinux(false, "", "", "container_t", ""));
    }

    @Test
    void aTaskWithoutTheMountOrWithoutAnEngineKeepsItsLabel() throws Exception {
        assertThat(label(ENGINE, "")).isEqualTo(SeLinux.DEFAULT);
        assertThat(label(executor(Executor.class), MOUNT)).isEqualTo(SeLinux.DEFAULT);
    }
}
