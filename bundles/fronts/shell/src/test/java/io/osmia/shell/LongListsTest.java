package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import org.junit.jupiter.api.Test;

/** Lists that are too long for one message. */
class LongListsTest {

    private static final String BIG = "x".repeat(1_000_000);

    private final Service web = Samples.service("web", "web", 20);

    private void addTask(Cli cli, String id, int slot) {
        Task.Builder task = Samples.task(id, web, slot, TaskState.RUNNING).toBuilder();
        task.getServiceAnnotationsBuilder().putLabels("big", BIG);
        cli.control.tasks.add(task.build());
    }

    @Test
    void aLongListComesByPartsAndWhole() throws Exception {
        try (Cli cli = new Cli()) {
            for (int i = 0; i < 20; i++) {
                addTask(cli, (i < 10 ? "a" + i : i - 10 + "a") + "id", i + 1);
            }

            Cli.Result result = cli.run("task", "ls", "-q");

            assertThat(result.err()).isEmpty();
            assertThat(result.out().lines()).hasSize(20).doesNotHaveDuplicates();
            assertThat(cli.reads).as("calls: the whole, each beginning, and the nodes").hasSize(1 + 36 + 1);
        }
    }

    @Test
    void aPartThatIsStillTooLongIsDividedAgain() throws Exception {
        try (Cli cli = new Cli()) {
            for (int i = 0; i < 20; i++) {
                addTask(cli, "a" + Character.forDigit(i, 36) + "id", i + 1);
            }

            assertThat(cli.run("task", "ls", "-q").out().lines()).hasSize(20).doesNotHaveDuplicates();
            assertThat(cli.reads).hasSize(1 + 36 + 36 + 1);
        }
    }

    @Test
    void aShortListIsOneCall() throws Exception {
        try (Cli cli = new Cli()) {
            addTask(cli, "aid", 1);

            assertThat(cli.run("task", "ls", "-q").out()).isEqualTo("aid\n");
            assertThat(cli.reads).as("the list, and the nodes for its conditions").hasSize(1 + 1);
        }
    }
}
