package io.osmia.migrations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.osmia.model.Ownership;
import io.osmia.settings.BackupSettings;
import io.osmia.store.BackupTarget;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.loop.Edit;
import io.osmia.store.machine.LocalStore;
import io.osmia.text.TextFile;
import io.osmia.wire.osmia.PluginValues;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.Volume;
import java.io.IOException;
import java.nio.charset.Charset;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TextSecretsTest {

    private static final String OF_110 = "";
    private static final String OF_120 = ",\"dotEnv\":true";
    private static final String OF_130 = ",\"dotEnv\":true,\"anyEncoding\":true";
    private static final String RESTIC = "RESTIC_REPOSITORY=/backups\r\nRESTIC_PASSWORD=Zürich€$x\r\n";
    private static final Charset WESTERN = Charset.forName("windows-1252");

    @AutoClose
    private final LocalStore store = new LocalStore(() -> Instant.EPOCH);
    private final GitStacks stacks = new GitStacks(store);

    @Test
    void literalValuesGetQuotesAndStayOutOfEnvFiles() {
        secret("values", "# shop\nPW=\"x\" # note\nSAME=a b\nCITY=Zürich", ISO_8859_1);
        stack("shop", "values", OF_110);

        migrate();

        assertThat(text("values")).isEqualTo("# shop\nPW='\"x\" # note'\nSAME=a b\nCITY=Z\ufffdrich\n");
        assertThat(List.of(setting("shop", "variables"), setting("shop", "dotEnv"), setting("shop", "anyEncoding")))
                .containsExactly("values", "", "true");
    }

    @Test
    void aStackWithoutVariablesBecomesLikeANewOne() {
        stack("shop", "", OF_110);

        migrate();

        assertThat(List.of(setting("shop", "dotEnv"), setting("shop", "anyEncoding"))).containsOnly("true");
    }

    @Test
    void aSecretThatIsCreatedAfterTheConversionIsNotTakenLiterally() {
        stack("shop", "values", OF_110);
        migrate();

        secret("values", "PW=\"x\" # note", UTF_8);

        assertThat(TextSecrets.edits(store.view())).isEmpty();
    }

    @Test
    void stacksThatNeedDifferentDataGetTheirOwnCopies() {
        secret("values", "PW=Zürich", ISO_8859_1);
        secret("values-converted", "a user's", UTF_8);
        stack("a", "values", OF_120);
        stack("b", "values", OF_130);
        stack("c", "values", OF_120);

        migrate();

        assertThat(text(setting("a", "variables"))).isEqualTo("PW=Z\ufffdrich\n");
        assertThat(text(setting("b", "variables"))).isEqualTo("PW=Zürich\n");
        assertThat(setting("c", "variables")).isEqualTo(setting("a", "variables"));
        assertThat(text("values-converted")).isEqualTo("a user's");
    }

    @Test
    void aStackThatNeedsTheStoredDataKeepsThem() {
        secret("values", "PW=x # note", UTF_8);
        stack("a", "values", OF_110);
        stack("b", "values", OF_130);

        migrate();

        assertThat(text(setting("a", "variables"))).isEqualTo("PW='x # note'\n");
        assertThat(text(setting("b", "variables"))).isEqualTo("PW=x # note");
    }

    @Test
    void anInterruptedConversionContinuesWithTheSameValues() {
        secret("values", "A=$x\nB=it's $x", UTF_8);
        stack("a", "values", OF_110);
        stack("b", "values", OF_110);
        stacks.apply(TextSecrets.edits(store.view()).getFirst());

        migrate();

        assertThat(text("values")).isEqualTo("A='$x'\nB = \"it's \\$x\"\n");
        assertThat(List.of(setting("a", "variables"), setting("b", "variables"))).containsOnly("values");
    }

    @ParameterizedTest
    @ValueSource(strings = {"windows-1252", "UTF-16LE", "UTF-16BE", "UTF-32LE", "UTF-32BE"})
    void guessedEncodingsBecomeUtf8(Charset charset) {
        secret("values", "PW=Zürich€\r\n", charset);
        secret("token", "me:Zürich€", charset);
        secret("restic", RESTIC, charset);
        stack("shop", "values", OF_130);
        backUpWith("restic");

        migrate();

        assertThat(text("values")).isEqualTo("PW=Zürich€\n");
        assertThat(text("token")).isEqualTo("me:Zürich€\n");
        assertThat(text("restic")).isEqualTo(RESTIC.replace("\r", ""));
        assertThat(store.view().count(Table.SECRETS)).isEqualTo(3);
    }

    @Test
    void eachLineKeepsItsOwnEncoding() {
        secret("values", "A=Z\u00c3\u00bcrich\nB=Zürich", ISO_8859_1);
        stack("shop", "values", OF_130);

        migrate();

        assertThat(text("values")).isEqualTo("A=Zürich\nB=Zürich\n");
    }

    @ParameterizedTest
    @CsvSource({"UTF-8,false", "UTF-8,true", "UTF-16LE,true", "UTF-16BE,true", "UTF-32LE,true", "UTF-32BE,true"})
    void aSecretThatNeedsNoGuessKeepsItsBytes(Charset charset, boolean marked) throws IOException {
        secret("values", (marked ? "\ufeff" : "") + "PW='Zürich$x'\r\n", charset);
        SecretSpec before = spec("values");
        stack("a", "values", OF_110);
        stack("b", "values", OF_120);
        stack("c", "values", OF_130);

        migrate();

        assertThat(store.view().find(Table.SECRETS, By.ALL)).map(Secret::getSpec).containsExactly(before);
        assertThat(TextFile.text(before.getData().toByteArray())).isEqualTo("PW='Zürich$x'");
    }

    @ParameterizedTest
    @ValueSource(strings = {"service", "rollback", "task", "volume", "plugin"})
    void aSecretWithAnotherUseIsCopied(String use) {
        secret("token", RESTIC, WESTERN);
        SecretSpec before = spec("token");
        use("token", use);
        backUpWith("token");
        stack("shop", "", OF_130);

        migrate();

        assertThat(spec("token")).isEqualTo(before);
        assertThat(BackupTarget.restic(store.view())).containsEntry("RESTIC_PASSWORD", "Zürich€$x");
        assertThat(store.view().find(Table.CLUSTERS, By.ALL).getFirst().getSpec().getAnnotations().getLabelsMap())
                .containsEntry(BackupSettings.RESTIC, "token-converted");
        assertThat(GitRecord.text(stacks.get("shop").part("source", "remote"), "secret")).isEqualTo("token-converted");
        assertThat(spec("token-converted").getAnnotations().getLabelsMap())
                .isEqualTo(Map.of(Ownership.STACK_LABEL, "shop"));
    }

    @Test
    void theCopyOfTheLongestNameHasAValidName() {
        String name = "x".repeat(64);
        secret(name, "PW=$x", UTF_8);
        use(name, "task");
        stack("shop", name, OF_110);

        migrate();

        assertThat(setting("shop", "variables")).hasSize(64).endsWith("-converted");
    }

    @Test
    void damagedRecordsAndDataThatAreNoTextStay() {
        stacks.addDamaged();
        secret("token", "\0\0\0\0\0", UTF_8);
        stack("shop", "missing", OF_130);

        assertThat(TextSecrets.edits(store.view())).isEmpty();
    }

    private void migrate() {
        stacks.migrate(TextSecrets::edits);
        assertThat(TextSecrets.edits(store.view())).as("edits of a second run").isEmpty();
    }

    private void stack(String name, String variables, String flags) {
        stacks.add(name, "{\"source\":{\"stack\":\"" + name + "\",\"remote\":{\"secret\":\"token\"},\"variables\":\""
                + variables + "\"" + flags + "}}");
    }

    private String setting(String stack, String name) {
        return GitRecord.text(stacks.get(stack).part("source"), name);
    }

    private void secret(String name, String text, Charset charset) {
        Secret.Builder secret = Secret.newBuilder().setId(name);
        secret.getSpecBuilder().setData(ByteString.copyFrom(text, charset)).getAnnotationsBuilder().setName(name)
                .putLabels(Ownership.STACK_LABEL, "shop").putLabels("note", "of the original");
        create(Table.SECRETS, secret.build());
    }

    private void backUpWith(String secret) {
        Cluster.Builder cluster = Cluster.newBuilder().setId("cluster");
        cluster.getSpecBuilder().getAnnotationsBuilder().setName("default").putLabels(BackupSettings.RESTIC, secret);
        create(Table.CLUSTERS, cluster.build());
    }

    private void use(String secret, String use) {
        Task.Builder task = Task.newBuilder().setId("task");
        task.getSpecBuilder().getContainerBuilder().addSecretsBuilder().setSecretId(secret);
        Service.Builder service = Service.newBuilder().setId("service");
        (use.equals("rollback") ? service.getPreviousSpecBuilder() : service.getSpecBuilder()).setTask(task.getSpec());
        Volume.Builder volume = Volume.newBuilder().setId("volume");
        volume.getSpecBuilder().addSecretsBuilder().setSecret(secret);
        PluginValues values = PluginValues.newBuilder().putValues("key", "secret:" + secret).build();
        switch (use) {
            case "task" -> create(Table.TASKS, task.build());
            case "volume" -> create(Table.VOLUMES, volume.build());
            case "plugin" ->
                stacks.apply(Edit.of("settings", use, tx -> RecordKind.PLUGIN_SETTINGS.put(tx, use, values)));
            default -> create(Table.SERVICES, service.build());
        }
    }

    private <T extends Message> void create(Table<T> table, T object) {
        store.update(0, tx -> tx.create(table, object));
    }

    private SecretSpec spec(String name) {
        return store.view().find(Table.SECRETS, By.name(name)).getFirst().getSpec();
    }

    private String text(String name) {
        return spec(name).getData().toStringUtf8();
    }
}
