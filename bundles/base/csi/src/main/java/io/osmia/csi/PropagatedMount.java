package io.osmia.csi;

import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import io.grpc.Status;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The only folder in which the mounts of a plugin of {@code docker plugin install} reach the machine (rule 9.5.3).
 *
 * @param onMachine the folder in the engine's data
 * @param inPlugin the same folder as the plugin sees it
 */
record PropagatedMount(Path onMachine, Path inPlugin) implements DriverPaths {

    /** The engine puts the socket of a plugin into a folder that is named by the plugin's id. */
    private static final Pattern SOCKET = Pattern.compile(".*/plugins/([0-9a-f]{64})/[^/]+");

    /**
     * The paths of the driver with this socket.
     *
     * @param mountTable the kernel's {@code mountinfo}, which shows the folder wherever the engine has its data
     */
    static DriverPaths of(Path socket, Path mountTable) throws IOException {
        Matcher plugin = SOCKET.matcher(socket.toRealPath().toString());
        if (!plugin.matches()) {
            return DriverPaths.SAME;
        }
        String id = plugin.group(1);
        Matcher mount = Pattern.compile("(?m)^(?:\\S+ ){4}(\\S*/plugins/" + id + "/propagated-mount) ")
                .matcher(new String(Files.readAllBytes(mountTable), StandardCharsets.UTF_8));
        if (!mount.find()) {
            throw refused(id,
                    "has no propagated mount that this node sees; enable the plugin, and run the node as root");
        }
        Path onMachine = Path.of(mount.group(1).replace("\\040", " "));
        return new PropagatedMount(onMachine, inPlugin(id, onMachine.resolveSibling("config.json")));
    }

    private static Path inPlugin(String id, Path file) throws IOException {
        try {
            if (JsonParser.parseString(Files.readString(file)) instanceof JsonObject saved
                    && saved.get("plugin") instanceof JsonObject plugin
                    && plugin.get("Config") instanceof JsonObject config
                    && config.get("PropagatedMount") instanceof JsonPrimitive path) {
                return Path.of("/").resolve(path.getAsString());
            }
        } catch (JsonParseException malformed) {
            // Reported below.
        }
        throw refused(id, "has no PropagatedMount in " + file);
    }

    private static DriverException refused(String id, String why) {
        return new DriverException(Status.Code.FAILED_PRECONDITION, "Docker's plugin " + id + " " + why);
    }

    @Override
    public void createFolder(Path folder) throws IOException {
        Path real = Files.createDirectories(onMachine.resolve(folder.getFileName()));
        if (Files.isSymbolicLink(folder) && Files.readSymbolicLink(folder).equals(real)) {
            return;
        }
        // A link to a former installation of the plugin, or an empty folder; one with entries is not deleted.
        Files.deleteIfExists(folder);
        Files.createDirectories(folder.getParent());
        Files.createSymbolicLink(folder, real);
    }

    @Override
    public String inDriver(Path entry) {
        return inPlugin.resolve(entry.subpath(entry.getNameCount() - 2, entry.getNameCount())).toString();
    }
}
