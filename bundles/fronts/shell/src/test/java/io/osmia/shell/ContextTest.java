package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.osmia.CommandSyntax;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which cluster a command uses. The saved one has no certificates, so its error shows that it was chosen. */
class ContextTest {

    @TempDir
    Path home;

    private Cli cli;

    @BeforeEach
    void useAContext() throws IOException {
        cli = new Cli();
        cli.environment.clear();
        cli.environment.put("HOME", home.toString());
        cli.run("context", "set", "prod", "127.0.0.1:1", "--certificates", "/of/prod");
        cli.run("context", "use", "prod");
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    @Test
    void flagsAndVariablesWinOverTheCurrentContext() {
        assertThat(cli.run("node", "ls").err()).contains("/of/prod");
        assertThat(cli.run("node", "ls", "--socket", cli.socket().toString()).code()).isZero();
        cli.environment.put("SWARM_SOCKET", cli.socket().toString());
        assertThat(cli.run("node", "ls").code()).isZero();
        cli.environment.putAll(Map.of("OSMIA_HOST", "127.0.0.1:1", "OSMIA_CERTIFICATES", "/of/variable"));
        assertThat(cli.run("node", "ls").err()).contains("/of/variable");
        assertThat(cli.run("--context", "prod", "node", "ls").err()).contains("/of/prod");
    }

    @Test
    void aMissingOrDamagedContextNeverFallsBackToAnotherCluster() throws IOException {
        assertThat(cli.run("--context", "prdo", "node", "ls").err()).contains("there is no context prdo");
        Files.writeString(home.resolve(".config/osmia/contexts/prod.json"), "{\"hosts\": [");
        assertThat(cli.run("node", "ls").err()).contains("prod.json", "osmia context rm prod");
        assertThat(cli.run("context", "rm", "prod").code()).isZero();
        assertThat(cli.run("context", "ls").out()).contains("default *").doesNotContain("prod");
    }

    @Test
    void aPluginCannotReplaceTheContextCommands() {
        cli.environment.put("SWARM_SOCKET", cli.socket().toString());
        cli.manager.commands.add(CommandSyntax.newBuilder().setName("context")
                .addSubcommands(CommandSyntax.newBuilder().setName("ls").setDescription("List the tenants.")).build());
        cli.run("context", "rm", "prod");

        assertThat(cli.run("context", "--help").out()).contains("List the contexts");
        assertThat(cli.reads).as("the calls of the cluster").isEmpty();
    }

    @Test
    void aFileFromAnotherEditorIsRead() throws IOException {
        Files.writeString(home.resolve(".config/osmia/context"), "prod\r\n", StandardCharsets.UTF_16);
        assertThat(cli.run("context", "ls").out()).contains("prod *");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ssh://-oProxyCommand=id", "ssh://-l@n1", "ssh://$(id)", "ssh://root:hunter2@n1",
        "ssh://2001:db8::1", "ssh://", "n1"})
    void whatIsNoLoginIsRefused(String host) {
        Cli.Result result = cli.run("context", "set", "other", host);
        assertThat(result.code()).isEqualTo(2);
        assertThat(result.err()).contains("ssh://").doesNotContain("hunter2");
    }

    @Test
    void aNameIsNoPath() {
        assertThat(cli.run("context", "set", "../other", "ssh://n1").err()).contains("cannot name a context");
    }
}
