package io.osmia.shell.internal.registry;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.shell.internal.command.Failure;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The credentials that {@code docker login} and {@code podman login} have stored for the user of the command line.
 *
 * @param environment says where the files are. A shell inside a node has none of these variables, and so reads no files
 */
public record StoredCredentials(Map<String, String> environment) {

    /**
     * The credentials in the first file that has some.
     *
     * @param path repository in the registry, because Podman can have credentials for a part of a registry; may be empty
     */
    public Optional<RegistryAuth> find(String registry, String path) {
        return files().stream()
                .filter(Files::exists)
                .flatMap(file -> in(file, registry, path).stream())
                .findFirst();
    }

    private List<Path> files() {
        return Stream.of(
                file("REGISTRY_AUTH_FILE", ""),
                file("DOCKER_CONFIG", "config.json").or(() -> file("HOME", ".docker/config.json")),
                file("XDG_RUNTIME_DIR", "containers/auth.json").or(this::fileWithoutRuntimeFolder),
                file("XDG_CONFIG_HOME", "containers/auth.json").or(() -> file("HOME", ".config/containers/auth.json")))
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<Path> file(String variable, String below) {
        return Optional.ofNullable(environment.get(variable))
                .filter(value -> !value.isEmpty())
                .map(value -> Path.of(value, below));
    }

    /** Where Podman writes without {@code XDG_RUNTIME_DIR}, for example under sudo. */
    private Optional<Path> fileWithoutRuntimeFolder() {
        try {
            Object user = Files.getAttribute(Path.of("/proc/self"), "unix:uid");
            return file("HOME", "").map(home -> Path.of("/run/containers/" + user + "/auth.json"));
        } catch (IOException notLinux) {
            return Optional.empty();
        }
    }

    private Optional<RegistryAuth> in(Path file, String registry, String path) {
        try {
            String text = TextFile.text(file);
            JsonObject config = text.isBlank() ? new JsonObject() : JsonParser.parseString(text).getAsJsonObject();
            return helper(config, registry)
                    .flatMap(helper -> new CredentialHelper(helper, environment).get(registry))
                    .or(() -> entry(config, registry, path));
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(file, e));
        } catch (JsonParseException | IllegalStateException | IllegalArgumentException e) {
            // The exception's text is left out, because it may quote credentials.
            throw Failure
                    .refused(file + " is not a valid file with credentials; correct it, or remove it and log in again");
        }
    }

    private static Optional<String> helper(JsonObject config, String registry) {
        JsonObject helpers = section(config, "credHelpers");
        return Stream.concat(
                helpers.keySet().stream().filter(key -> covers(key, registry, "")).map(helpers::get),
                Stream.ofNullable(config.get("credsStore")))
                .map(name -> name instanceof JsonPrimitive text ? text.getAsString() : "")
                .findFirst()
                .filter(name -> !name.isEmpty());
    }

    /** The entry for the longest part of the image's name. */
    private static Optional<RegistryAuth> entry(JsonObject config, String registry, String path) {
        JsonObject entries = section(config, "auths");
        return entries.keySet().stream()
                .filter(key -> covers(key, registry, path))
                .sorted(Comparator.comparing((String key) -> pathOf(key).length()).reversed())
                .map(key -> RegistryAuth.of(section(entries, key)))
                .filter(auth -> !auth.equals(RegistryAuth.NONE))
                .findFirst();
    }

    /** @param key a registry, a registry with the start of a repository, or a URL whose path has no meaning */
    private static boolean covers(String key, String registry, String path) {
        String host = key.replaceFirst("^https?://", "").replaceFirst("/.*", "");
        return ImageReference.registry(host).filter(registry::equalsIgnoreCase).isPresent()
                && ("/" + path + "/").startsWith(pathOf(key) + "/");
    }

    private static String pathOf(String key) {
        return key.contains("://") || !key.contains("/") ? "" : key.substring(key.indexOf('/'));
    }

    private static JsonObject section(JsonObject parent, String name) {
        return parent.get(name) instanceof JsonObject section ? section : new JsonObject();
    }
}
