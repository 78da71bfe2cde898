package io.osmia.itests.teams;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.client.OsmiaClient;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Ports;
import io.osmia.itests.harness.Wanted;
import io.osmia.model.Ownership;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Two managers with the teams shop and rival. The holders of certificates call the follower, which forwards their writes. */
final class TwoTeams implements AutoCloseable {

    private final Path dir;
    private final PrivateDocker engine;
    private final Cluster cluster;
    private final int dockerPort = Ports.free();
    private final int sshPort = Ports.free();
    /** By kind, the id of one object of the rival. */
    private final Map<String, String> rival = new TreeMap<>();

    TwoTeams(Path dir) throws Exception {
        this.dir = dir;
        this.engine = PrivateDocker.start();
        this.cluster = Cluster.inJvm(dir);
    }

    void start() throws Exception {

        Path conf = Files.createDirectories(dir.resolve("leader/conf"));
        Files.writeString(conf.resolve("io.osmia.executor.docker.cfg"),
                "host = " + engine.host() + "\npull = never\n");
        Files.writeString(conf.resolve("io.osmia.executor.podman.cfg"),
                "enabled = false\nsocket = " + dir.resolve("none") + "\n");
        Distribution.run(Map.of(), List.of(Wanted.command("ssh-keygen", "openssh-client").toString(), "-q", "-t",
                "ed25519", "-N", "", "-f", dir + "/key"));
        Files.writeString(Files.createDirectories(dir.resolve("follower/conf")).resolve("authorized_keys"),
                "osmia-role=\"deployer\",osmia-teams=\"shop,blog\" " + Files.readString(dir.resolve("key.pub")));
        cluster.foundAsProcess("leader"); // nodes in this JVM run no containers
        cluster.joinManager("follower", "--listen-docker", "127.0.0.1:" + dockerPort, "--listen-ssh",
                "127.0.0.1:" + sshPort);
        cluster.awaitAllReady();
        admin("team create shop --stacks shop* --hosts *.shop.example.org --ports 8000-8009 --folders /srv/shop");
        admin("team create rival --folders /srv/shopping");
        admin("plugin set baseline allow=default-bridge"); // networks would change the machine that runs the test
        admin("cluster certificate ci " + dir + "/ci --role deployer --team shop");
        admin("cluster certificate vera " + dir + "/vera --team shop");
        addObjects();
    }

    private void addObjects() throws Exception {
        String label = " --label " + Ownership.STACK_LABEL + "=rival";
        Path data = Files.writeString(dir.resolve("data"), "x");
        rival.put("network", admin("network create rival_net --subnet 10.77.0.0/24" + label));
        rival.put("secret", admin("secret create rival_key " + data + label));
        rival.put("config", admin("config create rival_conf " + data + label));
        rival.put("volume", admin("volume create rival_disk --driver none" + label));
        rival.put("service", admin(service("rival", "web", "--update-canary 1 --update-parallelism 1")));
        admin(service("rival", "idle",
                "--replicas 0 --config rival_conf --publish mode=host,published=8000,target=80 --volume rival_"
                        + rival.get("network") + ":/data"));
        rival.put("deployment", OsmiaClient.over(follower().channel()).deployments()
                .submit(SubmitDeploymentRequest.newBuilder().setStack("rival").addWatched("rival_idle").build())
                .getId());
        succeed(as("ci", service("shop", "web", "--replicas 1")));
        rival.put("task", cluster.awaitRunning(2, Node.SOON).stream()
                .filter(task -> task.getServiceId().equals(rival.get("service"))).findFirst().orElseThrow().getId());
        admin("service update rival_web --force");
        follower().awaitRunning(3, Node.SOON);
    }

    /** The command that creates a service. */
    String service(String stack, String name, String flags) {
        return "service create --name %s_%s --label %s=%s --no-resolve-image --constraint node.hostname==leader --stop-signal SIGKILL %s %s sleep 100000"
                .formatted(stack, name, Ownership.STACK_LABEL, stack, flags, engine.image());
    }

    Node follower() {
        return cluster.node("follower");
    }

    /** Replaces {@code $service} and the like with the rival's ids, and {@code $node} with the node of all tasks. */
    String withIds(String text) {
        String filled = text.replace("$node", cluster.node("leader").id().orElseThrow());
        if (text.contains("$cluster")) {
            filled = filled.replace("$cluster", admin("cluster ls -q"));
        }
        for (Map.Entry<String, String> id : rival.entrySet()) {
            filled = filled.replace("$" + id.getKey(), id.getValue());
        }
        return filled;
    }

    /** The join tokens, and the names and ids of the rival, that an answer has although its request did not. */
    List<String> disclosed(String request, String answer) {
        return Stream.concat(Stream.of("SWMTKN", "rival", "rival_"), rival.values().stream())
                .filter(word -> answer.contains(word) && !request.contains(word)).toList();
    }

    String admin(String line) {
        return succeed(follower().cli(line.split(" ")));
    }

    Distribution.Result as(String holder, String line) {
        return follower().cli(
                ("--host " + cluster.apiAddress(follower()) + " --certificates " + dir.resolve(holder) + " " + line)
                        .split(" "));
    }

    OsmiaClient client(String holder) {
        return OsmiaClient.connect(new ManagerAddress.Remote(cluster.apiAddress(follower()), dir.resolve(holder)));
    }

    /** A request of the deployer to Docker's API: the answer, followed by its status. */
    String docker(String method, String path, String body) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of(Wanted.command("curl", "curl").toString(), "-sk", "--noproxy",
                "*", "--cert", dir + "/ci/cert.pem", "--key", dir + "/ci/key.pem", "-w", "%{http_code}",
                "https://127.0.0.1:" + dockerPort + path));
        command.addAll(switch (method) {
            case "HEAD" -> List.of("-I");
            case "POST", "PUT" -> List.of("-X", method, "-H", "Content-Type: application/json", "-d", body);
            default -> List.of("-X", method);
        });
        return Distribution.run(Map.of(), command).out();
    }

    /** A line in the deployer's shell. */
    Distribution.Result ssh(String line) throws IOException, InterruptedException {
        return Distribution.run(Map.of(),
                List.of("ssh", "-nT", "-Fnone", "-p" + sshPort, "-i" + dir + "/key", "-oStrictHostKeyChecking=no",
                        "-oUserKnownHostsFile=/dev/null", "-oLogLevel=ERROR", "-oIdentityAgent=none", "127.0.0.1",
                        line));
    }

    static String succeed(Distribution.Result result) {
        assertThat(result.code()).as(result.err()).isZero();
        return result.out().strip();
    }

    @Override
    public void close() {
        Closing.all(List.of(cluster, engine));
    }
}
