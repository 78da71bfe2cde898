package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.BusyboxRoot;
import io.osmia.engines.PrivateDocker;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.network.HostCluster;
import io.osmia.wire.swarmkit.JoinTokens;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/**
 * Plays a seeded sequence of steps twice: under Docker Compose on a machine of its own, and in a cluster of two machines into which
 * the project has moved. After each step the ports, the versions and the files have to be equal. A step with an accepted difference
 * has to show it, and then makes up for it. These are exactly the rows of the manual's table.
 */
@LongTest
@ExtendWith(NodeLogs.class)
@Timeout(value = 60, unit = TimeUnit.MINUTES)
class ComposeDifferentialIT {

    private static final int SERVER = 2;
    private static final int REFERENCE = 3;
    /** Each service shows its whole file system by HTTP. */
    private static final String PROJECT = """
        name: shop
        x-image: &app %s/app
        x-server: &server
          command: sh -c 'mkdir -p /own /data; echo $$VERSION $$SETTING $$DEBUG >/about; exec httpd -f -h /'
          stop_signal: KILL
          deploy: {update_config: {monitor: 100ms}}
        volumes: {rows: {}}
        services:
          db: {<<: *server, image: *app, ports: ["8081:80"], volumes: ["rows:/data"], labels: [role=db]}
          web:
            <<: *server
            image: *app
            environment: {SETTING: %d, DEBUG: False}
            ports: ["%d:80"]
            volumes: ["./data:/data", "./site.conf:/site.conf:ro"]
            depends_on: [db]
          worker:
            <<: *server
            build: worker
            ports: ["8084:80"]
            healthcheck: {test: test ! -e /own/ill, interval: 3s, retries: 1}
        """;
    private static final String EXTRA = "  extra: {<<: *server, image: *app, ports: [\"8085:80\"]}\n";

    private enum Step {
        WRITE, RUN, MOVE_TAG, PULL, PULL_ALWAYS, EDIT, ADD_OR_REMOVE, BUILD, EDIT_MOUNTED_FILE, RESTART, STOP, KILL,
        ILL, DOWN
    }

    private record Side(Checkout checkout, boolean inCluster) {

        String run(String words) throws IOException, InterruptedException {
            return inCluster ? checkout.stack(words) : checkout.sh("docker-compose " + words);
        }

        /** The files of the service behind each open port. */
        String state() throws IOException, InterruptedException {
            return checkout.sh("curl -sf -m 5 --noproxy '*' -w '%{urlnum} %{http_code}\\n' 'http://"
                    + checkout.hosts().address(checkout.host())
                    + ":[8081-8085]/{about,data/log,uploads/log,own/log,site.conf}' || true");
        }
    }

    private final long seed = Long.getLong("osmia.seed", System.nanoTime());
    private final Random random = new Random(seed);
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<PrivateDocker> engines = new ArrayList<>();
    private final List<Step> played = new ArrayList<>();
    private final Set<String> differences = new TreeSet<>();

    @TempDir(factory = OnDisk.class)
    private Path dir;
    private HostCluster cluster;
    private PrivateRegistry registry;
    private byte[] busybox;
    private Side compose;
    private Side osmia;
    private int version = 15;
    private int setting;
    private boolean extra;

    @AfterEach
    void stop() {
        Closing.all(open);
    }

    @Test
    void theSameStepsGiveTheSameResultsExceptForTheTableOfTheManual() throws Throwable {
        startMachines();
        moveIn();
        List<Step> steps = new ArrayList<>();
        for (int round = 0; round < Integer.getInteger("osmia.compose.rounds", 1); round++) {
            steps.addAll(List.of(Step.values()));
        }
        Collections.shuffle(steps, random);
        for (Step step : steps) {
            played.add(step);
            System.err.println("seed " + seed + ": " + step);
            play(step);
            awaitEqual();
        }
        assertThat(differences).containsExactlyInAnyOrderElementsOf(tableOfTheManual());
    }

    private void startMachines() throws Exception {
        cluster = new HostCluster(dir, 2);
        open.addFirst(cluster);
        registry = PrivateRegistry.withPassword(dir.resolve("registry"));
        open.addFirst(registry);
        for (int host = 1; host <= REFERENCE; host++) {
            engines.add(cluster.own(PrivateDocker.startOn(cluster.hosts().node(host))));
            registry.serve(engines.getLast());
            cluster.with(host, "io.osmia.executor.docker.cfg", "host = " + engines.getLast().host() + "\n")
                    .withoutPodman(host);
        }
        compose = side(REFERENCE, false);
        osmia = side(SERVER, true);
        cluster.hosts().sh(1, "mount -t tmpfs tmpfs " + osmia.checkout().folder());
        cluster.start(JoinTokens::getWorker).logIn(registry);
        cluster.osmia("cluster", "update", "--heartbeat-period", "60s");
        compose.checkout().sh("docker login -u %s -p %s %s".formatted(PrivateRegistry.USER, PrivateRegistry.PASSWORD,
                registry.address()));
        busybox = Files.readAllBytes(BusyboxRoot.archive(Files.createDirectory(dir.resolve("root"))));
    }

    private Side side(int host, boolean inCluster) throws IOException {
        return new Side(new Checkout(cluster.hosts(), host, engines.get(host - 1), dir,
                Files.createDirectory(dir.resolve("project-" + host))), inCluster);
    }

