package io.osmia.plugins.internal.install;

import com.google.common.base.Suppliers;
import io.osmia.os.DurableFiles;
import io.osmia.plugins.internal.jar.PluginHeaders;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.PluginKind;
import java.io.IOException;
import java.io.Reader;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import org.osgi.framework.Version;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which of the node's own jars the bundles in the framework's cache came from. If a jar is damaged while the
 * node is down, its former content stays active, as on a running node. The record is deleted together with the cache.
 *
 * @param file the file of the record
 */
public record JarOrigins(Path file) {

    private static final Logger LOG = LoggerFactory.getLogger(JarOrigins.class);

    /** Fields of a line: version, kind, name, digest and file. The file comes last, because it may contain spaces. */
    private static final int FIELDS = 5;

    /** The recorded jars; none when the file cannot be read. */
    List<PluginJar> read() {
        Properties lines = load();
        List<PluginJar> jars = new ArrayList<>();
        for (String symbolicName : lines.stringPropertyNames()) {
            String[] fields = lines.getProperty(symbolicName).split(" ", FIELDS);
            try {
                jars.add(new PluginJar(
                        Path.of(fields[4]), false, symbolicName, Version.parseVersion(fields[0]),
                        PluginKind.labelled(fields[1]), fields[2],
                        PluginHeaders.NOTHING, Suppliers.ofInstance(fields[3])));
            } catch (IndexOutOfBoundsException | IllegalArgumentException e) {
                LOG.warn("plugins: {} has a damaged entry for plugin {}, which is ignored", file, symbolicName);
            }
        }
        return jars;
    }

    private Properties load() {
        Properties lines = new Properties();
        if (Files.exists(file)) {
            try (Reader in = Files.newBufferedReader(file)) {
                lines.load(in);
            } catch (IOException | IllegalArgumentException e) {
                LOG.warn("plugins: cannot read {}: {}", file, e.toString());
            }
        }
        return lines;
    }

    void write(Collection<PluginJar> active) {
        Properties lines = new Properties();
        for (PluginJar jar : active) {
            if (!jar.shipped()) {
                lines.setProperty(
                        jar.symbolicName(),
                        String.join(" ", jar.version().toString(), jar.kind(), jar.name(), jar.digest(),
                                jar.file().toString()));
            }
        }
        if (lines.equals(load())) {
            return;
        }
        StringWriter text = new StringWriter();
        try {
            lines.store(text, null);
            DurableFiles.write(file, text.toString().getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            LOG.warn("plugins: cannot write {}: {}", file, e.toString());
        }
    }
}
