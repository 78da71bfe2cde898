package io.osmia.itests.volumes;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Release;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Hosts;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A case of {@link NextCommandIT}: two nodes with a service that has failed over, split replicas, a network in clear text, an open port
 * behind ufw, and an update under way.
 */
final class FormerDefaults {

    /** A task is healthy when the folder has a file with the name of its version. */
    private static final String GATED = """
            services:
              web:
                image: busybox
                command: sh -c 'echo $VERSION >/tmp/index.html; exec httpd -f -h /tmp'
                stop_signal: KILL
                ports: ["8080:80"]
                volumes: ["%s:/gate:ro"]
                healthcheck: {test: "test -e /gate/$VERSION", interval: 1s, retries: 1000}
                deploy:
                  replicas: 2
                  update_config: {order: start-first, monitor: 1s}
            """;
    private static final String DEPLOY_GATED = "osmia stack deploy -c stack.yml --resolve-image never front";

    /** The rules of the manual, which admit no port 8080. */
    private static final String UFW = """
            ufw allow from 10.0.5.0/24 to any port 4242,4243 proto tcp
            ufw allow from 10.0.5.0/24 to any port 4789,51820 proto udp
            ufw --force enable
            """;

    /** Counts the packets of tasks that arrive without encryption. */
    private static final String COUNT_CLEAR_TEXT = """
            nft add table inet wire
            nft add counter inet wire clear
            nft add chain inet wire in '{ type filter hook prerouting priority -300; }'
            nft add rule inet wire in iifname eth0 udp dport 4789 counter name clear
            """;

    private final VolumeHosts hosts;
    private final Path dir;
    private final Projects projects;
    private final Operator osmia;

    FormerDefaults(VolumeHosts hosts, Path dir, Release release) throws Exception {
        this.hosts = hosts;
        this.dir = dir;
        this.projects = new Projects(hosts, dir, release);
        for (int host : List.of(1, 2)) {
            hosts.cluster().hosts().installUfw(host);
            hosts.cluster().hosts().sh(host, UFW + COUNT_CLEAR_TEXT);
        }
        hosts.cluster().of(release.launcher());
        this.osmia = new Operator(hosts.start().manager());
        projects.write("gate/first", "");
        projects.write("front/stack.yml", GATED.formatted(dir.resolve("gate")).replace("busybox", PrivateDocker.IMAGE));
        // No node becomes DOWN during a slow restart.
        projects.run("front", "osmia cluster update --heartbeat-period 40s", 0);
    }

    void upgradeAndCheck() throws Throwable {
        failOverAndSplit();
        beginUpdate();
        Map<String, Set<String>> tasks = projects.tasks();
        Process visitor = visit();

        projects.useThisRelease();
        for (int host : List.of(2, 1)) {
            hosts.cluster().upgrade(host);
            awaitClearText();
            assertThat(projects.tasks()).isEqualTo(tasks);
        }
        osmia.awaits("problem ls", "volume-split");
        osmia.awaits("cluster inspect --format json", "osmia.firewall.bypass");
        awaitClearText();
        assertThat(projects.tasks()).isEqualTo(tasks);

        projects.write("gate/second", "");
        osmia.awaits("service inspect front_web", "update completed");
        assertThat(visit(1, 8080)).isEqualTo("second");
        projects.run("front", "VERSION=second " + DEPLOY_GATED, 0);
        eachSlotKeepsItsCopy();
        projects.write("leave", "");
        assertThat(visitor.inputReader().lines()).as("the answers to the visitor").containsOnly("first", "second");

        changedCommands();
    }

