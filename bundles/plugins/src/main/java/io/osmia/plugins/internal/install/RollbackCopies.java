package io.osmia.plugins.internal.install;

import io.osmia.plugins.internal.jar.AtomicFile;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.NotAPlugin;
import io.osmia.plugins.internal.jar.PluginJar;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies of the node's own jars, for the way back: of each name the one that is active and the one before it. A jar that is
 * copied over in the plugins folder is lost there.
 *
 * @param folder where they are kept
 */
public record RollbackCopies(Path folder) {

    private static final Logger LOG = LoggerFactory.getLogger(RollbackCopies.class);

    /** The jar has become the active one of its name. */
    public void activated(PluginJar jar) {
        try {
            Files.createDirectories(folder);
            byte[] bytes = JarReader.again(jar);
            Path current = current(jar.symbolicName());
            if (Files.exists(current) && !isCopy(current, jar)) {
                Files.move(current, former(jar.symbolicName()), StandardCopyOption.ATOMIC_MOVE);
            }
            AtomicFile.write(current, bytes);
        } catch (IOException | NotAPlugin e) {
            LOG.warn("plugin {}: no copy of it can be kept for a way back: {}", jar, e.getMessage());
        }
    }

    /** Whether the jar is the active one of its name, or the one before. */
    boolean has(PluginJar jar) {
        try {
            return isCopy(current(jar.symbolicName()), jar) || isCopy(former(jar.symbolicName()), jar);
        } catch (IOException e) {
            LOG.warn("plugin {}: its copies cannot be read: {}", jar, e.getMessage());
            return false;
        }
    }

    private static boolean isCopy(Path file, PluginJar jar) throws IOException {
        return Files.exists(file) && JarReader.sha256(Files.readAllBytes(file)).equals(jar.digest());
    }

    /** The node has no jar of that name any more. */
    void removed(String symbolicName) {
        try {
            if (Files.exists(current(symbolicName))) {
                Files.move(current(symbolicName), former(symbolicName), StandardCopyOption.ATOMIC_MOVE);
            }
        } catch (IOException e) {
            LOG.warn("plugin {}: no copy of it can be kept for a way back: {}", symbolicName, e.getMessage());
        }
    }

    /** The way back leads to the shipped jar now, which needs no copy. */
    void forgetFormer(String symbolicName) {
        try {
            // With a current copy, the shipped jar has only stood in while the node's own one could not start.
            if (!Files.exists(current(symbolicName))) {
                Files.deleteIfExists(former(symbolicName));
            }
        } catch (IOException e) {
            LOG.warn("plugin {}: an outdated copy cannot be deleted: {}", symbolicName, e.getMessage());
        }
    }

    /** What was active before; empty when there was none, or it cannot be read. */
    Optional<PluginJar> formerOf(String symbolicName) {
        try {
            Path former = former(symbolicName);
            return Files.exists(former)
                    ? Optional.of(JarReader.read(former, false)).filter(jar -> jar.symbolicName().equals(symbolicName))
                    : Optional.empty();
        } catch (NotAPlugin e) {
            LOG.warn("plugin {}: the copy for the way back is damaged: {}", symbolicName, e.getMessage());
            return Optional.empty();
        }
    }

    private Path current(String symbolicName) {
        return folder.resolve(symbolicName + ".current");
    }

    private Path former(String symbolicName) {
        return folder.resolve(symbolicName + ".former");
    }
}
