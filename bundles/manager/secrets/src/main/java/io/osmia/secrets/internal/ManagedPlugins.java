package io.osmia.secrets.internal;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import io.osmia.secrets.DriverException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the plugins of {@code docker plugin install}. The socket of such a plugin is in a folder that is named by its id, and only
 * the engine knows the id.
 *
 * @param engine socket of the Docker Engine
 */
record ManagedPlugins(Path engine, List<Path> folders, Duration timeout) {

    /** The syntax of image references, without characters that could change the path of the request. */
    private static final Pattern NAME = Pattern.compile("(?!.*(\\.\\.|//))[a-zA-Z0-9][a-zA-Z0-9_.:/@-]{0,511}");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{64}");
    private static final int OK = 200;
    private static final int NOT_FOUND = 404;

    /** The socket of the plugin; empty when the engine has no plugin of this name. */
    Optional<Path> socket(String name, String capability) throws DriverException {
        List<Path> running = folders.stream().flatMap(ManagedPlugins::idFolders).toList();
        // Machines without such plugins need no engine.
        Optional<JsonObject> found =
                running.isEmpty() || !NAME.matcher(name).matches() ? Optional.empty() : inspect(name);
        if (found.isEmpty()) {
            return Optional.empty();
        }
        JsonObject plugin = found.get();
        if (!(plugin.get("Config") instanceof JsonObject config && config.get("Interface") instanceof JsonObject offer
                && String.valueOf(offer.get("Types")).contains("\"docker." + capability + "/"))) {
            throw new DriverException("plugin " + name + " does not provide secrets");
        }
        return Optional.of(running.stream()
                .filter(folder -> folder.getFileName().toString().equals(text(plugin, "Id")))
                .map(folder -> folder.resolve(text(offer, "Socket")))
                .filter(socket -> text(plugin, "Enabled").equals("true") && Files.exists(socket))
                .findFirst()
                .orElseThrow(() -> new DriverException(
                        "plugin " + name + " has no socket in " + folders + "; start it with 'docker plugin enable'")));
    }

    private static Stream<Path> idFolders(Path folder) {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> ID.matcher(file.getFileName().toString()).matches()).toList().stream();
        } catch (IOException absent) {
            return Stream.empty();
        }
    }

    private Optional<JsonObject> inspect(String name) throws DriverException {
        String failed = "plugin " + name + " cannot be looked up at the engine " + engine + ": ";
        try {
            PluginAnswer answer = PluginAnswer.to(engine, "GET /plugins/" + name + "/json", "", timeout);
            if (answer.status() == NOT_FOUND) {
                return Optional.empty();
            }
            if (answer.status() != OK) {
                throw new DriverException(failed + "status " + answer.status());
            }
            return Optional.ofNullable(
                    new Gson().fromJson(new String(answer.body(), StandardCharsets.UTF_8), JsonObject.class));
        } catch (IOException | JsonParseException e) {
            throw new DriverException(failed + e.getMessage());
        }
    }

    private static String text(JsonObject object, String field) {
        return object.get(field) instanceof JsonPrimitive value ? value.getAsString() : "";
    }
}
