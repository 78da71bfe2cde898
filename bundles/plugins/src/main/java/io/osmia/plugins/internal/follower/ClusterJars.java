package io.osmia.plugins.internal.follower;

import io.osmia.plugins.internal.jar.AtomicFile;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.NotAPlugin;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.wire.osmia.DesiredPlugin;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of the jars that this node has because the cluster wants them, each with the change that brought it. Other nodes get
 * the jar from here, whatever becomes of the plugin on this node. The record also tells what somebody changed on this node
 * alone.
 *
 * @param folder where they are kept
 */
public record ClusterJars(Path folder) {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterJars.class);
    private static final String JAR = ".cluster";
    private static final String CHANGE = ".change";

    /**
     * A change of the cluster that has reached this node.
     *
     * @param id that of the change
     * @param digest of the jar that it brought
     */
    record Reached(String id, String digest) {}

    /** The last change of that bundle name. */
    public Optional<Reached> of(String symbolicName) {
        return read(folder.resolve(symbolicName + CHANGE));
    }

    private static Optional<Reached> read(Path file) {
        try {
            String[] words = Files.readString(file).strip().split(" ");
            return words.length == 2 ? Optional.of(new Reached(words[0], words[1])) : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        } catch (IOException e) {
            LOG.warn("plugins: cannot read {}: {}", file, e.toString());
            return Optional.empty();
        }
    }

    /** The change has reached this node: the jar is active. */
    void keep(DesiredPlugin wanted, PluginJar jar) throws IOException, NotAPlugin {
        Files.createDirectories(folder);
        AtomicFile.write(folder.resolve(jar.symbolicName() + JAR), JarReader.again(jar));
        AtomicFile.write(folder.resolve(jar.symbolicName() + CHANGE),
                (wanted.getChange() + " " + jar.digest()).getBytes(StandardCharsets.US_ASCII));
    }

    /** The cluster wants nothing of that plugin any more. */
    void forget(String symbolicName) throws IOException {
        Files.deleteIfExists(folder.resolve(symbolicName + CHANGE));
        Files.deleteIfExists(folder.resolve(symbolicName + JAR));
    }

    /** The file with that content. */
    public Optional<Path> find(String digest) throws IOException {
        if (!Files.isDirectory(folder)) {
            return Optional.empty();
        }
        try (DirectoryStream<Path> changes = Files.newDirectoryStream(folder, "*" + CHANGE)) {
            for (Path change : changes) {
                if (read(change).filter(reached -> reached.digest().equals(digest)).isPresent()) {
                    String name = change.getFileName().toString();
                    return Optional.of(folder.resolve(name.substring(0, name.length() - CHANGE.length()) + JAR));
                }
            }
        }
        return Optional.empty();
    }
}