    /** Each copy of a volume has a file with the id of the task that has created it. */
    private void failOverAndSplit() throws Exception {
        String create = "osmia service create --no-resolve-image --stop-signal KILL --name %s --volume %1$s:/data %s "
                + PrivateDocker.IMAGE + " sh -c 'test -e /data/id || hostname >/data/id; exec sleep 9999'";
        projects.run("front", "osmia node pause n2; " + create.formatted("db", ""), 0, "db");
        Task first = hosts.task("db");
        projects.run("front", "osmia node activate n2; osmia node drain n1", 0, "db");
        assertThat(hosts.cluster().hostOf(hosts.task("db", first))).isEqualTo(2);
        projects.run("front", "osmia node activate n1; " + create.formatted("uploads", "--replicas 2"), 0, "uploads");
        hosts.cluster().awaitRunning("uploads", 2);
        assertThat(hosts.cluster().running("uploads")).map(hosts.cluster()::hostOf).containsOnly(1, 2);
    }

    private void beginUpdate() throws Exception {
        projects.run("front", "VERSION=first " + DEPLOY_GATED + " --wait", 0, "front_web");
        projects.run("front", "VERSION=second " + DEPLOY_GATED, 0, "front_web");
        osmia.awaits("service ps front_web", "STARTING");
        HostCluster.await("both nodes serve the port", () -> (visit(1, 8080) + visit(2, 8080)).equals("firstfirst"));
        awaitClearText();
    }

    /** Asks both nodes from outside until the file "leave" exists, and then prints the distinct answers and errors. */
    private Process visit() throws IOException {
        Hosts machines = hosts.cluster().hosts();
        List<String> command = new ArrayList<>(machines.node(machines.client()));
        command.addAll(List.of("sh", "-c", """
                until [ -e %s ]; do
                    curl -sS -m 5 --noproxy '*' %s:8080 %s:8080 2>&1
                    sleep 0.2
                done | sort -u
                """.formatted(dir.resolve("leave"), machines.address(1), machines.address(2))));
        // It ends with its machine at the latest.
        return new ProcessBuilder(command).start();
    }

    private String visit(int host, int port) throws Exception {
        Hosts machines = hosts.cluster().hosts();
        return machines.get("http://" + machines.address(host) + ":" + port).strip();
    }

    private void awaitClearText() throws Exception {
        String reset = "nft reset counter inet wire clear";
        hosts.cluster().hosts().sh(2, reset);
        HostCluster.await("a request passes between the nodes in clear text", () -> !visit(1, 8080).isEmpty()
                && !hosts.cluster().hosts().sh(2, reset).contains("packets 0 "));
    }

    private void eachSlotKeepsItsCopy() throws Exception {
        for (String slot : List.of("db.1", "uploads.1", "uploads.2")) {
            String read = "osmia task exec " + slot + " cat /data/id";
            String copy = projects.shell("front").sh(read);
            projects.run("front", "osmia service restart --wait " + slot, 0, slot.split("\\.")[0]);
            assertThat(projects.shell("front").sh(read)).isEqualTo(copy);
        }
    }

    /** Under 1.3.0 the drain has succeeded, and the firewall has not been asked. */
    private void changedCommands() throws Exception {
        assertThat(osmia.tries("node drain n2")).matches(refusal -> refusal.code() != 0)
                .extracting(Distribution.Result::err).asString().contains("--move-volumes", "--allow-unavailable");

        projects.run("front", "osmia service update --wait --publish-add 8081:80 front_web", 0, "front_web");
        assertThat(visit(1, 8081)).isEmpty();
        assertThat(visit(1, 8080)).isEqualTo("second");
        hosts.cluster().hosts().sh(1, "ufw allow 8081/tcp");
        HostCluster.await("the admitted port", () -> visit(1, 8081).equals("second"));
        projects.run("front", "osmia cluster update --label-rm osmia.firewall.bypass", 0);
        HostCluster.await("the former port is closed", () -> visit(1, 8080).isEmpty());

        assertThat(Files.readString(Path.of("../CHANGELOG.md"))).contains("`node drain` is refused", "`volume-split`",
                "`cluster update --label-rm osmia.firewall.bypass`", "`cluster update --wireguard`");
    }
}
