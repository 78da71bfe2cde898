package io.osmia.secrets.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import com.google.gson.JsonParser;
import io.osmia.api.secrets.SecretAnswer;
import io.osmia.secrets.DriverException;
import io.osmia.wire.swarmkit.EndpointSpec;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Rule 9.5.1, with a plugin in a folder of the test. */
class PluginSecretsTest {

    private static final String GET = "SecretProvider.GetSecret";

    @TempDir
    private Path folder;

    private PluginSecrets secrets;
    private FakePlugin plugin;

    @BeforeEach
    void start() throws IOException {
        secrets = new PluginSecrets(List.of(folder.resolve("none"), folder), folder.resolve("engine"),
                Duration.ofMinutes(1));
        plugin = new FakePlugin(folder.resolve("vault.sock"));
    }

    @AfterEach
    void stop() throws IOException {
        plugin.close();
    }

    private static Secret secret(String driver) {
        Secret.Builder secret = Secret.newBuilder().setId("s1");
        secret.getSpecBuilder().getAnnotationsBuilder().setName("pw").putLabels("a", "1");
        secret.getSpecBuilder().getDriverBuilder().setName(driver);
        return secret.build();
    }

    private static void check(PluginSecrets provider, String driver) throws DriverException {
        raise(provider.refusal(SecretRequests.of(secret(driver).getSpec(), null)));
    }

    private static void raise(Optional<String> reason) throws DriverException {
        if (reason.isPresent()) {
            throw new DriverException(reason.get());
        }
    }

    private SecretAnswer get(Secret secret, Task task) throws DriverException {
        SecretAnswer answer = secrets.get(SecretRequests.of(secret.getSpec(), task));
        raise(answer.reason());
        return answer;
    }

    private SecretAnswer get() throws DriverException {
        return get(secret("vault"), Task.newBuilder().setId("t1").build());
    }

    @Test
    void aValueIsForAllTasksUnlessThePluginSaysOtherwise() throws Exception {
        plugin.answers(GET, "{\"Value\": \"aHVudGVyMg==\", \"Err\": \"\"}");
        assertThat(get().value()).asString().isEqualTo("hunter2");
        assertThat(get().isReusable()).isTrue();
        plugin.answers(GET, "{\"Value\": \"aHVudGVyMg==\", \"DoNotReuse\": true}");
        assertThat(get().isReusable()).isFalse();
        assertThat(get().toString()).doesNotContain("hunter2");
    }

    @Test
    void anInstalledPluginIsFoundInTheFolderOfItsId() throws Exception {
        String id = "5f".repeat(32);
        String described = """
                {"Id": "%s", "Enabled": true,
                 "Config": {"Interface": {"Socket": "p.sock", "Types": ["docker.secretprovider/1.0"]}}}"""
                .formatted(id);
        try (FakePlugin engine = new FakePlugin(folder.resolve("engine"));
                FakePlugin installed = new FakePlugin(Files.createDirectory(folder.resolve(id)).resolve("p.sock"))) {
            engine.answers("plugins/acme/vault:2/json", described)
                    .answers("plugins/off/json", described.replace("true", "false"))
                    .answers("plugins/disks/json", described.replace("secretprovider", "volumedriver"));
            installed.says("Plugin.Activate", "HTTP/1.0 404 Not Found\r\n\r\n").answers(GET, "{\"Value\": \"aGk=\"}");

            assertThat(get(secret("acme/vault:2"), Task.getDefaultInstance()).value()).asString()
                    .isEqualTo("hi");
            assertThatThrownBy(() -> check(secrets, "off"))
                    .hasMessageEndingWith("start it with 'docker plugin enable'");
            assertThatThrownBy(() -> check(secrets, "disks")).hasMessage("plugin disks does not provide secrets");
            assertThatThrownBy(() -> check(secrets, "other")).hasMessage("plugin \"other\" not found");
        }
    }

