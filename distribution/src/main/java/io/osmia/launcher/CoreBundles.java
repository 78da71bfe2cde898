package io.osmia.launcher;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.connect.ConnectContent;
import org.osgi.framework.connect.ConnectModule;
import org.osgi.framework.connect.ModuleConnector;

/**
 * Presents the jars of {@code system/} to the framework as bundles whose classes come from the class path (OSGi
 * Connect). The JVM's class cache stores such classes already linked; it cannot do that for a bundle's own class
 * loader. Plugins are ordinary bundles, and see only the packages that they import.
 */
final class CoreBundles implements ModuleConnector {

    static final String LOCATION = "system:";

    private final Map<String, ConnectModule> modules = new HashMap<>();

    /**
     * Opens all jars for the life of the process. A node therefore keeps its classes when an upgrade renames new files
     * over the old ones.
     *
     * @param jars the jars by file name; they have to be on the class path
     */
    CoreBundles(Map<String, Path> jars) throws IOException {
        // The class loader opens a jar when a search first reaches it. A search that finds nothing reaches all.
        ClassLoader.getSystemResource("io/osmia/launcher/absent");
        for (Map.Entry<String, Path> jar : jars.entrySet()) {
            Content content = new Content(new ZipFile(jar.getValue().toFile()));
            modules.put(LOCATION + jar.getKey(), () -> content);
        }
    }

    @Override
    public void initialize(File storage, Map<String, String> configuration) {}

    @Override
    public Optional<ConnectModule> connect(String location) {
        return Optional.ofNullable(modules.get(location));
    }

    @Override
    public Optional<BundleActivator> newBundleActivator() {
        return Optional.empty();
    }

    private record Content(ZipFile jar) implements ConnectContent {

        /** Empty, so that the framework reads the manifest. */
        @Override
        public Optional<Map<String, String>> getHeaders() {
            return Optional.empty();
        }

        @Override
        public Iterable<String> getEntries() {
            return jar.stream().map(ZipEntry::getName).toList();
        }

        @Override
        public Optional<ConnectEntry> getEntry(String path) {
            return Optional.ofNullable(jar.getEntry(path)).map(entry -> new Entry(jar, entry));
        }

        @Override
        public Optional<ClassLoader> getClassLoader() {
            return Optional.of(ClassLoader.getSystemClassLoader());
        }

        @Override
        public void open() {}

        @Override
        public void close() {}
    }

    private record Entry(ZipFile jar, ZipEntry entry) implements ConnectContent.ConnectEntry {

        @Override
        public String getName() {
            return entry.getName();
        }

        @Override
        public long getContentLength() {
            return entry.getSize();
        }

        @Override
        public long getLastModified() {
            return entry.getTime();
        }

        @Override
        public InputStream getInputStream() throws IOException {
            return jar.getInputStream(entry);
        }
    }
}
