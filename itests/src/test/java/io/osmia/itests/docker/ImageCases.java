package io.osmia.itests.docker;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonElement;
import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.ForwardingClientCall;
import io.grpc.MethodDescriptor;
import io.osmia.client.NodeName;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.NodeEngines;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.CommandInJvm;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Wanted;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.ListNodesRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Images on all nodes without a registry, and {@code osmia run}. */
abstract class ImageCases {

    private final OneHost host;
    private final DockerHost docker;
    private final Node manager;

    ImageCases(OneHost host) {
        this.host = host;
        docker = host.docker();
        manager = host.cluster().on(OneHost.DOCKER);
    }

    /** Awaited, since a read leaves out an engine that takes seconds. */
    private void awaitNodes(String image, String nodes) {
        await(nodes + " have " + image, () -> docker.call("GET", "/images/" + image + "/json", "").json()
                .getAsJsonObject().get("Nodes").toString().replace("\"", "").equals(nodes));
    }

    @Test
    void anImageReachesEveryNodeByBuildLoadAndPush() throws Exception {
        Path context = Files.createDirectories(host.dir().resolve("context"));
        Files.writeString(context.resolve("Dockerfile"), "FROM " + OneHost.IMAGE + "\nCMD [\"echo\", \"built\"]\n");
        assertThat(docker.sh("DOCKER_BUILDKIT=0 docker build -t shop:1 " + context)).contains("n2: shop:1 copied");
        assertThat(docker.sh("docker run --rm --network none -e constraint:node==n2 shop:1")).isEqualTo("built");
        assertThat(docker
                .sh("docker tag shop:1 shop:2; docker images --format '{{.Repository}}:{{.Tag}}' | grep shop | sort"))
                .isEqualTo("shop:1\nshop:2");
        awaitNodes("shop:2", "[n1,n2]");

        Path archive = context.resolveSibling("shop.tar");
        docker.sh("docker save -o " + archive + " shop:1; docker rmi shop:1 shop:2");
        assertThat(docker.failure("docker image inspect shop:1")).contains("No such image");
        assertThat(docker.sh("docker load -i " + archive)).contains("Loaded image", "n1: done", "n2: done");
        assertThat(docker.failure("echo damaged | docker load")).contains("n1: ", "n2: ");

        host.engine(OneHost.PODMAN).sh("docker rmi docker.io/library/shop:1");
        awaitNodes("shop:1", "[n1]");
        String engine = host.engines().getFirst().socket().toString();
        assertThat(manager.cli("image", "push", "--engine", engine, "shop:1").out())
                .isEqualTo("n1: present\nn2: copied\n");
        awaitNodes("shop:1", "[n1,n2]");
        assertThat(manager.cli("image", "push", "--engine", engine, "shop:1").out())
                .isEqualTo("n1: present\nn2: present\n");
        assertThat(manager.cli("image", "push", "--engine", engine, "shop:3").err()).contains("has the image shop:3");
    }

    /** An image that only the user's machine has. */
    private record Saved(String name, JsonElement inspection, Path archive) {}

