package io.osmia.itests.updates;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonObject;
import com.google.protobuf.ByteString;
import io.osmia.itests.dashboard.PageSocket;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.problems.Operator;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.StacksGrpc;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;

/** One stack for each way to submit an atomic deployment. All have a migration and a server with the same image. */
final class Fronts {

    /** The names of the stacks. */
    static final List<String> ALL = List.of("command", "dashboard", "git", "images", "grpc");

    /** The image's VERSION chooses the fault. The job waits while /gates/hold exists, and a server crashes at /gates/crash-VERSION. */
    private static final String FILE = """
            x-app: &app
              image: %s
              networks: [host]
              volumes: ['%s:/gates:ro']
              stop_signal: SIGKILL
            services:
              migrate:
                <<: *app
                command: [sh, -c, 'while [ -e /gates/hold ]; do sleep 0.5; done; [ $$VERSION != failing-job ]']
                deploy:
                  mode: replicated-job
                  restart_policy: {condition: none}
                  placement: &placement {constraints: [node.hostname==m1]}
              web:
                <<: *app
                command: [sh, -c, 'until [ $$VERSION = crashing -o -e /gates/crash-$$VERSION ]; do sleep 1; done; exit 1']
                healthcheck: {test: 'case $$VERSION in unhealthy*) false; esac', interval: 3s, start_period: 1h}
                depends_on: {migrate: {condition: service_completed_successfully}}
                deploy:
                  placement: *placement
                  update_config: {monitor: 1s}
                  rollback_config: {monitor: 1s}
                  labels: {osmia.update.deadline: 20s, osmia.update.observe: 20s, osmia.auto-update: deploy%s}
            networks: {host: {external: true}}""";

    private final Path dir;
    private final Operator osmia;
    private final GitServer git;
    private final String tag;
    private String moreLabels = "";

    Fronts(Path dir, Operator osmia, GitServer git, String tag) {
        this.dir = dir;
        this.osmia = osmia;
        this.git = git;
        this.tag = tag;
    }

    void create(String digest) throws Exception {
        git.commit("shop", "stack.yml", file("git", digest));
        osmia.runs("git add git " + git.source("shop") + " --file stack.yml");
        for (String stack : List.of("command", "dashboard", "images", "grpc")) {
            deployByHand(stack, digest);
        }
    }

    void useCanaries() {
        moreLabels = ", osmia.update.canary: '1'";
        osmia.runs("service update images_web --update-canary 1");
    }

    void deployByHand(String stack, String digest) throws IOException {
        osmia.runs("stack deploy --detach -c " + Files.writeString(dir.resolve("hand.yml"), file(stack, digest)) + " "
                + stack);
    }

    /** Submits the image to which the tag has just moved. Returns the command, which is the only client that waits. */
    Process submit(String digest) throws Exception {
        git.commit("shop", "stack.yml", file("git", digest));
        Process command = new ProcessBuilder(Distribution.launcher(), "--socket", osmia.manager().socket().toString(),
                "stack", "deploy",
                "--wait", "-c", Files.writeString(dir.resolve("stack.yml"), file("command", digest)).toString(),
                "command")
                .redirectErrorStream(true).redirectOutput(dir.resolve("command.log").toFile()).start();
        submitByPage(digest);
        StacksGrpc.newBlockingStub(osmia.manager().channel())
                .deployStack(DeployStackRequest.newBuilder().setStack("grpc")
                        .addStackFiles("stack.yml").putFiles("stack.yml", ByteString.copyFromUtf8(file("grpc", digest)))
                        .build());
        return command;
    }

    private void submitByPage(String digest) throws IOException, InterruptedException {
        String request =
                "{'stack':'dashboard','action':'DEPLOY','files':{'stack.yml':'%s'},'fingerprint':%s}"
                        .replace('\'', '"');
        String content = Base64.getEncoder().encodeToString(file("dashboard", digest).getBytes(UTF_8));
        try (HttpClient http = HttpClient.newHttpClient();
                PageSocket page = new PageSocket(PageSocket.Login.at(http, osmia.runs("dashboard").strip()))) {
            JsonObject plan = page.call("Page/Stack", request.formatted(content, "null"));
            assertThat(page
                    .call("Page/Stack", request.formatted(content, plan.getAsJsonObject("message").get("fingerprint")))
                    .toString())
                    .contains("\"applied\":true");
        }
    }

    /** A digest in the file keeps automatic updates away from the other stacks. */
    private String file(String stack, String digest) {
        return FILE.formatted(stack.equals("images") ? tag : tag + "@" + digest, dir.resolve("gates"), moreLabels);
    }
}
