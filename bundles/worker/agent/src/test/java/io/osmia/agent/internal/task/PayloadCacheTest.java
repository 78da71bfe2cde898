package io.osmia.agent.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.agent.internal.journal.Journals;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.TaskFile;
import io.osmia.templates.TaskData;
import io.osmia.wire.swarmkit.Assignment;
import io.osmia.wire.swarmkit.AssignmentChange;
import io.osmia.wire.swarmkit.AssignmentChange.AssignmentAction;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.TaskState;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PayloadCacheTest {

    private final PayloadCache payloads = new PayloadCache(Duration.ZERO);

    private static String text(TaskFile file) throws Exception {
        return new String(file.content().read(), StandardCharsets.UTF_8);
    }

    private List<TaskFile> files(ContainerSpec spec) throws ExecutorException {
        return payloads.files(
                TaskData.of(Tasks.task("t", TaskState.RUNNING, spec), Tasks.ME), spec, spec);
    }

    private TaskFile file(String secretId) throws ExecutorException {
        return files(Tasks.withSecret(secretId, "pw")).getFirst();
    }

    @ParameterizedTest
    @CsvSource({"pw,/run/secrets/pw,/pw", "a/b,/run/secrets/a/b,/a/b", "/etc/x,/etc/x,/etc/x", "../x,/run/x,/x"})
    void aFileIsAtItsTarget(String name, String ofSecret, String ofConfig) throws Exception {
        ContainerSpec.Builder secret = ContainerSpec.newBuilder();
        secret.addSecretsBuilder().getFileBuilder().setName(name);
        assertThat(files(secret.build())).extracting(TaskFile::target).containsExactly(ofSecret);
        ContainerSpec.Builder config = ContainerSpec.newBuilder();
        config.addConfigsBuilder().getFileBuilder().setName(name);
        assertThat(files(config.build())).extracting(TaskFile::target).containsExactly(ofConfig);
    }

    @Test
    void ownerGroupAndModeAreThoseOfTheReference() throws Exception {
        ContainerSpec.Builder spec = ContainerSpec.newBuilder();
        spec.addSecretsBuilder().getFileBuilder().setName("a").setUid("12").setGid("34").setMode(0440);
        spec.addConfigsBuilder().getFileBuilder().setName("b").setMode(0444);
        List<TaskFile> files = files(spec.build());
        assertThat(files).extracting(TaskFile::uid).containsExactly(12, 0);
        assertThat(files).extracting(TaskFile::gid).containsExactly(34, 0);
        assertThat(files).extracting(TaskFile::mode).containsExactly(0440, 0444);
        assertThat(files).isEqualTo(files(spec.build()));
    }

    @Test
    void aMalformedOwnerOrTargetIsRefused() {
        ContainerSpec.Builder spec = ContainerSpec.newBuilder();
        var file = spec.addSecretsBuilder().setSecretId("s1").setSecretName("pw").getFileBuilder();
        file.setName("a").setUid("nobody");
        assertThatThrownBy(() -> files(spec.build()))
                .hasMessage("secret pw (s1): its owner and group have to be numbers, not 'nobody' and ''");
        file.setName("a\0").setUid("");
        assertThatThrownBy(() -> files(spec.build()))
                .hasMessage("secret pw (s1): its target is not a path");
    }

    @Test
    void twoFilesCannotHaveTheSameTarget() {
        ContainerSpec.Builder spec = Tasks.withSecret("s1", "pw").toBuilder();
        spec.addConfigsBuilder().setConfigId("c1").setConfigName("x").getFileBuilder().setName("run/secrets/pw");
        assertThatThrownBy(() -> files(spec.build()))
                .hasMessage("config x (c1): another file or mount has its target /run/secrets/pw");
        spec.clearConfigs().addMountsBuilder().setTarget("/run/secrets/pw");
        assertThatThrownBy(() -> files(spec.build())).hasMessageStartingWith("secret pw (s1): another");
    }

    @Test
    void aCompleteListReplacesEverythingAndAnIncrementalOneChangesIt() throws Exception {
        payloads.assign(List.of(Tasks.secret(AssignmentAction.UPDATE, "s1", "one")));
        payloads.update(List.of(Tasks.secret(AssignmentAction.UPDATE, "s2", "two")));
        assertThat(text(file("s1"))).isEqualTo("one");
        assertThat(text(file("s2"))).isEqualTo("two");

        payloads.update(List.of(
                Tasks.secret(AssignmentAction.UPDATE, "s1", "new"), Tasks.secret(AssignmentAction.REMOVE, "s1", "")));
        assertThat(text(file("s1"))).isEqualTo("new");
        payloads.update(List.of(Tasks.secret(AssignmentAction.REMOVE, "s1", "")));
        payloads.assign(List.of(
                Tasks.config(AssignmentAction.UPDATE, "s2", "a config with the id of a secret"),
                Tasks.config(AssignmentAction.REMOVE, "s2", "")));
        assertThat(text(files(withConfig("s2", "app")).getLast())).isEqualTo("a config with the id of a secret");
        for (String id : List.of("s1", "s2")) {
            assertThatThrownBy(() -> file(id).content().read())
                    .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isTrue())
                    .hasMessage("waits for secret pw (" + id + "), which no manager has sent yet");
        }
        payloads.update(List.of(Tasks.config(AssignmentAction.REMOVE, "s2", "")));
        TaskFile config = files(withConfig("s2", "app")).getLast();
        assertThatThrownBy(() -> config.content().read())
                .hasMessage("waits for config app (s2), which no manager has sent yet");
    }

    @Test
    void theValueForATaskAloneTakesPrecedence() throws Exception {
        payloads.assign(List.of(
                Tasks.secret(AssignmentAction.UPDATE, "s1", "for all"),
                Tasks.secret(AssignmentAction.UPDATE, "s1.t", "for t"),
                Tasks.secret(AssignmentAction.UPDATE, "s1.other", "for another")));
        assertThat(text(file("s1"))).isEqualTo("for t");
    }

    private static AssignmentChange template(AssignmentChange object) {
        AssignmentChange.Builder change = object.toBuilder();
        Assignment.Builder assignment = change.getAssignmentBuilder();
        if (assignment.hasSecret()) {
            assignment.getSecretBuilder().getSpecBuilder().getTemplatingBuilder().setName("golang");
        } else {
            assignment.getConfigBuilder().getSpecBuilder().getTemplatingBuilder().setName("golang");
        }
        return change.build();
    }

    private static ContainerSpec withConfig(String id, String name) {
        ContainerSpec.Builder spec = Tasks.withSecret("s1", "pw").toBuilder().addEnv("DB=a={{.Task.Slot}}");
        spec.addConfigsBuilder().setConfigId(id).setConfigName(name).getFileBuilder().setName(name);
        return spec.build();
    }

    @Test // rules 9.6.4 and 9.6.5
    void aTemplateIsExpandedWithWhatItsTaskHas() throws Exception {
        payloads.assign(List.of(
                template(Tasks.secret(AssignmentAction.UPDATE, "s1", "{{.Task.ID}}")),
                template(Tasks.config(
                        AssignmentAction.UPDATE,
                        "c1",
                        "{{.Node.Hostname}} {{secret `pw`}} {{env `DB`}} {{env `X`}}{{len (config `app`)}}"))));
        List<TaskFile> files = files(withConfig("c1", "app"));
        assertThat(text(files.getFirst())).isEqualTo("t");
        assertThat(text(files.getLast())).isEqualTo("host-1 {{.Task.ID}} a={{.Task.Slot}} 81");
    }

    @Test
    void aConfigIsAsSecretAsWhatItMayContain() throws Exception {
        assertThat(files(withConfig("c1", "app"))).extracting(TaskFile::secret).containsExactly(true, true);
        ContainerSpec alone = withConfig("c1", "app").toBuilder().clearSecrets().build();
        assertThat(files(alone)).extracting(TaskFile::secret).containsExactly(false);
    }

    @Test
    void anErrorOfATemplateHasNothingOfASecret() throws Exception {
        payloads.assign(List.of(
                template(Tasks.secret(AssignmentAction.UPDATE, "s1", "{{hunter2}}")),
                template(Tasks.config(AssignmentAction.UPDATE, "c1", "{{index (secret `pw`) 99}}{{secret `no`}}"))));
        List<TaskFile> files = files(withConfig("c1", "app"));
        assertThatThrownBy(() -> files.getFirst().content().read())
                .isInstanceOfSatisfying(ExecutorException.class, e -> assertThat(e.temporary()).isFalse())
                .hasMessage("secret pw (s1): template, line 1, column 3: there is no such function")
                .hasNoCause();
        assertThatThrownBy(() -> files.getLast().content().read())
                .hasMessage("config app (c1): template, line 1, column 3: a position is not within the text");
    }

    @ParameterizedTest // rule 9.6.5
    @CsvSource({"{{secret `no`}},secret", "{{config `no`}},config"})
    void aTemplateReadsNothingThatItsTaskDoesNotReferTo(String text, String kind) throws Exception {
        payloads.assign(List.of(
                Tasks.secret(AssignmentAction.UPDATE, "s1", "hunter2"),
                template(Tasks.config(AssignmentAction.UPDATE, "c1", text))));
        TaskFile config = files(withConfig("c1", "app")).getLast();
        assertThatThrownBy(() -> config.content().read())
                .hasMessageEndingWith("this " + kind + " is not among those of the task");
    }

    @Test // rule 9.6.5
    void aTemplateReadsAnotherConfigOfItsTask() throws Exception {
        payloads.assign(List.of(
                template(Tasks.config(AssignmentAction.UPDATE, "c1", "<{{config `plain`}}>")),
                Tasks.config(AssignmentAction.UPDATE, "c2", "x")));
        ContainerSpec.Builder spec = withConfig("c1", "app").toBuilder().clearSecrets();
        spec.addConfigsBuilder().setConfigId("c2").setConfigName("plain").getFileBuilder().setName("plain");
        assertThat(text(files(spec.build()).getFirst())).isEqualTo("<x>");
    }

    /** If the secret's arrival did not wake the task, the task would wait for its retry, a day later. */
    @Test
    void aTaskContinuesAtOnceWhenItsSecretArrives(@TempDir Path directory) throws Exception {
        FakeMachine machine = new FakeMachine();
        RecordingReports reports = new RecordingReports();
        try (Worker worker = worker(directory, machine, reports, Duration.ofDays(1))) {
            worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING, Tasks.withSecret("s1", "pw"))));
            machine.awaitVerb("prepare t", 1);
            worker.update(List.of(Tasks.secret(AssignmentAction.UPDATE, "s1", "hunter2")));
            reports.await("t", TaskState.RUNNING);
            assertThat(machine.verbs()).contains("/run/secrets/pw hunter2");
        }
        assertThat(allOf(directory) + Journals.in(directory).load()).contains("pw").doesNotContain("hunter2");
    }

    @Test
    void aTaskThatWaitsSaysForWhat(@TempDir Path directory) throws Exception {
        FakeMachine machine = new FakeMachine();
        RecordingReports reports = new RecordingReports();
        try (Worker worker = worker(directory, machine, reports, Duration.ofMillis(5))) {
            worker.update(Tasks.update(Tasks.task("t", TaskState.RUNNING, Tasks.withSecret("s1", "pw"))));
            assertThat(reports.awaitErrStarting("t", "waits for secret pw (s1)").getState())
                    .isEqualTo(TaskState.PREPARING);
            worker.update(List.of(Tasks.secret(AssignmentAction.UPDATE, "s1", "hunter2")));
            assertThat(reports.await("t", TaskState.RUNNING).getErr()).isEmpty();
        }
    }

    /** A complete list of assignments may name the task before its secret. */
    @Test
    void theOrderWithinAListDoesNotMatter(@TempDir Path directory) throws Exception {
        FakeMachine machine = new FakeMachine();
        RecordingReports reports = new RecordingReports();
        try (Worker worker = worker(directory, machine, reports, Duration.ofMillis(1))) {
            List<AssignmentChange> list = new ArrayList<>(
                    Tasks.update(Tasks.task("t", TaskState.RUNNING, Tasks.withSecret("s1", "pw"))));
            list.add(Tasks.secret(AssignmentAction.UPDATE, "s1", "hunter2"));
            worker.assign(list);
            reports.await("t", TaskState.RUNNING);
            assertThat(machine.verbs()).containsOnlyOnce("prepare t");
        }
    }

    private static Worker worker(Path directory, FakeMachine machine, RecordingReports reports, Duration retry)
            throws Exception {
        ExecutorRegistry executors = new ExecutorRegistry();
        executors.add(new FakeExecutor(machine, "1"));
        Worker worker =
                new Worker(new TaskData.Node("me", "", "", ""), Journals.in(directory), new TaskHost(executors),
                        reports, () -> Instant.EPOCH, retry);
        worker.start();
        return worker;
    }

    private static String allOf(Path directory) throws Exception {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.toList()) {
                all.append(Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        }
        return all.toString();
    }
}