    private void moveIn() throws Throwable {
        moveTag();
        writeProject();
        write("site.conf", "first\n");
        writeDockerfile();
        for (Side side : List.of(compose, osmia)) {
            side.checkout().sh("docker-compose up -d --build; for service in db web; do docker-compose exec -T $service"
                    + " sh -c 'echo before | tee /data/log >/uploads/log'; done");
        }
        moveTag();
        osmia.run("up --yes");
        awaitEqual();
        assertThat(osmia.state()).contains("16 0 false", "before");
        assertThat(cluster.hosts().get("http://" + cluster.hosts().address(1) + ":8081/about")).contains("16");
        differences.add("`ports`");
    }

    private void play(Step step) throws Throwable {
        String service = random.nextBoolean() ? "db" : "web";
        String append = " sh -c 'echo " + played.size() + " $VERSION | tee -a ";
        switch (step) {
            case WRITE -> both("exec -T " + service + append + "/data/log /uploads/log'");
            case RUN -> both("run --rm -T " + service + append + "/data/log'");
            case MOVE_TAG -> {
                moveTag();
                up("");
            }
            case PULL -> {
                moveTag();
                both("pull db");
                awaitEqual();
                moveTag();
                up("");
            }
            case PULL_ALWAYS -> {
                moveTag();
                up("--pull always");
            }
            case EDIT -> {
                setting++;
                writeProject();
                up("db web");
            }
            case ADD_OR_REMOVE -> {
                extra = !extra;
                writeProject();
                up("--remove-orphans");
            }
            case BUILD -> {
                writeDockerfile();
                up("");
                differs("`build`", () -> compose.run("up -d --build"));
            }
            case EDIT_MOUNTED_FILE -> {
                write("site.conf", played.size() + "\n");
                differs("an uploaded file changes", () -> up(""));
            }
            case RESTART -> {
                both("exec -T " + service + append + "/own/log'");
                both("restart " + service);
                differs("files outside of volumes", () -> compose.run("exec -T " + service + " rm /own/log"));
            }
            case STOP -> stopAndStart(service);
            case KILL -> kill();
            case ILL -> becomeUnhealthy();
            case DOWN -> downAndUp();
        }
    }

    private void stopAndStart(String service) throws Exception {
        both("exec -T " + service + " sh -c 'echo printed >/proc/1/fd/1'");
        both("stop " + service);
        awaitEqual();
        both("start " + service);
        assertThat(compose.run("logs " + service)).contains("printed");
        assertThat(osmia.run("logs " + service)).doesNotContain("printed");
        differences.add("logs after `stop`");
    }

    private void kill() throws Throwable {
        Task killed = cluster.running("shop_db").getFirst();
        for (Side side : List.of(compose, osmia)) {
            side.checkout().sh("docker kill $(docker ps -q --filter label=role=db)");
        }
        awaitSuccessor(killed);
        differs("a container without `restart` fails", () -> compose.run("start db"));
    }

    private void becomeUnhealthy() throws Exception {
        Task ill = cluster.running("shop_worker").getFirst();
        both("exec -T worker touch /own/ill");
        awaitSuccessor(ill);
        await("Compose keeps its container", () -> compose.run("ps worker").contains("unhealthy"));
        compose.run("exec -T worker rm /own/ill");
        differences.add("a container becomes unhealthy");
    }

    private void downAndUp() throws Throwable {
        both("exec -T web touch /uploads/log");
        both("down");
        awaitEqual();
        moveTag();
        up("");
        differs("anonymous volumes after `down`", () -> {
            osmia.run("exec -T db rm -f /uploads/log");
            osmia.run("exec -T web rm /uploads/log");
        });
    }

    private void awaitSuccessor(Task former) {
        await("a new task", () -> cluster.running(former.getServiceAnnotations().getName()).stream()
                .anyMatch(task -> !task.getId().equals(former.getId())));
    }

    private void differs(String row, Executable compensation) throws Throwable {
        await(row + " makes a difference", () -> !osmia.state().equals(compose.state()));
        differences.add(row);
        compensation.execute();
    }

    private void awaitEqual() {
        Awaitility.await().atMost(Node.SOON).pollInterval(Duration.ofSeconds(1)).untilAsserted(
                () -> assertThat(osmia.state()).as("seed %d after %s", seed, played).isEqualTo(compose.state()));
    }

    private void both(String words) throws IOException, InterruptedException {
        compose.run(words);
        osmia.run(words);
    }

    private void up(String words) throws IOException, InterruptedException {
        compose.run("up -d " + words);
        osmia.run("up --wait " + words);
    }

    private void moveTag() throws IOException {
        registry.images().push("app", busybox, ++version, "/uploads");
    }

    private void writeProject() throws IOException {
        write("compose.yaml",
                PROJECT.formatted(registry.address(), setting, 8082 + setting % 2) + (extra ? EXTRA : ""));
    }

    private void writeDockerfile() throws IOException {
        write("worker/Dockerfile", "FROM " + PrivateDocker.IMAGE + "\nENV VERSION=" + played.size());
    }

    private void write(String name, String content) throws IOException {
        compose.checkout().write(name, content);
        osmia.checkout().write(name, content);
    }

    /** The first column of the first table below the heading. */
    private static List<String> tableOfTheManual() throws IOException {
        return Files.readAllLines(Path.of("../distribution/docs/compose.md")).stream()
                .dropWhile(line -> !line.equals("## Differences")).dropWhile(line -> !line.startsWith("| ---")).skip(1)
                .takeWhile(line -> line.startsWith("|")).map(line -> line.split("\\|", -1)[1].strip()).toList();
    }
}
