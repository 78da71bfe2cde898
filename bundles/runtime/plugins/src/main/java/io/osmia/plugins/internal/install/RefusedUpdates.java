package io.osmia.plugins.internal.install;

import io.osmia.os.DurableFiles;
import io.osmia.plugins.internal.jar.PluginJar;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the refusals of updates over a restart. A node that starts knows no tasks yet, so such a jar would pass its trial then. Used by one
 * thread at a time.
 */
final class RefusedUpdates {

    private static final Logger LOG = LoggerFactory.getLogger(RefusedUpdates.class);
    private static final String SUFFIX = ".refused";

    private final Path folder;

    /** @param folder gets a file with the reason for each refused digest */
    RefusedUpdates(Path folder) {
        this.folder = folder;
    }

    void add(PluginJar jar, String why) {
        try {
            DurableFiles.createDirectories(folder);
            DurableFiles.write(file(jar), why.getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn("plugin {}: cannot record that its jar was refused; remove the jar before this node restarts: {}",
                    jar, e.toString());
        }
    }

    Optional<String> reason(PluginJar jar) throws IOException {
        return Files.exists(file(jar)) ? Optional.of(new String(Files.readAllBytes(file(jar)), StandardCharsets.UTF_8))
                : Optional.empty();
    }

    /** Forgets the jars that have left the folder, or have passed since. */
    void retain(List<PluginJar> refused) throws IOException {
        if (!Files.isDirectory(folder)) {
            return;
        }
        List<Path> needed = refused.stream().map(this::file).toList();
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*" + SUFFIX)) {
            for (Path file : files) {
                if (!needed.contains(file)) {
                    DurableFiles.delete(file);
                }
            }
        }
    }

    private Path file(PluginJar jar) {
        return folder.resolve(jar.digest() + SUFFIX);
    }
}
