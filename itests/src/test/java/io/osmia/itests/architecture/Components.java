package io.osmia.itests.architecture;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Reads the descriptions of OSGi components, which only the packaged bundles have. */
final class Components {

    static final Path BUNDLES = Path.of("../distribution/target/osmia/system");

    private static final Pattern PROVIDED = Pattern.compile("<provide interface=\"([^\"]+)");
    private static final Pattern REQUIRED =
            Pattern.compile("<reference (?![^>]*cardinality=\"0)[^>]*interface=\"([^\"]+)");

    private Components() {}

    static Set<String> providedBy(String jar) throws IOException {
        return services(PROVIDED, jar::equals);
    }

    /** The services without which a component of another jar does not start. */
    static Set<String> requiredOutside(String jar) throws IOException {
        return services(REQUIRED, other -> !other.equals(jar));
    }

    private static Set<String> services(Pattern declaration, Predicate<String> wanted) throws IOException {
        Set<String> services = new TreeSet<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(BUNDLES, "osmia-*.jar")) {
            for (Path jar : jars) {
                if (wanted.test(jar.getFileName().toString())) {
                    declaration.matcher(descriptions(jar)).results().forEach(found -> services.add(found.group(1)));
                }
            }
        }
        return services;
    }

    private static String descriptions(Path jar) throws IOException {
        StringBuilder xml = new StringBuilder();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (entry.getName().startsWith("OSGI-INF/")) {
                    xml.append(new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8));
                }
            }
        }
        return xml.toString();
    }
}