    @Test
    void thePluginIsToldOfTheTask() throws Exception {
        plugin.answers(GET, "{\"Value\": \"aGk=\"}");
        Task.Builder task = Task.newBuilder().setId("t1").setServiceId("v1").setNodeId("n1").setSlot(3);
        task.getServiceAnnotationsBuilder().setName("web").putLabels("tier", "front");
        task.getSpecBuilder().getContainerBuilder().setImage("nginx").setHostname("www");
        EndpointSpec.Builder endpoint = task.getEndpointBuilder().getSpecBuilder();
        endpoint.setMode(EndpointSpec.ResolutionMode.DNSRR);
        endpoint.addPortsBuilder()
                .setName("http")
                .setProtocol(PortConfig.Protocol.UDP)
                .setTargetPort(80)
                .setPublishedPort(8080)
                .setPublishMode(PortConfig.PublishMode.HOST);
        get(secret("vault"), task.build());
        get();
        assertThat(JsonParser.parseString(plugin.requests.take())).isEqualTo(JsonParser.parseString("""
                {"SecretName": "pw", "SecretLabels": {"a": "1"}, "ServiceHostname": "www", "ServiceName": "web",
                 "ServiceID": "v1", "ServiceLabels": {"tier": "front"}, "TaskID": "t1", "TaskName": "web.3.t1",
                 "TaskImage": "nginx", "NodeID": "n1", "ServiceEndpointSpec": {"Mode": 1, "Ports": [
                     {"Name": "http", "Protocol": 1, "TargetPort": 80, "PublishedPort": 8080, "PublishMode": 1}]}}"""));
        assertThat(JsonParser.parseString(plugin.requests.take()).getAsJsonObject().keySet())
                .containsExactlyInAnyOrder("SecretName", "SecretLabels", "TaskID", "TaskName");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {
        "vault/vault.sock | ",
        "vault.spec       | unix://SOCKET",
        "vault.json       | {\"Name\": \"vault\", \"Addr\": \"unix://SOCKET\"}"
    })
    void aPluginIsFoundByItsSocketOrADescription(String file, String content) throws Exception {
        Path own = Files.createDirectory(folder.resolve("own"));
        Path found = own.resolve(file);
        Files.createDirectories(found.getParent());
        Path socket = content == null ? found : own.resolve("other");
        if (content != null) {
            Files.writeString(found, content.replace("SOCKET", socket.toString()) + "\n");
        }
        try (FakePlugin described = new FakePlugin(socket)) {
            check(new PluginSecrets(List.of(own), folder.resolve("engine"), Duration.ofMinutes(1)), "vault");
            described.answers("Plugin.Activate", "{\"Implements\": [\"VolumeDriver\"]}");
            assertThatThrownBy(() -> check(
                    new PluginSecrets(List.of(own), folder.resolve("engine"), Duration.ofMinutes(1)), "vault"))
                    .hasMessage("plugin vault does not provide secrets");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"nobody", "", "..", "../x/vault", "/vault", "vault\0"})
    void anotherNameIsNoPlugin(String name) {
        assertThatThrownBy(() -> check(secrets, name)).hasMessage("plugin \"" + name + "\" not found");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tcp://127.0.0.1:1", "unix://", "vault.sock", "%"})
    void aSpecFileNeedsTheAddressOfASocket(String address) throws Exception {
        Path spec = Files.writeString(folder.resolve("other.spec"), address);
        assertThatThrownBy(() -> check(secrets, "other"))
                .hasMessage(spec + " has to have the address of a unix socket (unix:///PATH)");
    }

    @Test
    void aFailureHasThePluginsWords() {
        plugin.answers(GET, "{\"Err\": \"sealed\\nsince yesterday\"}");
        assertThatThrownBy(this::get).hasMessage("plugin vault: sealed since yesterday");
        plugin.says(GET, "HTTP/1.0 500 Oops\r\n\r\n{\"Err\": \"no lease\"}");
        assertThatThrownBy(this::get).hasMessage("plugin vault: no lease");
        plugin.says(GET, "HTTP/1.0 500 Oops\r\n\r\nhunter2");
        assertThatThrownBy(this::get)
                .hasMessage("plugin vault answers SecretProvider.GetSecret with status 500 and no JSON object");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "{\"Value\": \"hunter2!\"}", "{\"Value\": [\"hunter2\", \"hunter2\"]}", "{\"Value\": {\"a\": \"hunter2\"}}",
        "{\"Value\": null}"
    })
    void aMalformedValueIsNotRepeated(String answer) {
        plugin.answers(GET, answer);
        assertThatThrownBy(this::get)
                .hasMessage("plugin vault sent a response that is not a secret")
                .hasNoCause();
    }

    @Test
    void anAnswerIsBounded() {
        plugin.answers(GET, "{\"Value\": \"" + Base64.getEncoder().encodeToString(new byte[512_000]) + "\"}");
        assertThatThrownBy(this::get).hasMessage("plugin vault gives 512000 bytes instead of 1 to 511999");
        plugin.says(GET, "HTTP/1.0 200 OK\r\n\r\n" + "x".repeat(2 << 20));
        assertThatThrownBy(this::get).hasMessageContaining("the answer is longer than 1048576 bytes");
        plugin.says(GET, "HTTP/1.0 200 OK\r\nContent-Length: 99\r\n\r\n{}");
        assertThatThrownBy(this::get).hasMessageContaining("its answer is not complete HTTP");
        plugin.says(GET, "HTTP/1.1 200 OK\r\n" + "A: b\r\n".repeat(20_000));
        assertThatThrownBy(this::get).hasMessageContaining("the headers of its answer are too long");

        plugin.says(GET, "HTTP/1.1 200 OK\r\nContent-Length: many\r\n\r\n");
        assertThatThrownBy(this::get).hasMessageContaining("its answer is not HTTP");

        plugin.says("Plugin.Activate", FakePlugin.SILENCE);
        secrets = new PluginSecrets(List.of(folder), folder.resolve("engine"), Duration.ofMillis(50));
        assertThatThrownBy(this::get).hasMessageContaining("no answer within 50 ms");
    }

    @Test
    void aPluginThatHasGoneIsNamed() throws Exception {
        plugin.close();
        assertThatThrownBy(this::get).hasMessageStartingWith("plugin vault at " + folder.resolve("vault.sock") + ": ");
    }
}
