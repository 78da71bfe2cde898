package io.osmia.shell.internal.command;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.os.DurableFiles;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The user's contexts: a file for each in {@code ~/.config/osmia/contexts}, and the name of the current one beside that folder. */
public record ContextFiles(Map<String, String> environment) {

    public static final String VARIABLE = "OSMIA_CONTEXT";
    /** Stands for the node of this machine. */
    public static final String LOCAL = "default";

    private static final String NAME = "[A-Za-z0-9][A-Za-z0-9_.-]{0,62}";
    private static final String SUFFIX = ".json";

    /** The name in the variable, else the one from {@code context use}; empty for {@link #LOCAL}. */
    public Optional<String> current() {
        String name = environment.getOrDefault(VARIABLE, "");
        return name.isEmpty() ? used() : named(name);
    }

    public Optional<String> used() {
        Path file = folder().resolveSibling("context");
        return Files.exists(file) ? named(read(file).strip()) : Optional.empty();
    }

    static Optional<String> named(String name) {
        return name.isEmpty() || name.equals(LOCAL) ? Optional.empty() : Optional.of(name);
    }

    public void use(String name) {
        write(folder().resolveSibling("context"), name);
    }

    public boolean has(String name) {
        return Files.exists(file(name));
    }

    public NamedContext get(String name) {
        if (!has(name)) {
            throw Failure.refused("there is no context " + name + "; 'osmia context ls' lists them");
        }
        try {
            JsonObject json = JsonParser.parseString(read(file(name))).getAsJsonObject();
            if (json.get("hosts") instanceof JsonArray hosts && !hosts.isEmpty()) {
                return new NamedContext(name, hosts.asList().stream().map(JsonElement::getAsString).toList(),
                        text(json, "certificates"), text(json, "cluster"),
                        json.has("initializing"));
            }
            throw damaged(name);
        } catch (IllegalStateException | UnsupportedOperationException | JsonParseException e) {
            throw damaged(name);
        }
    }

    private static String text(JsonObject json, String key) {
        return json.has(key) ? json.get(key).getAsString() : "";
    }

    private Failure damaged(String name) {
        return Failure.refused(
                file(name) + " is not a valid context file (JSON with a list of hosts); correct it, or run"
                        + " 'osmia context rm " + name + "'");
    }

    public List<String> names() {
        return Stream.ofNullable(folder().toFile().list()).flatMap(Stream::of)
                .filter(file -> file.matches(NAME + "\\" + SUFFIX))
                .map(file -> file.substring(0, file.length() - SUFFIX.length())).sorted().toList();
    }

    public void put(NamedContext context) {
        JsonObject json = new JsonObject();
        json.add("hosts", new Gson().toJsonTree(context.hosts()));
        json.addProperty("certificates", context.certificates());
        json.addProperty("cluster", context.clusterId());
        if (context.initializing()) {
            json.addProperty("initializing", true);
        }
        write(file(context.name()), json.toString());
    }

    public void remove(String name) {
        try {
            Files.delete(file(name));
        } catch (IOException e) {
            throw Failure.refused("context " + name + ": " + FileErrors.text(file(name), e));
        }
    }

    private Path file(String name) {
        if (!name.matches(NAME) || name.equals(LOCAL)) {
            throw Failure.usage("'" + name
                    + "' cannot name a context; use up to 63 letters, digits, '-', '_' and '.', but not " + LOCAL);
        }
        return folder().resolve(name + SUFFIX);
    }

    private Path folder() {
        String config = environment.getOrDefault("XDG_CONFIG_HOME", "");
        return config.startsWith("/") ? Path.of(config, "osmia/contexts")
                : Path.of(environment.getOrDefault("HOME", "/nonexistent"), ".config/osmia/contexts");
    }

    private static String read(Path file) {
        try {
            return TextFile.text(file);
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(file, e));
        }
    }

    private void write(Path file, String line) {
        try {
            Files.createDirectories(folder());
            // Commands that run at once must not share a temporary file.
            DurableFiles.write(file, ".new-" + ProcessHandle.current().pid(),
                    (line + "\n").getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(file, e));
        }
    }
}
