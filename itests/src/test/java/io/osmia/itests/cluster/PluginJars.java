package io.osmia.itests.cluster;

import io.osmia.api.secrets.SecretProvider;
import io.osmia.itests.broken.TierPlugin;
import io.osmia.itests.harness.Distribution;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Enumeration;
import java.util.Map;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/** Creates modified versions of shipped plugins, like a vendor's updates. */
public final class PluginJars {

    private PluginJars() {}

    public static Path shipped(String name) {
        return Distribution.HOME.resolve("plugins").resolve(name);
    }

    /** The same bundle with another version. */
    public static byte[] withVersion(Path jar, String version) throws IOException {
        return withHeader(jar, "Bundle-Version", version);
    }

    /** The same bundle with another header in its manifest. */
    public static byte[] withHeader(byte[] jar, String header, String value) throws IOException {
        Path copy = Files.createTempFile("osmia-plugin-", ".jar");
        try {
            return withHeader(Files.write(copy, jar), header, value);
        } finally {
            Files.delete(copy);
        }
    }

    private static byte[] withHeader(Path jar, String header, String value) throws IOException {
        return with(jar, Map.of(header, value), Map.of());
    }

    /** The same bundle with other headers in its manifest and additional files. */
    public static byte[] with(Path jar, Map<String, String> headers, Map<String, byte[]> more) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarFile in = new JarFile(jar.toFile())) {
            Manifest manifest = new Manifest(in.getManifest());
            headers.forEach(manifest.getMainAttributes()::putValue);
            try (JarOutputStream out = new JarOutputStream(bytes, manifest)) {
                Enumeration<JarEntry> entries = in.entries();
                while (entries.hasMoreElements()) {
                    JarEntry entry = entries.nextElement();
                    if (!entry.getName().equals(JarFile.MANIFEST_NAME) && !more.containsKey(entry.getName())) {
                        out.putNextEntry(new JarEntry(entry.getName()));
                        try (InputStream content = in.getInputStream(entry)) {
                            content.transferTo(out);
                        }
                        out.closeEntry();
                    }
                }
                for (Map.Entry<String, byte[]> entry : more.entrySet()) {
                    out.putNextEntry(new JarEntry(entry.getKey()));
                    out.write(entry.getValue());
                    out.closeEntry();
                }
            }
        }
        return bytes.toByteArray();
    }

    /** Name of the class file in a jar. */
    public static String entry(Class<?> type) {
        return type.getName().replace('.', '/') + ".class";
    }

    /** The class file. */
    public static byte[] code(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream("/" + entry(type))) {
            return Objects.requireNonNull(in, type.getName()).readAllBytes();
        }
    }

    /** Copies the jar under a temporary name first and then renames it, like a careful operator. */
    public static void put(Path folder, String name, byte[] jar) throws IOException {
        Path temporary = folder.resolve("." + name + ".part");
        Files.write(temporary, jar);
        Files.move(temporary, folder.resolve(name), StandardCopyOption.ATOMIC_MOVE);
    }

    /** A jar of {@link TierPlugin}. */
    static Path tier(Path dir, String kind, Class<?> type, String version, String word) throws IOException {
        return Files.write(dir.resolve("tier-" + version + ".jar"), with(
                shipped("osmia-strategy-random.jar"),
                Map.of("Bundle-SymbolicName", "tier", "Bundle-Version", version, "Osmia-Plugin", kind + ";name=tier",
                        "Osmia-Spi", type == SecretProvider.class ? "[1.0,2)" : "[1.1,2)",
                        "Service-Component", "tier.xml", "DynamicImport-Package", "*"),
                Map.of("tier.xml",
                        TierPlugin.COMPONENT.formatted(word, type.getName()).getBytes(StandardCharsets.UTF_8),
                        "OSGI-INF/metatype/c.xml", TierPlugin.METATYPE.formatted(word).getBytes(StandardCharsets.UTF_8),
                        entry(TierPlugin.class), code(TierPlugin.class))));
    }
}
