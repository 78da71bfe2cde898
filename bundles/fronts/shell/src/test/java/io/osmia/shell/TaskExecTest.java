package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.TaskState;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Running programs in tasks with {@code task exec}: rule 10.4.6. */
class TaskExecTest {

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        Service web = Samples.service("web1id", "web", 1);
        cli.control.services.add(web);
        cli.control.tasks.add(Samples.task("t1", web, 1, TaskState.RUNNING));
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    @Test
    void flagsAfterTheTaskAreThoseOfTheProgramAndSoIsTheExitCode() {
        cli.execs.exitCode = 42;
        cli.input = "not for it";
        Cli.Result result = cli.run("task", "exec", "-e", "A=b", "web.1", "ls", "-l", "--help");
        assertThat(result).isEqualTo(new Cli.Result(42, "", "oops\n"));
        assertThat(cli.execs.started).containsExactly(ExecStart.newBuilder()
                .setTaskId("t1")
                .addCommand("ls").addCommand("-l").addCommand("--help")
                .addEnv("A=b")
                .build());
    }

    @Test
    void aServiceStandsForItsOnlyTask() {
        Service web = cli.control.services.getFirst();
        cli.control.tasks.add(Samples.task("successor", web, 1, TaskState.READY));
        cli.control.tasks.add(Samples.task("webbing", Samples.service("dbid", "db", 1), 1, TaskState.RUNNING));
        assertThat(cli.run("task", "exec", "web", "true").code()).isZero();
        assertThat(cli.execs.started).extracting(ExecStart::getTaskId).containsExactly("t1");

        cli.control.tasks.add(Samples.task("t2", web, 2, TaskState.RUNNING));
        assertThat(cli.refusal(1, "task", "exec", "web", "true"))
                .isEqualTo("service web has 2 tasks; name one of them: web.1, web.2");
        cli.control.tasks.clear();
        assertThat(cli.refusal(1, "task", "exec", "web", "true")).startsWith("service web has no task");
    }

    @Test
    void standardInputIsPassedOnWhenItIsAskedFor() {
        cli.input = "héllo\n";
        assertThat(cli.run("task", "exec", "-i", "t1", "cat")).isEqualTo(new Cli.Result(0, "héllo\n", "oops\n"));
    }

    @Test
    void whatIsRefusedIsSaidWithTheReason() {
        cli.execs.refusal = "executor acme does not support exec";
        Cli.Result result = cli.run("task", "exec", "t1", "true");
        assertThat(result.code()).isEqualTo(1);
        assertThat(result.err()).contains("executor acme does not support exec");
        assertThat(cli.run("task", "exec", "t1").code()).as("no program").isEqualTo(2);
        assertThat(cli.run("task", "exec", "-it", "t1", "sh").err()).contains("--tty needs a terminal");
    }

    @Test
    void anInterruptedCommandEndsItsProgram() throws Exception {
        cli.execs.endless = true;
        Thread command = Thread.startVirtualThread(() -> cli.run("task", "exec", "web.1", "yes"));
        assertThat(cli.execs.begun.await(60, TimeUnit.SECONDS)).isTrue();
        command.interrupt();
        assertThat(command.join(Duration.ofSeconds(60))).isTrue();
        assertThat(cli.execs.cancelled.await(60, TimeUnit.SECONDS)).isTrue();
    }
}
