package io.osmia.agent.internal.space;

import com.google.gson.JsonElement;
import io.osmia.wire.engine.EngineInfo;
import io.osmia.wire.engine.GoJson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Where an engine stores its files.
 *
 * @param data has the volumes and the logs
 * @param images may be the same folder
 */
record EngineFolders(Path data, Path images) {

    static final Path CONTAINERD_CONFIG = Path.of("/etc/containerd/config.toml");

    private static final Pattern ROOT = Pattern.compile("\\s*root\\s*=\\s*[\"'](/[^\"']*)[\"'].*");

    /** A snap has its own root file system, with these folders of the machine. */
    private static final List<String> SHARED_WITH_SNAPS =
            List.of("/home", "/root", "/media", "/mnt", "/run", "/var/snap");

    /** @param info the engine's answer to {@code /info} */
    static Optional<EngineFolders> of(JsonElement info, Path containerdConfig) throws IOException {
        Path data = Path.of(GoJson.text(info, "DockerRootDir"));
        if (!data.isAbsolute()) {
            return Optional.empty();
        }
        Path images = usesSystemsContainerd(info, data) ? containerdRoot(containerdConfig) : data;
        // A node in a container may see only Docker's folder.
        return Optional.of(new EngineFolders(data, Files.exists(images) ? images : data));
    }

    /** A containerd that Docker has started itself is inside Docker's folder. Older engines do not name the socket. */
    private static boolean usesSystemsContainerd(JsonElement info, Path data) {
        String socket = GoJson.text(GoJson.member(info, "Containerd"), "Address");
        return EngineInfo.hasContainerdStore(info)
                && (socket.isEmpty() ? data.startsWith("/var/lib/docker")
                        : socket.matches("(unix://)?(/var)?/run/containerd/containerd\\.sock"));
    }

    private static Path containerdRoot(Path config) throws IOException {
        List<String> lines =
                Files.isReadable(config) ? Files.readAllLines(config, StandardCharsets.ISO_8859_1) : List.of();
        for (String line : lines) {
            Matcher root = ROOT.matcher(line);
            if (root.matches()) {
                return Path.of(root.group(1));
            }
            if (line.strip().startsWith("[")) { // the tables of plugins have keys of the same name
                break;
            }
        }
        return Path.of("/var/lib/containerd");
    }

    /** Why the engine cannot mount the files that the node writes for tasks. */
    Optional<String> objectionTo(Path stateDir) {
        return data.startsWith("/var/snap") && SHARED_WITH_SNAPS.stream().noneMatch(stateDir::startsWith)
                ? Optional
                        .of("Docker is a snap and cannot see the state directory, so tasks with networks cannot start;"
                                + " install the package docker.io or docker-ce instead")
                : Optional.empty();
    }
}
