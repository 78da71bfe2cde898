package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Prepared;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import io.osmia.itests.network.HostCluster;
import io.osmia.itests.network.Images;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** Traefik and Prometheus as services of a stack on a manager and two workers, and Ansible. */
@LongTest
@ExtendWith({NodeLogs.class, SharedCluster.class})
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class SwarmToolsIT {

    private static final String STACK = """
            version: "3.8"
            x-proxy: &proxy
              image: localhost/prometheus # for its dynamic loader; Traefik itself is too large to be copied
              command: /traefik --entrypoints.web.address=:8000 --global.checkNewVersion=false
                --global.sendAnonymousUsage=false --providers.swarm.exposedByDefault=false
                --providers.swarm.refreshSeconds=1
              read_only: true
              stop_grace_period: 1s
              volumes: ["${TRAEFIK}:/traefik:ro", "/var/run/docker.sock:/var/run/docker.sock:ro"]
            services:
              edge:
                <<: *proxy
                ports: ["8081:8000"]
                deploy:
                  placement: {constraints: [node.role == manager]}
              viewer:
                <<: *proxy
                user: nobody
                ports: ["8082:8000"]
                deploy:
                  labels: {osmia.docker-socket: viewer}
                  placement: {constraints: [node.hostname == n2]}
              web:
                image: ${BUSYBOX}
                command: sh -c 'echo ${VERSION} > /tmp/index.html; exec httpd -f -h /tmp'
                stop_grace_period: 3s
                deploy:
                  replicas: 3
                  update_config: {order: start-first}
                  labels:
                    traefik.enable: "true"
                    traefik.http.routers.web.rule: PathPrefix(`/`)
                    traefik.http.services.web.loadbalancer.server.port: "80"
              prometheus:
                image: localhost/prometheus
                ports: ["9090:9090"]
                volumes: ["./prometheus.yml:/prometheus.yml:ro", "/var/run/docker.sock:/var/run/docker.sock:ro"]
                deploy:
                  placement: {constraints: [node.role == manager]}
            """;

    /** Targets are dropped, so nothing is scraped; the list of targets has them all the same. */
    private static final String PROMETHEUS = """
            scrape_configs:
              - job_name: swarm
                dockerswarm_sd_configs:
                  - {role: nodes, host: "unix:///var/run/docker.sock", refresh_interval: 1s}
                  - {role: services, host: "unix:///var/run/docker.sock", refresh_interval: 1s}
                  - {role: tasks, host: "unix:///var/run/docker.sock", refresh_interval: 1s}
                relabel_configs: [{action: drop}]
            """;

    private static final String PLAYBOOK = """
            - hosts: localhost
              gather_facts: false
              tasks:
                - community.docker.docker_swarm_service:
                    name: by-ansible
                    image: "{{ lookup('env', 'BUSYBOX') }}"
                    command: sleep 100000
                    replicas: 2
                    env: {MODE: test}
                    labels: {team: shop}
                    networks: [shop_default]
                    publish: [{published_port: 8090, target_port: 80}]
                    mounts: [{type: bind, source: /var/run/docker.sock, target: /var/run/docker.sock}]
                    limits: {memory: 64M}
                    restart_config: {condition: on-failure}
                    update_config: {parallelism: 2, order: start-first}
                    placement: {constraints: [node.role == worker]}
                    stop_grace_period: 1s
            """;

    @TempDir(factory = OnDisk.class)
    private static Path dir;

    private static final List<AutoCloseable> OPEN = new ArrayList<>();
    private static HostCluster cluster;
    private static PrivateDocker engine;

    @BeforeAll
    static void deployTheStack() throws Exception {
        Wanted.command("docker", "docker.io");
        Wanted.command("curl", "curl");
        Wanted.command("prometheus", "prometheus");
        Wanted.command("ansible-playbook", "ansible");
        cluster = new HostCluster(dir, 3);
        OPEN.add(cluster);
        engine = PrivateDocker.start();
        OPEN.add(engine);
        Images images = new Images(engine, dir);
        images.build("localhost/prometheus", images.with("prometheus", "prometheus"), "prometheus",
                "--config.file=/prometheus.yml", "--storage.tsdb.path=/tmp/data");
        cluster.with("io.osmia.executor.docker.cfg", "host = " + engine.host() + "\npull = never\n")
                .withoutPodman(1, 2, 3)
                .start(JoinTokens::getWorker);
        cluster.osmia("cluster", "update", "--heartbeat-period", "40s");
        Files.writeString(dir.resolve("stack.yml"), STACK);
        Files.writeString(dir.resolve("prometheus.yml"), PROMETHEUS);
        deploy("first");
    }

    @AfterAll
    static void end() {
        Closing.drain(OPEN);
    }

    @Test
    void traefikFollowsRollingUpdatesAlsoAfterItsNodeHasRestarted() throws Throwable {
        awaitRouted("first");
        List<String> proxies = proxies();

        deploy("second");
        awaitRouted("second");
        cluster.whileStopped(2, () -> assertThat(get(3, 8082, "/")).isEqualTo("second"));
        cluster.whileStopped(1, () -> assertThat(get(3, 8081, "/")).isEqualTo("second"));
        deploy("third");

        awaitRouted("third");
        assertThat(proxies()).isEqualTo(proxies);
    }

    @Test
    void prometheusFindsNodesServicesAndTasks() {
        cluster.awaitRunning("shop_web", 3);
        await("Prometheus has the targets", () -> {
            String targets = get(1, 9090, "/api/v1/targets");
            return Stream.concat(
                    Stream.of("node_hostname\":\"n3\"", "node_manager_leader\":\"true\"",
                            "service_endpoint_port_publish_mode\":\"ingress\""),
                    cluster.running("shop_web").stream().map(task -> "\"" + HostCluster.address(task) + ":80\""))
                    .allMatch(targets::contains);
        });
    }

    @Test
    void ansibleChangesNothingInItsSecondRun() throws Exception {
        String playbook = Files.writeString(dir.resolve("playbook.yml"), PLAYBOOK).toString();
        String[] command = {"ansible-playbook", "-e", "ansible_python_interpreter=/usr/bin/python3", playbook};

        assertThat(run("", command)).contains("changed=1");
        cluster.awaitRunning("by-ansible", 2);
        assertThat(run("", command)).contains("ok=1", "changed=0");
    }

    private static void deploy(String version) throws Exception {
        run(version, DockerHost.COMMAND, "stack", "deploy", "--resolve-image", "never", "-c",
                dir.resolve("stack.yml").toString(),
                "shop");
    }

    private static String run(String version, String... command) throws Exception {
        Distribution.Result result = Distribution.run(Map.of(
                "DOCKER_HOST", "unix://" + cluster.on(1).stateDir().resolve("docker.sock"),
                "ANSIBLE_HOME", dir.resolve("ansible").toString(),
                "LC_ALL", "C.UTF-8",
                "TRAEFIK", Prepared.traefik().toString(),
                "BUSYBOX", engine.image(),
                "VERSION", version), List.of(command));
        assertThat(result.code()).as("%s%s", result.out(), result.err()).isZero();
        return result.out();
    }

    private static List<String> proxies() {
        return Stream.of("shop_edge", "shop_viewer").flatMap(proxy -> cluster.running(proxy).stream()).map(Task::getId)
                .toList();
    }

    /** Waits until both proxies lead to this version only; they take the tasks in turn. */
    private static void awaitRouted(String version) {
        await("both proxies answer '" + version + "'", () -> {
            for (int request = 0; request < 12; request++) {
                if (!get(3, 8081 + request % 2, "/").equals(version)) {
                    return false;
                }
            }
            return true;
        });
    }

    private static String get(int host, int port, String path) throws Exception {
        return cluster.hosts().get("http://" + cluster.hosts().address(host) + ":" + port + path).strip();
    }
}
