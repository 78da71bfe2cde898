package io.osmia.shell.internal.registry;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.shell.internal.command.Failure;
import io.osmia.text.VisibleText;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A program {@code docker-credential-NAME} that keeps credentials, for example in a keychain. It has no time limit, because it
 * may ask the user for a passphrase.
 */
record CredentialHelper(String name, Map<String, String> environment) {

    /** Under this address Docker stores the credentials for Docker Hub; Podman uses docker.io. */
    private static final String HUB = "https://index.docker.io/v1/";

    /** User name of an entry whose secret is an identity token. */
    private static final String TOKEN = "<token>";

    private static final int LONGEST_ANSWER = 1 << 20;

    Optional<RegistryAuth> get(String registry) {
        return registry.equals(ImageReference.DEFAULT_DOMAIN) ? ask(HUB).or(() -> ask(registry)) : ask(registry);
    }

    private String command() {
        return "docker-credential-" + name;
    }

    private Path program() {
        return Stream.of(environment.getOrDefault("PATH", "").split(":", -1))
                .filter(folder -> !folder.isEmpty())
                .map(folder -> Path.of(folder, command()))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(() -> Failure.refused("the credential helper " + command()
                        + " is not in the PATH; install it, or remove it from Docker's or Podman's configuration"));
    }

    private Optional<RegistryAuth> ask(String server) {
        try {
            ProgramResult helper = Program.of(program().toString(), "get").environment(environment).input(server)
                    .errorsTo(Redirect.INHERIT).limitOutput(LONGEST_ANSWER).run(Program.NO_TIME_LIMIT);
            String answer = helper.output();
            if (helper.succeeded()) {
                return credentials(answer);
            }
            if (answer.contains("credentials not found")) {
                return Optional.empty();
            }
            throw Failure.refused(command() + " fails for " + server + ": " + VisibleText.line(answer.strip()));
        } catch (IOException e) {
            throw Failure.refused(command() + " cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Failure.refused(command() + " was interrupted");
        }
    }

    private Optional<RegistryAuth> credentials(String answer) {
        try {
            JsonObject fields = JsonParser.parseString(answer).getAsJsonObject();
            String user = fields.get("Username") instanceof JsonPrimitive text ? text.getAsString() : "";
            String secret = fields.get("Secret") instanceof JsonPrimitive text ? text.getAsString() : "";
            return secret.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            user.equals(TOKEN) ? new RegistryAuth("", "", secret) : new RegistryAuth(user, secret, ""));
        } catch (JsonParseException | IllegalStateException e) {
            throw Failure.refused(command() + " does not answer with a JSON object");
        }
    }
}
