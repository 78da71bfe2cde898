package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.Hosts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** A project with PostgreSQL, and with uploads in its image's own volume, moves into a cluster and back while a client writes. */
@Timeout(value = 20, unit = TimeUnit.MINUTES)
abstract class RunningMoveCase {

    private static final int SERVER = 2;
    private static final String MOVE = "osmia stack up --yes";

    private static final Map<String, String> FILES = Map.of("compose.yaml", """
            services:
              db:
                image: localhost/postgres
                restart: always
                stop_signal: INT
                volumes: ["data:/var/lib/postgresql/data"]
              web:
                image: localhost/web
                restart: always
                stop_signal: KILL
                command: httpd -f -h /www
                ports: ["8080:80"]
                depends_on: [db]
            volumes:
              data:
            """, "Dockerfile", """
            FROM localhost/postgres
            COPY order /www/cgi-bin/order
            VOLUME /uploads
            """, "order", """
            #!/bin/sh -e
            psql -qh db -U postgres -c "create table if not exists orders (n int); insert into orders values ($QUERY_STRING)" 2>/dev/null
            echo $QUERY_STRING >/uploads/$QUERY_STRING
            printf 'Content-Type: text/plain\\r\\n\\r\\nconfirmed %s\\n' $QUERY_STRING
            """, "broken.yaml", """
            services:
              web: {command: "false", restart: "no"}
            """, "elsewhere.yaml", """
            services:
              db: {deploy: {placement: {constraints: [node.hostname==n1]}}}
            """);

    private record Order(String number, long nanos) {}

    private final List<Order> confirmed = new CopyOnWriteArrayList<>();

    @TempDir(factory = OnDisk.class)
    private Path dir;

    private final VolumeHosts hosts;
    private ProjectShell user;

    RunningMoveCase(VolumeHosts hosts) {
        this.hosts = hosts;
    }

