package io.osmia.itests.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import com.tngtech.archunit.core.domain.JavaClass;
import io.osmia.wire.TaskCondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One function says whether a task is up (rule 2.10), and one gate stops it (rule 3.19.1). Agents write the marks, so they are left out. */
class TaskRulesTest {
    private static final Set<String> MARKS =
            Set.of("Interruptions.isWithdrawn", "Unobserved.is", "Unconfirmed.is", "ProbeResults.isReady",
                    "ProbeResults.ready", "Displacement.isVictim", "PinnedTasks.isKept", "DataScheduling.evicted",
                    "DataScheduling.isEvicted");

    /** Read from the sources, because the bytecode of a call does not show its arguments. */
    private static final Pattern STOP = Pattern.compile("setDesiredState(Value)?\\b(?!\\(TaskState.(READY|RUNNING)\\))"
            + "|delete\\(\\s*Table.TASKS|Rejections(\\.|::)reject|(\\.|::)givingWay|add(All)?EvictedTaskIds");

    @Test
    void onlyTheConditionReadsTheMarksOfATask() {
        assertThat(readersOfMarks()).as("readers of marks; ask a column of TaskCondition").containsExactlyInAnyOrder(
                "ConditionRules", "TaskConditions",
                // The mark of a victim is also the cause of its stop.
                "StopCause",
                // It writes the mark of an unconfirmed task, once.
                "NodeWrite",
                // A promotion in the first report of a session may be old, whether the task is ready or not.
                "RoleHolders",
                // The released counts of running tasks, and the problem tasks-unobserved, single out one mark.
                "RunningTasks", "TaskIndex",
                // They decide whether a slot waits for a lost node, whatever the condition of its task.
                "LostNodes", "PendingWrites",
                // They carry evictions out, and place data around them, also for tasks that have not started.
                "SetPolicy", "SlotPass", "DataScheduling", "PinnedTasks", "SharingServices", "SlotSync");
    }

    @Test
    void onlyThePermitOfTheGateStopsATask() throws IOException {
        assertThat(writersOfStops()).as("classes that stop tasks; call StopGate.pass").containsExactlyInAnyOrder(
                "StopPermit",
                // They create and start tasks, and delete those that have ended.
                "TaskFactory", "TaskEdits",
                // Containers and network attachments are no replicas of a service.
                "AttachmentCalls", "ContainerNetworkCalls", "ContainerSupervisor", "ContainerSync", "ContainerTasks",
                "ContainerWrites",
                // They change copies that are never stored.
                "Accounting", "MoveChoice", "Rejections", "Summaries");
    }

    @ParameterizedTest
    @EnumSource
    void theManualHasTheRowOfEachCondition(TaskCondition condition) throws IOException {
        String cells = Stream
                .of(condition.getsTraffic(), !condition.yieldsName(), condition.availability(), condition.isUp(),
                        condition.isWorking(), condition.removalRank(), condition.allowsExec())
                .map(TaskRulesTest::cell).collect(Collectors.joining(" | "));

        assertThat(Files.readAllLines(Path.of("../distribution/docs/rules/orchestration.md")))
                .filteredOn(line -> line.startsWith("| " + condition + " | " + condition.word() + " |"))
                .singleElement().asString().endsWith("| " + cells + " |");
    }

    private static String cell(Object value) {
        if (value instanceof Boolean holds) {
            return holds ? "yes" : "no";
        }
        return value.toString().toLowerCase(Locale.ROOT);
    }

    private static Set<String> readersOfMarks() {
        Set<String> names = new TreeSet<>();
        for (JavaClass type : OsmiaClasses.ALL) {
            boolean reads = type.getAccessesFromSelf().stream().filter(access -> !access.getTargetOwner().equals(type))
                    .anyMatch(
                            access -> MARKS.contains(access.getTargetOwner().getSimpleName() + "." + access.getName()));
            if (reads && !Set.of("agent", "simulation").contains(OsmiaClasses.moduleOf(type))) {
                names.add(type.getEnclosingClass().orElse(type).getSimpleName());
            }
        }
        return names;
    }

    private static Set<String> writersOfStops() throws IOException {
        Set<String> names = new TreeSet<>();
        for (Path file : ModuleFolders.sources()) {
            if (!file.startsWith("../bundles/testing") && STOP.matcher(Files.readString(file)).find()) {
                names.add(file.getFileName().toString().replace(".java", ""));
            }
        }
        return names;
    }
}
