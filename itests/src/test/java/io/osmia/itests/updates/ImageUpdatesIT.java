package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import com.sun.net.httpserver.HttpServer;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tags move in a real registry, under two managers of which the first has Docker. */
@LongTest
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ImageUpdatesIT {

    @TempDir(factory = OnDisk.class)
    Path dir;

    private final List<AutoCloseable> open = new ArrayList<>();
    private PrivateRegistry registry;
    private AddOn addOn;
    private Operator osmia;
    private byte[] busybox;
    private String app;

    @BeforeEach
    void start() throws Exception {
        registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        open.addFirst(registry);
        PrivateDocker docker = PrivateDocker.start();
        open.addFirst(docker);
        registry.serve(docker);
        app = registry.address() + "/app";
        busybox = Files.readAllBytes(BusyboxRoot.archive(dir.resolve("root")));
        Cluster cluster = Cluster.inJvm(dir);
        open.addFirst(cluster);
        Files.writeString(Files.createDirectories(dir.resolve("m1/conf")).resolve("io.osmia.executor.docker.cfg"),
                "host = " + docker.host() + "\n");
        osmia = new Operator(cluster.found("m1", "--executor", "docker"));
        cluster.joinManager("m2");
        addOn = new AddOn(cluster, "images");
        String auth = new RegistryAuth(PrivateRegistry.USER, PrivateRegistry.PASSWORD, "").encode(registry.address());
        RegistriesGrpc.newBlockingStub(osmia.manager().channel()).login(LoginRequest.newBuilder()
                .setRegistry(registry.address()).setRegistryAuth(auth).build());
    }

    @AfterEach
    void stop() {
        Closing.all(open);
    }

    @Test
    void aMovedTagIsReportedOrDeployedOnceAndAFailingOneIsRolledBack() throws Exception {
        String first = push("1");
        Path gates = Files.createDirectories(dir.resolve("gates"));
        Files.createFile(gates.resolve("1"));
        osmia.runs(
                "service create --name web --wait --constraint node.hostname==m1 --stop-signal KILL --update-monitor 1s"
                        + " --update-order start-first --mount type=bind,src=" + gates + ",dst=/gates,readonly"
                        + " --health-interval 2s --health-timeout 5m --health-retries 1 --health-cmd",
                "until [ -e /gates/$VERSION ]; do sleep 1; done; [ $VERSION != bad ]", app, "sleep", "9999");
        osmia.runs("service create --name db --replicas 0 --mount type=volume,src=data,dst=/data " + app);
        String second = push("2");
        aLabelStartsTheChecksWithOneRequestForAllServices();

        osmia.runs("plugin set images seconds=2");
        osmia.runs("cluster update --label-add osmia.auto-update=deploy --label-add",
                "osmia.auto-update.schedule=@every 1s");
        rollOutWithNewLeader(second, gates.resolve("2"));
        osmia.awaits("service inspect web", "update completed");
        addOn.swap(dir);
        rollOutWithNewLeader(push("bad"), gates.resolve("bad"));
        osmia.awaits("problem ls", "image-update-failed.*web");
        osmia.awaits("service inspect web", "rollback completed");
        addOn.rewind("images.update", "ENDED", "PREPARING");
        anOverloadedRegistryIsAProblem();

        assertThat(osmia.runs("image outdated")).containsPattern("web .*not tried again");
        assertThat(osmia.runs("service history web").lines().filter(line -> line.contains("plugin:images")))
                .as("two updates and a rollback").hasSize(3);
        assertThat(osmia.runs("service inspect db")).as("a service with data").contains(first);
        List<Task> running = osmia.manager().running();
        assertThat(running).singleElement().asString().contains(second);
        addOn.remove();
        osmia.awaits("problem ls", "(?s)\\A(?!.*image-)");
        assertThat(osmia.manager().running()).map(Task::getId).containsExactly(running.getFirst().getId());
    }

    private void aLabelStartsTheChecksWithOneRequestForAllServices() throws IOException {
        int before = requestsForTheTag().size();
        assertThat(osmia.tries("cluster update --label-add osmia.auto-update=yes").err()).contains("notify");
        assertThat(osmia.runs("image outdated --cached -q")).isEmpty();
        osmia.runs("cluster update --label-add osmia.auto-update=notify");
        osmia.awaits("problem ls", "(?s)image-outdated.*image-outdated");
        assertThat(requestsForTheTag().stream().skip(before)).singleElement().asString().contains("HEAD");
        assertThat(osmia.runs("image outdated --cached"))
                .containsPattern("web +" + app + ":latest +\\d+ days .* manual");
    }

    private List<String> requestsForTheTag() throws IOException {
        return Files.readAllLines(dir.resolve("registry/0.log")).stream()
                .filter(line -> line.contains("/manifests/latest HTTP")).toList();
    }

    private void anOverloadedRegistryIsAProblem() throws IOException {
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer busy = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            requests.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            exchange.sendResponseHeaders(429, -1);
            exchange.close();
        });
        busy.start();
        open.add(() -> busy.stop(0));
        String image = "127.0.0.1:" + busy.getAddress().getPort() + "/app:1@sha256:" + "a".repeat(64);
        osmia.runs("service create --name limited --replicas 0 --no-resolve-image " + image);
        osmia.awaits("problem ls", "image-unchecked.*429");
        assertThat(requests).containsOnly("GET /v2/", "HEAD /v2/app/manifests/1");
        assertThat(osmia.runs("service inspect limited")).contains(image);
    }

    private String push(String version) throws IOException {
        return registry.images().push("app", busybox, version);
    }

    private void rollOutWithNewLeader(String digest, Path gate) throws IOException {
        osmia.awaits("service inspect web", digest);
        addOn.changeLeader();
        Files.createFile(gate);
    }
}
