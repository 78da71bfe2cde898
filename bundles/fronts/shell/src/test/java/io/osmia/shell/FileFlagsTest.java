package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.FileTarget;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Secrets and configs of services: from flags to specifications. */
class FileFlagsTest {

    private Cli cli;

    @BeforeEach
    void fillNode() throws IOException {
        cli = new Cli();
        for (String name : List.of("pw", "key")) {
            Secret.Builder secret = Secret.newBuilder().setId(name + "id");
            secret.getSpecBuilder().getAnnotationsBuilder().setName(name);
            cli.control.secrets.add(secret.build());
        }
        Config.Builder config = Config.newBuilder().setId("appid");
        config.getSpecBuilder().getAnnotationsBuilder().setName("app.conf");
        cli.control.configs.add(config.build());
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private Cli.Result run(List<String> command, String... flags) {
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of(flags));
        return cli.run(words.toArray(String[]::new));
    }

    private Cli.Result create(String... flags) {
        return run(List.of("service", "create", "--name", "web", "--image", "nginx"), flags);
    }

    private Cli.Result update(String... flags) {
        return run(List.of("service", "update", "web"), flags);
    }

    private ContainerSpec updated(String... flags) {
        assertThat(update(flags).err()).isEmpty();
        return cli.control.onlyChange(UpdateServiceRequest.class).getSpec().getTask().getContainer();
    }

    private static FileTarget file(String name, String uid, String gid, int mode) {
        return FileTarget.newBuilder().setName(name).setUid(uid).setGid(gid).setMode(mode).build();
    }

    private static SecretReference secret(String name, FileTarget file) {
        return SecretReference.newBuilder().setSecretId(name + "id").setSecretName(name).setFile(file).build();
    }

    private static ConfigReference config(FileTarget file) {
        return ConfigReference.newBuilder().setConfigId("appid").setConfigName("app.conf").setFile(file).build();
    }

    @Test
    void secretsAndConfigsHaveAShortAndALongForm() {
        assertThat(create(
                "--secret", "pw", "--secret", "keyid", "--secret", "key:old.key",
                "--secret", "source=key,target=/etc/key,uid=12,gid=34,mode=0400", "--secret",
                "src=pw,target=b,mode=440",
                "--config", "app.conf", "--config", "source=app.conf,target=/etc/app").err())
                .isEmpty();
        ContainerSpec container =
                cli.control.onlyChange(CreateServiceRequest.class).getSpec().getTask().getContainer();
        assertThat(container.getSecretsList())
                .containsExactly(
                        secret("pw", file("pw", "0", "0", 0444)),
                        secret("key", file("key", "0", "0", 0444)),
                        secret("key", file("old.key", "0", "0", 0444)),
                        secret("key", file("/etc/key", "12", "34", 0400)),
                        secret("pw", file("b", "0", "0", 0440)));
        assertThat(container.getConfigsList())
                .containsExactly(
                        config(file("app.conf", "0", "0", 0444)), config(file("/etc/app", "0", "0", 0444)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "target=a            | malformed secret 'target=a', write it as pw or source=pw,",
        "source=pw,mode=999  | mode '999' is not an octal number up to 777",
        "source=pw,mode=4755 | mode '4755' is not an octal number up to 777",
        "source=pw,uid=root  | uid takes a whole number, not 'root'",
        "source=pw,color=red | malformed secret 'source=pw,color=red', write it as",
        "pw,mode=0400        | malformed part of secret 'pw', write it as",
        "none                | secret none not found"
    })
    void whatIsMalformedIsRefused(String given, String refusal) {
        assertThat(create("--secret", given).err()).startsWith("osmia: " + refusal);
    }

    private void putWeb() {
        Service.Builder web = Samples.service("webid", "web", 1).toBuilder();
        web.getSpecBuilder().getTaskBuilder().getContainerBuilder()
                .addSecrets(secret("pw", file("pw", "0", "0", 0444)))
                .addConfigs(config(file("app.conf", "0", "0", 0444)));
        cli.control.services.add(web.build());
    }

    @Test
    void anUpdateReplacesAllOrChangesSome() {
        putWeb();
        assertThat(updated("--secret", "key").getSecretsList())
                .containsExactly(secret("key", file("key", "0", "0", 0444)));
    }

    @Test
    void aNewSecretCanTakeTheFileOfAnOldOne() {
        putWeb();
        ContainerSpec container = updated(
                "--secret-rm", "pw", "--secret-add", "source=key,target=pw", "--config-rm", "appid", "--config-add",
                "source=app.conf,target=b");
        assertThat(container.getSecretsList()).containsExactly(secret("key", file("pw", "0", "0", 0444)));
        assertThat(container.getConfigsList()).containsExactly(config(file("b", "0", "0", 0444)));
    }

    @Test
    void whatIsNotThereCannotBeTakenAway() {
        putWeb();
        assertThat(update("--secret-rm", "key").err()).isEqualTo("osmia: there is no secret key to remove\n");
    }
}