    /** Builds each image on the one before it, and removes them all from the engine. */
    private List<Saved> buildElsewhere(DockerHost builder, String repository, String... scripts) throws Exception {
        List<Saved> images = new ArrayList<>();
        for (String script : scripts) {
            String name = repository + ":" + (images.size() + 1);
            Path archive = Files.createTempFile(host.dir(), "image", ".tar");
            builder.sh(
                    "docker run --name step --network none %s sh -c '%s'; docker commit step %s; docker rm step; docker save -o %s %3$s"
                            .formatted(images.isEmpty() ? OneHost.IMAGE : images.getLast().name(), script, name,
                                    archive));
            images.add(new Saved(name, builder.call("GET", "/images/" + name + "/json", "").json(), archive));
        }
        for (Saved image : images.reversed()) {
            builder.sh("docker rmi " + image.name());
        }
        return images;
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void theUserSendsOnlyTheNewLayersAndOnlyOnce(int first) throws Exception {
        DockerHost other = host.engine(OneHost.DOCKER + OneHost.PODMAN - first);
        String name = "localhost/layers" + first;
        List<Saved> images = buildElsewhere(other, name, "head -c 8000000 /dev/urandom >/large",
                "head -c 200000 /dev/urandom >/new; head -c 2000000 /dev/zero >/zeros; md5sum /large /new /zeros >/sums");

        assertThat(bytesToCopy(images.getFirst(), "n1", "n2")).isBetween(8_000_000L, 9_600_000L);
        // The node that still has the first layers gets the image from the user.
        other.sh("docker rmi " + name + ":1");
        assertThat(bytesToCopy(images.getLast(), "n1", "n2")).isBetween(200_000L, 240_000L);

        for (DockerHost engine : List.of(host.engine(first), other)) {
            engine.sh("docker run --rm --network none " + name + ":2 md5sum -c /sums");
            assertThat(Long.parseLong(engine.sh("docker save " + name + ":2 | wc -c").strip()))
                    .isGreaterThan(8_200_000);
        }
        docker.sh("docker rmi " + name + ":2 " + name + ":1");
    }

    @ParameterizedTest
    @ValueSource(ints = {OneHost.DOCKER, OneHost.PODMAN})
    void aNodeThatMissedAPushGetsTheImageForItsTask(int late) throws Exception {
        String node = "n" + late;
        String reached = "n" + (OneHost.DOCKER + OneHost.PODMAN - late);
        String name = "localhost/missed" + late + ":1";
        List<Saved> versions = new ArrayList<>();
        for (String word : List.of("first", "second")) {
            versions.addAll(
                    buildElsewhere(host.engine(OneHost.DOCKER), name.replace(":1", ""), "echo " + word + " >/word"));
        }

        bytesToCopy(versions.getFirst(), reached);
        assertThat(wordOfTask(name, node)).as("it had no image").isEqualTo("first");
        bytesToCopy(versions.getLast(), reached);
        assertThat(wordOfTask(name, node)).as("it had the former image").isEqualTo("second");

        host.engine(late).sh("docker load -i " + versions.getFirst().archive());
        assertThat(wordOfTask(name, node)).as("its user has replaced the image").isEqualTo("first");
    }

    private String wordOfTask(String image, String node) throws Exception {
        docker.sh(
                "docker service create -d --no-resolve-image --restart-condition none --name word --constraint node.hostname=="
                        + node + " " + image + " cat /word");
        try {
            String state = "docker service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' word";
            await("the task has ended", () -> docker.sh(state).matches("(Complete|Failed|Rejected) .*"));
            assertThat(docker.sh(state)).startsWith("Complete");
            return docker.sh("docker service logs --raw word");
        } finally {
            docker.sh("docker service rm word");
        }
    }

    private long bytesToCopy(Saved image, String... nodes) throws Exception {
        AtomicLong sent = new AtomicLong();
        Channel counted = ClientInterceptors.intercept(manager.channel(), new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options,
                    Channel next) {
                return new ForwardingClientCall.SimpleForwardingClientCall<>(next.newCall(method, options)) {
                    @Override
                    public void sendMessage(Q message) {
                        sent.addAndGet(((MessageLite) message).getSerializedSize());
                        super.sendMessage(message);
                    }
                };
            }
        });
        NodeEngines engines = new NodeEngines(counted, ControlGrpc.newBlockingStub(manager.channel())
                .listNodes(ListNodesRequest.getDefaultInstance()).getNodesList())
                .only(node -> List.of(nodes).contains(NodeName.of(node)));
        assertThat(ImageCopy.copy(engines, image.name(), image.inspection(),
                () -> Files.newInputStream(image.archive()))).containsExactlyElementsOf(
                        Stream.of(nodes).map(node -> new ImageCopy.Outcome(node, ImageCopy.Result.COPIED, ""))
                                .toList());
        return sent.get();
    }

    @Test
    void importedImagesAreCountedAndPrunedUnlessAServiceOrAContainerNeedsThem() throws Exception {
        String importing = "tar cC /etc passwd | docker import -c 'LABEL pruned=1' - ";
        String listing = "docker images --filter label=pruned --format {{.Tag}} | sort";
        String id = docker.sh(importing + "old:idle");
        assertThat(host.engine(OneHost.PODMAN).sh("docker inspect -f {{.Id}} old:idle")).isEqualTo(id);
        docker.sh(importing + "old:former; " + importing + "old:used; " + importing + """
                ; docker tag old:idle old:idle2; docker tag old:used old:used2
                docker service create -d --no-resolve-image --replicas 0 --name rolled old:former
                docker service update -d --no-resolve-image --image old:next rolled
                docker service update -d --no-resolve-image --image old:last rolled
                """);
        host.engine(OneHost.PODMAN).sh("docker create --name unshared old:used true");

        // From version 29 on, the command lists images without a tag only on request.
        await("the images are counted", () -> docker.sh("docker info -f {{.Images}}")
                .equals(docker.sh("(docker images -q; docker images -qf dangling=true) | sort -u | wc -l")));
        assertThat(docker.sh("docker system df")).containsPattern("Images +[1-9]\\d* +[1-9]\\d* +[\\d.]+MB");
        assertThat(docker.sh("docker system df -v")).containsPattern("old +former").doesNotContain("unshared");
        assertThat(docker.sh("docker image prune -f --filter label=pruned >&2; " + listing).lines())
                .containsExactly("former", "idle", "idle2", "used", "used2");
        assertThat(docker.sh("docker image prune -af --filter label=pruned")).contains("deleted: " + id);
        assertThat(docker.sh(listing).lines()).containsExactly("former", "used", "used2");
        awaitNodes("old:former", "[n1,n2]");
        awaitNodes("old:used", "[n2]");

        host.engine(OneHost.PODMAN).sh("docker rm unshared");
        docker.sh("docker service rm rolled");
    }

    /** The docker command uses buildx from version 23 on, and a session beside the classic route before. */
    @Test
    @LongTest
    void theResultOfBuildKitIsOnEveryNodeWhenTheCommandEnds() throws Exception {
        Wanted.allowed(docker.attempt("DOCKER_BUILDKIT=1 docker build --help").code() == 0,
                "docker lacks its plugin buildx");
        Path context = Files.createDirectories(host.dir().resolve("kit"));
        Files.writeString(context.resolve("Dockerfile"), "FROM " + OneHost.IMAGE + "\nCOPY word /\n");
        String build = "DOCKER_BUILDKIT=1 docker build -t kit " + context;

        for (String word : List.of("first", "second")) {
            Files.writeString(context.resolve("word"), word);
            assertThat(docker.sh(build + " >&2; docker run --rm --network none -e constraint:node==n2 kit cat /word"))
                    .isEqualTo(word);
        }
        assertThat(docker.failure(build + " --shm-size 2g")).contains("shm-size");
        assertThat(docker.failure(build + " --build-arg constraint:node==n2")).contains("DOCKER_BUILDKIT=0");
        host.cluster().osmia("node", "pause", "n1");
        try {
            assertThat(docker.failure(build)).contains("DOCKER_BUILDKIT=0");
        } finally {
            host.cluster().osmia("node", "activate", "n1");
        }
        docker.sh("docker rmi kit");
    }

    @ParameterizedTest
    @ValueSource(strings = {"n1 " + OneHost.IMAGE, "n2 " + OneHost.IMAGE, "n2 osmia/host"})
    void osmiaRunHasTheInputOutputAndExitCodeOfItsProgram(String nodeAndImage) throws Exception {
        String[] words = nodeAndImage.split(" ", -1);
        assertThat(CommandInJvm.run("no line end", manager.socket(), "run", "--rm", "-i", "--name", "once", "-e", "A=b",
                "--constraint", "node.hostname==" + words[0], words[1], "sh", "-c", "cat; echo $A >&2; exit 7"))
                .isEqualTo(new Distribution.Result(7, "no line end", "b\n"));
        assertThat(docker.sh("docker service ls -q --filter name=once")).isEmpty();
        assertThat(host.engine(words[0].equals("n1") ? 1 : 2).sh("docker ps -a")).doesNotContain("once");
    }

    @ParameterizedTest
    @ValueSource(strings = {OneHost.IMAGE, "osmia/host"})
    void aSignalToOsmiaRunEndsItsProgram(String image) throws Exception {
        Process run = new ProcessBuilder(Stream.concat(
                Stream.of(Distribution.launcher(), "--socket", manager.socket().toString(), "run", "--rm", "--name"),
                List.of("ended", image, "sh", "-c", "trap exit TERM; echo up; sleep 100000 & wait").stream()).toList())
                .redirectErrorStream(true).start();
        try {
            assertThat(run.inputReader().readLine()).isEqualTo("up");
            run.toHandle().destroy();
            assertThat(run.waitFor()).isIn(130, 143);
        } finally {
            run.destroyForcibly();
        }
        await("nothing is left", () -> docker
                .sh("docker service ls -q --filter name=ended; docker ps -aq --filter name=ended").isEmpty());
    }
}
