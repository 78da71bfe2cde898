package io.osmia.executor.podman.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.api.executor.Dns;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.api.executor.TaskNetwork;
import io.osmia.api.executor.TaskOutput.OutputRequest;
import io.osmia.engines.NetworkNamespace;
import io.osmia.engines.PrivatePodman;
import io.osmia.engines.Wanted;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A task with a network, with a real Podman. */
@Timeout(120)
@Tag("engine")
class PodmanNetworkIT {

    @Test
    void theContainerIsInTheNamespaceAndSeesItsNameservers(@TempDir Path folder) throws Exception {
        Wanted.root();
        Wanted.command("ip", "iproute2");
        Path resolvConf = Files.writeString(folder.resolve("r"), "nameserver 10.77.0.1\noptions ndots:0\n");
        // The namespace is created first: an engine in its own mount namespace does not see later mounts.
        try (NetworkNamespace namespace = NetworkNamespace.make("10.77.0.2/24");
                PrivatePodman podman = PrivatePodman.start()) {
            PodmanExecutor executor = new PodmanExecutor(podman.socket(), "bridge", "1.0.0");
            Awaitility.await().atMost(Duration.ofSeconds(60)).until(() -> executor.describe().available());
            assertThat(executor.describe().honours()).contains("networks");
            ExecutorTask task = Tasks.of(Tasks.shell("""
                    ip -o -4 addr | awk '{print $2, $4}'; cat /etc/resolv.conf
                    (: >/etc/resolv.conf) 2>/dev/null || echo read-only
                    hostname; grep -e localhost -e 10.1.2.3 /etc/hosts; cat /proc/sys/net/core/somaxconn""")
                    .hostname("inside").hosts(List.of("10.1.2.3 a")).sysctls(Map.of("net.core.somaxconn", "77"))
                    .dns(new Dns(List.of("1.1.1.1"), List.of(), List.of())))
                    .with(new TaskNetwork(namespace.path().toString(), resolvConf.toString()));
            TaskHandle handle = executor.handle(task, "5f");
            TaskController controller = executor.controller(task, handle);
            controller.prepare();
            controller.start();
            assertThat(controller.await().code()).hasValue(0);
            List<String> lines = new ArrayList<>();
            executor.read(handle, OutputRequest.ALL, line -> lines.add(
                    new String(line.data(), StandardCharsets.UTF_8)));
            assertThat(lines).containsExactly(
                    "lo 127.0.0.1/8", "eth0 10.77.0.2/24", "nameserver 10.77.0.1", "options ndots:0", "read-only",
                    "inside", "127.0.0.1\tlocalhost", "::1\tlocalhost ip6-localhost ip6-loopback", "10.1.2.3\ta",
                    "77");
            controller.remove();
            executor.detach();
        }
    }
}
