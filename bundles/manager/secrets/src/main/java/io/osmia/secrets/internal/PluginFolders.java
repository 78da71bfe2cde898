package io.osmia.secrets.internal;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.secrets.DriverException;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds plugins as Docker does: {@code NAME.sock} is the socket, {@code NAME.spec} has its address and {@code NAME.json} a
 * description with its address. Each may be in a folder of the plugin's name.
 */
record PluginFolders(List<Path> folders) {

    /** Excludes names that could lead out of the plugin folders. */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]*");

    private static final int LARGEST_FILE_KIB = 16;

    /** The socket of the plugin, if there is such a file. */
    Optional<Path> socket(String plugin) throws DriverException {
        if (NAME.matcher(plugin).matches()) {
            for (Path folder : folders) {
                for (Path place : List.of(folder, folder.resolve(plugin))) {
                    Path socket = place.resolve(plugin + ".sock");
                    Path spec = place.resolve(plugin + ".spec");
                    Path json = place.resolve(plugin + ".json");
                    if (Files.exists(socket)) {
                        return Optional.of(socket);
                    } else if (Files.exists(spec)) {
                        return Optional.of(socket(spec, text(spec).strip()));
                    } else if (Files.exists(json)) {
                        return Optional.of(socket(json, address(json)));
                    }
                }
            }
        }
        return Optional.empty();
    }

    private static String text(Path file) throws DriverException {
        try (InputStream in = Files.newInputStream(file)) {
            return TextFile.text(in, LARGEST_FILE_KIB);
        } catch (IOException e) {
            throw new DriverException(FileErrors.text(file, e));
        }
    }

    private static String address(Path json) throws DriverException {
        try {
            JsonObject spec = JsonParser.parseString(text(json)).getAsJsonObject();
            return spec.has("Addr") ? spec.get("Addr").getAsString() : "";
        } catch (JsonParseException | IllegalStateException | UnsupportedOperationException e) {
            throw new DriverException(json + " is not the description of a plugin");
        }
    }

    private static Path socket(Path file, String address) throws DriverException {
        try {
            URI uri = URI.create(address);
            if ("unix".equals(uri.getScheme()) && uri.getPath() instanceof String path && path.startsWith("/")) {
                return Path.of(path);
            }
        } catch (IllegalArgumentException e) {
            // Reported below.
        }
        throw new DriverException(file + " has to have the address of a unix socket (unix:///PATH)");
    }
}
