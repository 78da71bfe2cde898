package io.osmia.embed.internal;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.osgi.framework.Constants;
import org.osgi.framework.connect.ConnectContent;

/**
 * A jar on the class path as the content of a bundle (OSGi Connect). It stays open for the life of the process, and shares its file
 * descriptor with the class loader.
 *
 * @param headers those of the manifest, without the requirements. All core bundles have one class loader, so wires between them
 *     would have no effect; they would cost start time, and refuse a program's own versions of libraries
 */
record CoreJar(Path path, ZipFile zip, Map<String, String> headers) implements ConnectContent {

    static final ClassLoader LOADER = Objects.requireNonNull(CoreJar.class.getClassLoader());

    static CoreJar open(Path path) throws IOException {
        ZipFile zip = new ZipFile(path.toFile());
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        ZipEntry entry = zip.getEntry(JarFile.MANIFEST_NAME);
        if (entry != null) {
            try (InputStream in = zip.getInputStream(entry)) {
                mainSection(in).getMainAttributes().forEach((key, value) -> headers.put("" + key, "" + value));
            }
        }
        headers.remove(Constants.IMPORT_PACKAGE);
        headers.remove(Constants.DYNAMICIMPORT_PACKAGE);
        headers.remove(Constants.REQUIRE_CAPABILITY);
        return new CoreJar(path, zip, headers);
    }

    /** The other sections of a signed jar have a megabyte of digests. */
    private static Manifest mainSection(InputStream in) throws IOException {
        byte[] bytes = in.readAllBytes();
        int end = new String(bytes, StandardCharsets.ISO_8859_1).indexOf("\r\n\r\n");
        return new Manifest(new ByteArrayInputStream(bytes, 0, end < 0 ? bytes.length : end + 2));
    }

    /** The symbolic name; empty for a jar that is no bundle. */
    String name() {
        return headers.getOrDefault(Constants.BUNDLE_SYMBOLICNAME, "").split(";", 2)[0].strip();
    }

    boolean isPlugin() {
        return headers.containsKey("Osmia-Plugin");
    }

    String location() {
        return "system:" + path.getFileName();
    }

    @Override
    public Optional<Map<String, String>> getHeaders() {
        return Optional.of(headers);
    }

    @Override
    public Iterable<String> getEntries() {
        return zip.stream().map(ZipEntry::getName).toList();
    }

    @Override
    public Optional<ConnectEntry> getEntry(String name) {
        return Optional.ofNullable(zip.getEntry(name)).map(entry -> new Entry(zip, entry));
    }

    @Override
    public Optional<ClassLoader> getClassLoader() {
        return Optional.of(LOADER);
    }

    @Override
    public void open() {}

    @Override
    public void close() {}

    private record Entry(ZipFile jar, ZipEntry entry) implements ConnectEntry {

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
