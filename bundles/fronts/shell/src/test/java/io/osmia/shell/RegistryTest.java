package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.RegistryAuth;
import io.osmia.shell.internal.registry.StoredCredentials;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.swarmkit.RemoveSecretRequest;
import io.osmia.wire.swarmkit.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code osmia registry}, and the files and helpers of Docker and Podman. */
class RegistryTest {

    private static final RegistryAuth ANNA = new RegistryAuth("anna", "hunter:2", "");
    private static final String ANNAS_ENTRY = "{\"auth\": \"YW5uYTpodW50ZXI6Mg==\"}";

    private Cli cli;

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
        cli.environment.put("HOME", cli.folder().toString());
        cli.environment.put("XDG_RUNTIME_DIR", cli.folder().resolve("run").toString());
        cli.environment.put("PATH", cli.folder().resolve("bin").toString());
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private Path write(String name, String text) throws IOException {
        Path file = cli.folder().resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }

    private Optional<RegistryAuth> stored(String registry, String path) {
        return new StoredCredentials(cli.environment).find(registry, path);
    }

    @Test
    void loginSendsThePasswordWithoutByteOrderMarkAndLineEnd() {
        cli.input = "\ufeffhunter:2\r\n";
        cli.prints("one.example:5000\n",
                "registry", "login", "https://One.example:5000/v2/", "-u", "anna", "--password-stdin", "--no-verify");
        LoginRequest login = cli.manager.registries.logins.getFirst();
        assertThat(login.getRegistry()).isEqualTo("one.example:5000");
        assertThat(login.getSkipVerification()).isTrue();
        assertThat(RegistryAuth.decode(login.getRegistryAuth())).contains(ANNA);
    }

    @Test
    void anIncompleteLoginSaysWhatIsMissing() {
        assertThat(cli.refusal(2, "registry", "login", "-u", "anna")).contains("--password-stdin");
        assertThat(cli.refusal(2, "registry", "login", "-u", "anna", "--password-stdin")).contains("no password");
        assertThat(cli.refusal(2, "registry", "login", "anna")).contains("'anna' is not a registry");
        assertThat(cli.refusal(1, "registry", "login")).contains("no credentials for docker.io");
        assertThat(cli.manager.registries.logins).isEmpty();
    }

    @Test
    void loginsAreListedAndRemoved() {
        Secret.Builder secret = Secret.newBuilder().setId("login1");
        secret.getSpecBuilder().getAnnotationsBuilder().setName("registry/one.example");
        cli.control.secrets.add(secret.build());
        assertThat(cli.run("registry", "ls").out()).containsPattern("login1 +one.example");

        assertThat(cli.refusal(1, "registry", "logout")).contains("no credentials for docker.io");
        cli.prints("one.example\n", "registry", "logout", "one.example");
        assertThat(cli.control.onlyChange(RemoveSecretRequest.class).getSecretId()).isEqualTo("login1");
    }

    @ParameterizedTest
    @CsvSource({
        ".docker/config.json,          https://index.docker.io/v1/, docker.io",
        ".docker/config.json,          https://one.example/a/b,     one.example",
        "run/containers/auth.json,     docker.io,                   docker.io",
        ".config/containers/auth.json, one.example:5000,            one.example:5000"})
    void loginTakesWhatDockerOrPodmanHasStored(String file, String key, String registry) throws IOException {
        write(file, "{\"auths\": {\"other.example\": {\"auth\": \"YTpi\"}, \"" + key + "\": " + ANNAS_ENTRY + "}}");
        cli.prints(registry + "\n", "registry", "login", registry);
        assertThat(RegistryAuth.decode(cli.manager.registries.logins.getFirst().getRegistryAuth())).contains(ANNA);
    }

    @Test
    void theEntryForTheLongestPartOfTheNameCounts() throws IOException {
        write(".docker/config.json", "{\"auths\": {\"one.example\": {}}}");
        write("run/containers/auth.json",
                "{\"auths\": {\"one.example\": {\"auth\": \"YTpi\"}, \"one.example/team\": " + ANNAS_ENTRY + "}}");
        assertThat(stored("one.example", "team/app")).contains(ANNA);
        assertThat(stored("one.example", "teams/app")).contains(new RegistryAuth("a", "b", ""));
        assertThat(stored("one.example:5000", "team/app")).isEmpty();
    }

    @Test
    void credentialHelpersAreAsked() throws IOException {
        write(".docker/config.json", """
                {"credsStore": "test", "credHelpers": {"absent.example": "absent"}}""");
        Files.setPosixFilePermissions(write("bin/docker-credential-test", """
                #!/bin/sh
                read -r server
                case "$1 $server" in
                  "get https://index.docker.io/v1/") echo '{"Username": "anna", "Secret": "hunter:2"}' ;;
                  "get token.example") echo '{"Username": "<token>", "Secret": "t"}' ;;
                  "get locked.example") echo 'the keychain is locked'; exit 1 ;;
                  *) echo 'credentials not found in native keychain'; exit 1 ;;
                esac
                """), PosixFilePermissions.fromString("rwx------"));
        assertThat(stored("docker.io", "")).contains(ANNA);
        assertThat(stored("token.example", "")).contains(new RegistryAuth("", "", "t"));
        assertThat(stored("other.example", "")).isEmpty();
        assertThat(cli.refusal(1, "registry", "login", "locked.example")).endsWith("the keychain is locked");
        assertThat(cli.refusal(1, "registry", "login", "absent.example"))
                .contains("docker-credential-absent is not in the PATH");
    }

    @Test
    void aBrokenFileIsNamedAndNotQuoted() throws IOException {
        Path file = write(".docker/config.json", "[\"hunter2\"]");
        assertThat(cli.refusal(1, "registry", "login")).startsWith(file + " is not a valid").doesNotContain("hunter2");
    }
}
