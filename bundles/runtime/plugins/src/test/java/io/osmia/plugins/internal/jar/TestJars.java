package io.osmia.plugins.internal.jar;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarInputStream;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.osgi.framework.Constants;

/** Makes jars of plugins. */
public final class TestJars {

    private TestJars() {}

    public static byte[] withClass(Class<?> type, byte[] jar) throws IOException {
        String name = type.getName().replace('.', '/') + ".class";
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarInputStream in = new JarInputStream(new ByteArrayInputStream(jar));
                JarOutputStream out = new JarOutputStream(bytes, in.getManifest());
                InputStream code = TestJars.class.getResourceAsStream("/" + name)) {
            for (JarEntry present = in.getNextJarEntry(); present != null; present = in.getNextJarEntry()) {
                out.putNextEntry(new JarEntry(present.getName()));
                in.transferTo(out);
            }
            out.putNextEntry(new JarEntry(name));
            out.write(code.readAllBytes());
        }
        return bytes.toByteArray();
    }

    public static byte[] jar(String version) throws IOException {
        return jar(version, Map.of());
    }

    public static byte[] jar(String version, Map<String, String> more) throws IOException {
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.putValue(Constants.BUNDLE_MANIFESTVERSION, "2");
        attributes.putValue(Constants.BUNDLE_SYMBOLICNAME, "test.spread");
        attributes.putValue(Constants.BUNDLE_VERSION, version);
        attributes.putValue(JarReader.HEADER, "strategy;name=spread");
        attributes.putValue(PluginHeaders.SPI, "[1.0,2)");
        attributes.putValue(PluginHeaders.EXECUTOR, "process");
        attributes.putValue(PluginHeaders.HANDLE_VERSIONS, "1");
        more.forEach(attributes::putValue);
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JarOutputStream out = new JarOutputStream(bytes, manifest)) {
            out.putNextEntry(new JarEntry("content.txt"));
            out.write(("content of version " + version + "\n").repeat(100)
                    .getBytes(java.nio.charset.StandardCharsets.UTF_8));
            out.closeEntry();
        }
        return bytes.toByteArray();
    }
}
