package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.protobuf.ByteString;
import io.osmia.client.OsmiaClient;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.StacksGrpc;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files and variables that would harm a manager with the smallest heap, or its users. */
@LongTest
class StackInputIT {

    private static final String WEB =
            "services: {web: {image: localhost/web, environment: {PW: '${PW}'}, deploy: {replicas: 0}}}";

    @TempDir(factory = OnDisk.class)
    Path dir;

    @AutoClose
    private GitServer git;

    @AutoClose
    private Cluster cluster;

    private Node manager;
    private Operator osmia;

    @BeforeEach
    void prepare() throws Exception {
        git = new GitServer(dir.resolve("git"));
        cluster = Cluster.in(dir);
        manager = cluster.add("m1");
        osmia = new Operator(manager);
    }

    @Test
    void ninetyIncludesWithLargeVariablesAreRefusedAsRequestAndAsCommit() throws Exception {
        manager.environment("OSMIA_HEAP", "512m");
        start();
        Map<String, String> files = new HashMap<>(Map.of("compose.yaml", "include: [0/a.yml]", "90/a.yml", WEB));
        String variables = "A#=" + "x".repeat(1000) + "\nB#=" + "$A#".repeat(40) + "\nC#=" + "$B#".repeat(50)
                + "\nD#=$C#\nE#=$C#\nF#=$C#";
        for (int i = 0; i < 90; i++) {
            files.put(i + "/a.yml", "include: [../" + (i + 1) + "/a.yml]");
            files.put(i + "/.env", variables.replace("#", Integer.toString(i)));
        }
        DeployStackRequest.Builder request = DeployStackRequest.newBuilder().setStack("shop");
        for (Map.Entry<String, String> file : files.entrySet()) {
            request.putFiles(file.getKey(), ByteString.copyFromUtf8(file.getValue()));
            Path path = dir.resolve("project").resolve(file.getKey());
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.getValue());
        }
        git.commit("shop", "cp -r " + dir.resolve("project") + "/. .");

        assertThatThrownBy(() -> StacksGrpc.newBlockingStub(manager.channel()).deployStack(request.build()))
                .hasMessageMatching("(?s)(RESOURCE_EXHAUSTED|INVALID_ARGUMENT.*8 MiB).*");
        assertThat(osmia.tries("git add shop " + git.source("shop")).err())
                .contains("is refused", "1/.env, line 3", "more than 8 MiB");
        assertThat(manager.isAlive()).isTrue();
    }

    @Test
    void aCommitIsRefusedAfterTheLeaderHasDiedTwiceWhileReadingIt() throws Exception {
        start();
        try (ServerSocket registry = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            registry.setSoTimeout((int) Node.SOON.toMillis());
            git.commit("shop", "compose.yaml", WEB.replace("localhost", "127.0.0.1:" + registry.getLocalPort()));
            osmia.runs("git add --paused shop " + git.source("shop"));
            osmia.runs("git resume shop");
            for (int death = 0; death < 2; death++) {
                try (Socket _ = registry.accept()) { // the plan waits for the image's digest
                    manager.kill();
                }
                manager.start();
            }
        }

        osmia.awaits("git ls", "refused|waits for");
        assertThat(osmia.runs("git ls")).contains("the leader crashed twice");
        osmia.awaits("problem ls", "git-commit-failed");
        for (int attempt = 0; attempt < 3; attempt++) {
            assertThat(osmia.tries("git sync shop").err()).contains("waits for the digest");
        }
    }

    @Test
    void variablesAreUtf8OrHaveAByteOrderMark() throws Exception {
        start();
        git.commit("shop", "compose.yaml", WEB);
        for (String encoding : List.of("utf-8", "utf-16le", "utf-16be")) {
            createSecret(encoding, "\ufeffPW=Zürich\r\n", encoding);

            osmia.runs("git add " + encoding + " " + git.source("shop") + " --variables " + encoding);

            assertThat(environment(encoding)).containsExactly("PW=Zürich");
        }
        createSecret("latin1", "PW=Zürich", "latin1");
        assertThat(osmia.tries("git add shop " + git.source("shop") + " --variables latin1").err())
                .contains("secret latin1", "line 1", "UTF-8", "was not added");
    }

    @Test
    void aStackOfRelease120KeepsItsValuesAndItsWarningsShowNone() throws Exception {
        manager.of(Release.named("1.2.0").launcher());
        start();
        createSecret("values", "PW=Zürich", "latin1");
        git.commit("shop", ".env", "OTHER=pass$word4711");
        git.commit("shop", "compose.yaml", WEB);
        osmia.runs("git add shop " + git.source("shop") + " --variables values");
        git.commit("shop", ".env", "OTHER=pass${word4711!}");
        assertThat(osmia.tries("git sync shop").err()).contains("word4711");
        assertThat(osmia.runs("stack history shop --revision 1")).contains("word4711");

        manager.terminate();
        manager.inJvm(true).start();

        for (String command : List.of("stack history shop --revision 1", "git ls", "status")) {
            osmia.awaits(command, "(?s)\\A(?!.*word4711).*\\.env, line 1");
        }
        git.commit("shop", ".env", "OTHER=a");
        osmia.runs("git sync shop");
        assertThat(environment("shop")).containsExactly("PW=Z\ufffdrich");
    }

    private void start() throws IOException {
        manager.start();
        osmia.runs("secret create token " + git.file("token"));
    }

    private void createSecret(String name, String text, String encoding) throws IOException {
        osmia.runs(
                "secret create " + name + " " + Files.writeString(dir.resolve(name), text, Charset.forName(encoding)));
    }

    private List<String> environment(String stack) {
        return OsmiaClient.over(manager.channel()).services().get(stack + "_web").getSpec().getTask().getContainer()
                .getEnvList();
    }
}
