package io.osmia.itests.problems;

import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.OnDisk;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.DeployStackRequest;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.ProblemsGrpc;
import io.osmia.wire.osmia.StacksGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashLoopIT {

    private static final String STACK = """
            services:
              web:
                image: osmia/host
                command: [sh, -c, '[ $$PASSWORD = right ] && exec sleep 1000; echo password $$PASSWORD is refused >&2; exit 3']
                environment: {PASSWORD: %s}
                deploy:
                  update_config: {monitor: 1m}
                  restart_policy: {delay: 200ms, max_attempts: 7}
            """;

    @TempDir(factory = OnDisk.class)
    Path dir;

    /** The restarts end at their limit, so that all commands see the same task. */
    @Test
    void aWrongPasswordIsOneProblemWithItsCause() throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Operator operator = new Operator(cluster.found("m1"));
            operator.runs("stack deploy --detach shop -c " + file(STACK.formatted("right")));
            operator.awaits("task exec shop_web printenv PASSWORD", "right");

            Deployment deployment = StacksGrpc.newBlockingStub(operator.manager().channel())
                    .deployStack(DeployStackRequest.newBuilder().setStack("shop").setUnattended(true).setNoAtomic(true)
                            .addStackFiles("stack.yml")
                            .putFiles("stack.yml", ByteString.copyFromUtf8(STACK.formatted("wrong"))).build())
                    .getDeployment();

            operator.awaits("task why shop_web",
                    "(?s)^shop_web.1: FAILED.*\nRestarts: 7\nFirst failure: .*This task: \\w+\nLast output:\n  password wrong is refused\n");
            operator.awaits("status", """
                    - service shop_web: .*non-zero exit .3.*tasks-failing.*
                      Read the logs .*
                      Restarts of shop_web.1: 7. Deployed .* as revision 2 of the stack.
                      Effect on service shop_web: The update is paused .update-paused.*service rollback shop_web'
                      Effect on stack shop: The deployment by .* has failed .deployment-failed.*
                    """);

            List<Concern> problems = ProblemsGrpc.newBlockingStub(operator.manager().channel())
                    .listProblems(ListProblemsRequest.getDefaultInstance()).getProblemsList();
            assertThat(problems).extracting(Concern::getCode).contains("tasks-failing", "update-paused",
                    "deployment-failed");
            Concern cause = problems.stream().filter(problem -> problem.getCode().equals("tasks-failing")).findFirst()
                    .orElseThrow();
            assertThat(cause.getFailure().getExitCode()).isEqualTo(3);
            assertThat(cause.getFailure().getDeploymentId()).isEqualTo(deployment.getId());

            operator.runs("problem ack " + cause.getKey());
            operator.awaits("status", "Acknowledged: 3");

            assertThatTooLittleMemoryNamesTheUnits(operator);
        }
    }

    private void assertThatTooLittleMemoryNamesTheUnits(Operator operator) throws IOException {
        for (String command : List.of("service update shop_web --limit-memory 512",
                "service update shop_web --limit-memory 512 --plan",
                "run --memory 512 osmia/host true",
                "stack deploy shop -c "
                        + file(STACK.formatted("right") + "      resources: {limits: {memory: '512'}}"))) {
            assertThat(operator.tries(command).err()).as(command).contains("a number without a unit means bytes");
        }
    }

    private Path file(String text) throws IOException {
        return Files.writeString(dir.resolve("stack.yml"), text);
    }
}