    @Test
    void noConfirmedRowOrUploadIsLost() throws Throwable {
        user = new ProjectShell(hosts, SERVER, Files.createDirectory(dir.resolve("cafe")));
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.writeString(user.folder().resolve(file.getKey()), file.getValue());
        }
        PostgresImage.build(hosts.engine(SERVER), dir);
        user.sh("chmod +x order; docker build -qt localhost/web .; docker-compose up -d");
        user.sh("docker save localhost/postgres localhost/web | docker -H unix://" + hosts.engine(1).socket()
                + " load");
        Process client = startClient();
        try {
            measure("compose down and up", () -> user.sh("docker-compose down; docker-compose up -d"));
            confirmed.clear(); // Compose has given up the uploads
            refusalsStopNothing();
            inAndBack();
            aFailedMoveGoesBack();
            aKilledMoveIsFinished();
            backAfterAVolumeHasMoved();
        } finally {
            client.descendants().forEach(ProcessHandle::destroyForcibly);
            client.destroyForcibly();
        }
        user.sh("docker-compose down");
    }

    private Process startClient() throws IOException {
        Hosts machines = hosts.cluster().hosts();
        List<String> command = new ArrayList<>(machines.node(machines.client()));
        command.addAll(List.of("curl", "-sN", "--noproxy", "*", "--rate", "4/s", "--connect-timeout", "0.5", "-m", "10",
                "http://" + machines.address(SERVER) + ":8080/cgi-bin/order?[1-99999]"));
        Process client = new ProcessBuilder(command).start();
        Thread.ofPlatform().daemon()
                .start(() -> client.inputReader().lines().filter(line -> line.startsWith("confirmed "))
                        .forEach(line -> confirmed.add(new Order(line.split(" ")[1], System.nanoTime()))));
        return client;
    }

    private void refusalsStopNothing() throws Exception {
        assertThat(user.stack(1, "", "up")).contains("volume cafe_data at /var/lib/postgresql/data stays on n2",
                "at /uploads stays on n2", "port 8080/tcp of cafe_web also opens on n1", "give --yes");
        assertThat(user.stack(1, "", "up --yes -f ./compose.yaml -f ./elsewhere.yaml"))
                .contains("service cafe_db would");
        assertThat(user.stack(1, "", "run --rm web true")).contains("can only take over together");
        hasAllOrders("docker-compose");
    }

    private void inAndBack() throws Throwable {
        String image = user.sh("docker inspect -f {{.Image}} cafe-web-1");
        user.sh("docker tag localhost/web localhost/former; docker tag localhost/postgres localhost/web");
        measure("the move", () -> user.stack("up --yes"));
        hasAllOrders("osmia stack");
        assertThat(user.sh(
                "docker inspect -f {{.Image}} " + hosts.task("cafe_web").getStatus().getContainer().getContainerId()))
                .isEqualTo(image);
        assertThat(policy()).isEqualTo("unless-stopped");
        user.sh("docker tag localhost/former localhost/web");
        assertThat(user.stack("up")).contains("up to date");

        assertThat(user.stack("down") + user.stack("up")).doesNotContain("Compose project");
        hasAllOrders("osmia stack");
        measure("the way back", this::back);
        hasAllOrders("docker-compose");
    }

    private void aFailedMoveGoesBack() throws Exception {
        user.sh("docker-compose up -d --force-recreate");
        assertThat(user.stack(5, "", "up --yes -f ./compose.yaml -f ./broken.yaml"))
                .contains("runs under Compose again");
        hasAllOrders("docker-compose");
        assertThat(policy()).isEqualTo("always");
        assertThat(hosts.osmia("service ls")).doesNotContain("cafe");
    }

    private void aKilledMoveIsFinished() throws Throwable {
        user.endAfter("container cafe-web-1 stopped", true, MOVE);
        user.endAfter("service cafe_db created", true, MOVE);
        user.stack("up --yes");
        hasAllOrders("osmia stack");
        back();

        measure("a move that gets SIGTERM", () -> user.endAfter("container cafe-web-1 stopped", false, MOVE));
        hasAllOrders("osmia stack");
    }

    private void backAfterAVolumeHasMoved() throws Exception {
        for (String node : List.of("n1", "n2")) {
            hosts.osmia("volume move cafe_web.1 " + node);
            hasAllOrders("osmia stack");
        }
        back();
        hasAllOrders("docker-compose");
    }

    private void back() throws Exception {
        user.stack("down");
        user.sh("docker-compose start");
    }

    private String policy() throws Exception {
        return user.sh("docker inspect -f {{.HostConfig.RestartPolicy.Name}} cafe-db-1");
    }

    private void awaitOrders() {
        int before = confirmed.size();
        await("further orders are confirmed", () -> confirmed.size() > before + 2);
    }

    private void hasAllOrders(String tool) throws Exception {
        awaitOrders();
        List<String> numbers = confirmed.stream().map(Order::number).toList();
        String exec = "exec -T web sh -c 'echo $(cat /uploads/*);"
                + " echo $(psql -h db -U postgres -Atc \"select n from orders\")'";
        List<String> stored =
                (tool.equals("docker-compose") ? user.sh(tool + " " + exec) : user.stack(exec)).lines().toList();
        assertThat(stored).hasSize(2).allSatisfy(line -> assertThat(line.split(" ")).containsAll(numbers));
    }

    /** Prints the longest time between two confirmed orders. */
    private void measure(String name, Executable step) throws Throwable {
        awaitOrders();
        int first = confirmed.size();
        step.execute();
        awaitOrders();
        long longest = IntStream.range(first, confirmed.size())
                .mapToLong(i -> confirmed.get(i).nanos() - confirmed.get(i - 1).nanos()).max().orElseThrow();
        System.out.println("interruption by " + name + ": " + TimeUnit.NANOSECONDS.toMillis(longest) + " ms");
    }
}
